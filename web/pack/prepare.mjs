// @ts-check
// Builds the package for `npm install git+…`, and unpacks it into the folder `package`.
//
// npm can install only the root of a repository, so the root's package.json forwards each entry point to that folder.

import { spawnSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";

/** Runs a program and returns its output, or exits if it fails. @param {string[]} command @param {Buffer} [input] */
function run([program = "", ...words], input = Buffer.alloc(0)) {
  const result = spawnSync(program, words, { input, stdio: ["pipe", "pipe", "inherit"], encoding: "utf8" });
  if (result.error) console.error(`${program} failed: ${result.error.message}`);
  if (result.status !== 0) process.exit(1);
  return result.stdout;
}

if (spawnSync("cargo", ["--version"]).status !== 0) {
  const address = process.env.RAFTARIUM_ADDRESS ?? readFileSync("Cargo.toml", "utf8").match(/^homepage = "(.*)"/m)?.[1];
  const site = address || "a published Raftarium site";
  const otherWay = `download raftarium.tgz from ${site}, and run \`npm install ./raftarium.tgz\``;
  console.error(`Installing Raftarium from git needs Rust (https://rustup.rs). Without Rust, ${otherWay}.`);
  process.exit(1);
}

// npm passes the options of the user's installation on. They must not apply to the installation of our build tools.
for (const name of Object.keys(process.env)) {
  if (/^npm_config_(global|location|prefix|omit|dry_run|workspaces?)$/i.test(name)) delete process.env[name];
}

const tarball = run(["cargo", "xtask", "pack"]).trim();
rmSync("package", { recursive: true, force: true });
run(["tar", "-xzf", "-"], readFileSync(tarball));
