// The projects `examples/processes` and `examples/tabs` of the last release pass the tests of today's projects.

import { cpSync } from "node:fs";
import path from "node:path";

import { installed, releasedPrograms } from "./harness.mjs";

// The page of `tabs` loads the package from `web/js`, as in the repository.
const root = path.join(import.meta.dirname, "released-projects");
cpSync(path.join(releasedPrograms, "examples"), path.join(root, "examples"), { recursive: true });
cpSync(installed, path.join(root, "web/js"), { recursive: true });
process.env.RAFTARIUM_PROJECTS = path.join(root, "examples");

await Promise.all([import("./processes.test.mjs"), import("./node_tabs.test.mjs")]);
