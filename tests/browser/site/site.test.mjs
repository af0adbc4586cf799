// The built site under a sub-path, as people without Rust use it. The workflow runs this file before it publishes the site.

import assert from "node:assert/strict";
import { exec } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";

import { dist, serveDist, shot, startVisit, watchProblems } from "../harness.mjs";
import { openFourPlaces } from "../places.mjs";

const repository = path.resolve(import.meta.dirname, "../../..");
const visit = await startVisit();
after(() => visit.close());

const read = (...parts) => readFileSync(path.join(...parts), "utf8");
const hasCargo = (folder) => ["cargo", "cargo.exe"].some((name) => existsSync(path.join(folder, name)));
const pathWithoutRust = process.env.PATH.split(path.delimiter)
  .filter((folder) => !hasCargo(folder))
  .join(path.delimiter);

/** Returns a temporary folder with these files, which are executable. */
function folderWith(t, files) {
  const folder = mkdtempSync(path.join(tmpdir(), "raftarium-site-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text, { mode: 0o755 });
  return folder;
}

/** Installs the package with these shell commands into a new project, checks the README's example there, and returns the project. */
async function installAndRunExample(t, commands, PATH) {
  const [, example] = read(repository, "README.md").match(/^```js\n(.*?)^```/ms);
  const project = folderWith(t, { "package.json": "{}", "example.mjs": example });
  const npm = {
    npm_config_allow_git: "all",
    npm_config_audit: "false",
    npm_config_cache: path.join(project, "cache"),
    npm_config_update_notifier: "false",
  };
  const options = { cwd: project, env: { ...process.env, ...npm, no_proxy: "127.0.0.1", PATH } };

  for (const command of commands) await promisify(exec)(command, options);
  const { stdout } = await promisify(exec)("node example.mjs", options);

  assert.match(stdout, /type: 'committed'.*\ntrue\n$/s);
  return project;
}

/** Returns the commands that install from a git repository with the files that npm and its `prepare` script read. */
async function fromGit(t) {
  const folder = folderWith(t, {});
  for (const file of [".gitignore", "Cargo.toml", "package.json", "web/pack/prepare.mjs"]) {
    cpSync(path.join(repository, file), path.join(folder, file));
  }
  const settings = "-c user.name=test -c user.email=test@example.org -c commit.gpgsign=false";
  await promisify(exec)(`git init && git add . && git ${settings} commit -m test`, { cwd: folder });
  return [`npm install "git+${pathToFileURL(folder)}"`];
}

test("the four places open", () => openFourPlaces(visit.context, visit.url));

test("the package installs from the site without Rust, with its notices", async (t) => {
  const [, script] = read(repository, "docs/guides/javascript.md").match(/^```sh\n(.*?)\n```/ms);
  const commands = script.replace("https://SITE/", visit.url).split("\n");
  const project = await installAndRunExample(t, [...commands, "npm ci"], pathWithoutRust);

  // The site's file changes with each release, so a lock file with its address would break `npm ci`.
  assert.ok(!read(project, "package-lock.json").includes(visit.url));

  const notices = read(project, "node_modules/raftarium/LICENSES.txt");
  assert.match(notices, /^bytes v[\d.]+\n\nCopyright \(c\) 2018 Carl Lerche/m);
  assert.doesNotMatch(notices, /^yew /m);
});

test("one script shows the element on a page of another origin", async (t) => {
  const html = `<!doctype html><link rel="icon" href="data:,"><script src="${visit.url}raft-cluster.js" defer></script>
    <raft-cluster seed="42" speed="1"></raft-cluster><raft-cluster lesson="figure-8"></raft-cluster>`;
  const blog = await serveDist(folderWith(t, { "index.html": html }));
  t.after(() => blog.close());
  const page = await visit.context.newPage();
  t.after(() => page.close());
  const problems = watchProblems(page);
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));

  await page.goto(blog.url);
  await page.getByRole("button", { name: /^Crash S\d, a leader/ }).first().waitFor();
  await page.getByRole("button", { name: "Next" }).click();
  await shot(page, "element-on-another-origin");

  assert.deepEqual(requests.filter((url) => url.startsWith("http")), [blog.url, `${visit.url}raft-cluster.js`]);
  assert.deepEqual(problems, []);
});

test("the site has our licence and the notices of its crates", () => {
  const notices = read(dist, "LICENSES.txt");
  assert.ok(notices.includes(read(repository, "LICENSE-MIT").trim()));
  for (const name of ["bytes", "slab", "qrcodegen", "serde-wasm-bindgen", "yew", "zip"]) {
    assert.match(notices, new RegExp(`^${name} v`, "m"));
  }
  assert.match(read(dist, "build/LICENSES.txt"), /^@codemirror\/view$/m);
});

test("the service worker doesn't store the downloads", () => {
  const files = JSON.parse(read(dist, "worker.js").match(/const FILES = (.*);/)[1]);
  assert.ok(files.includes("./build/"));
  assert.deepEqual(files.filter((file) => /\.tgz$|raft-cluster/.test(file)), []);
});

test("without Rust, an installation from git names the other way in one line", async (t) => {
  await assert.rejects(installAndRunExample(t, await fromGit(t), pathWithoutRust), /needs Rust.*npm install \S+\/raftarium\.tgz/);
});

const skip = process.platform === "win32" && "the substitute for cargo is a shell script";

test("an installation from git gets the package that cargo has packed", { skip }, async (t) => {
  // The real cargo would build the site's tarball a second time.
  const tools = folderWith(t, { cargo: `#!/bin/sh\necho "${path.join(dist, "raftarium.tgz")}"\n` });
  await installAndRunExample(t, await fromGit(t), tools + path.delimiter + pathWithoutRust);
});
