// Every example in JavaScript of the READMEs and the package's manuals runs, and has valid types.

import path from "node:path";

import { manuals, repository } from "./harness.mjs";
import { testExamples } from "./manual_examples.mjs";

testExamples([...manuals(), path.join(repository, "README.md")]);
