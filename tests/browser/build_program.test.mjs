// How "Build" reads programs and their files. These tests need no browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { test } from "node:test";

import { blamedLines } from "../../web/build/blame.js";
import { asScript } from "../../web/build/module_lines.js";
import { CODE_MAX, methodLine } from "../../web/build/program.js";
import { readProgram } from "../../web/build/program_file.js";
import { projectOf } from "../../web/build/project.js";
import { Commits } from "../../web/build/run.js";
import { Probe } from "../../web/build/sandbox/probe.js";
import { solutionOf } from "../../web/build/solutions.js";
import { repeatedMethod, syntaxError } from "../../web/build/syntax.js";
import { Judge } from "../../web/js/testing/raft/judge.js";
import { scopeOfStep } from "../../web/js/testing/raft/scope.js";
import { Server } from "../../web/js/testing/server.js";

const { unzipSync, zipSync } = createRequire(new URL("../../web/build/", import.meta.url))("fflate");

const inClass = (text) => `class Raft extends Server {\n  onStart() {}\n${text}\n}\n`;
const inHandler = (text) => inClass(`  onTimeout() {\n${text}\n  }`);
const read = (content, name = "mine.js") => readProgram(new File([content], name));

/** `¶` marks the line of the error. */
const SLIPS = [
  [inHandler("let t = 1;\nlet t = 2;¶"), /'t' has already been declared/],
  [inClass("onCommand(command) {\nconst command = 1;¶\n}"), /'command' has already/],
  [`${inClass("")}class Raft {}¶`, /'Raft' has already/],
  [`${inClass("")}class Server {}¶`, /'Server' has already/],
  [`${inClass("")}return;¶`, /'return' outside/],
  [`${inClass("")}}¶`, /Unexpected `}`/],
  [`${inClass("")}await start();¶`, /`await` works only/],
  [`import fs from "node:fs";¶\n${inClass("")}`, /import only `Server`/],
  [`import { Server } from "raftarium/testing";\n\nexport ${inHandler("let x = ;¶")}`, /Unexpected `;`/],
  ["class Raft extends Server {\n  onStart() {\n  }¶\n\n", /closing bracket is missing/],
  ["class Raft extend Server {¶\n}", /Unexpected `extend`/],
  [inHandler("await this.send(1);¶"), /`await` works only/],
  [inHandler("this.id + 1 = 2;¶"), /left side/],
  [inHandler("if (this.id > 1 && this.role = 'leader') {}¶"), /left side/],
  [inHandler("this.log?.length = 1;¶"), /Optional chaining/],
  [inHandler("this.#votes = 1;¶"), /'#votes' must be declared/],
  [inHandler("/(/.test('');¶"), /Invalid regular expression/],
  [inHandler("this.setTimer(0150);¶"), /Invalid number/],
  [inHandler("this.setTimer(150ms);¶"), /directly after number/],
  [inHandler("with (this) {}¶"), /strict mode/],
  [inHandler("let x;\ndelete x;¶"), /strict mode/],
  [inHandler("let private = 1;¶"), /reserved/],
  [inHandler("const votes;¶"), /Missing initializer/],
  [inHandler("this.peers.forEach(() => {\ncontinue;¶\n});"), /continue/],
  [inHandler("break;¶"), /break/],
  [inHandler("super();¶"), /outside constructor/],
  [inHandler("this.role = 'leader;¶"), /Unterminated string/],
  [inHandler("this.role = “leader”;¶"), /Unexpected character '“'/],
  [inHandler("/* later¶"), /Unterminated comment/],
  [inHandler("console.log(`term);¶"), /Unterminated template/],
  [inHandler("if this.id > 1 {}¶"), /Unexpected `this`/],
  [inHandler("if (this.id and this.role) {}¶"), /Unexpected `and`/],
  [inHandler("if (this.id) {};\nelse {}¶"), /Unexpected `else`/],
  [inHandler("return { term = 1 };¶"), /Shorthand property/],
  [inHandler("return { this.currentTerm };¶"), /Unexpected/],
  [inHandler("return {\nterm: 1\nsuccess: true¶\n};"), /Unexpected `success`/],
  [inHandler("this.id ?? 1 || 2;¶"), /cannot be mixed/],
  [inHandler("int votes = 0;¶"), /Unexpected `votes`/],
  [inClass("constructor() {}\nconstructor() {}¶"), /Duplicate constructor/],
  [inClass("function count() {}¶"), /without `function`/],
  [inClass("count(a, a) {}¶"), /Argument name clash/],
  [inClass("count() {\nonTimeout() {¶\n}"), /Unexpected `{`.*lines above/],
];

test("the manual's first program is told to start an election", () => {
  const manual = readFileSync(new URL("../../docs/guides/learn.md", import.meta.url), "utf8");
  const [, code] = /^```js(.*?)^```/ms.exec(manual);
  const Raft = new Function("Server", `return (${code});`)(Server);
  assert.equal(new Judge(Raft).direct(scopeOfStep(1)).cause.scene.sentence, "stand");
});

// Each try can take a second, and the page waits only ten seconds for the sandbox.
test("the judge enters an endless loop only a few times", () => {
  const probe = new Probe();
  let tries = 0;
  class Raft extends Server {
    onStart() {
      tries += 1;
      for (;;) probe.at(1);
    }
  }
  assert.equal(new Judge(Raft, probe).direct(scopeOfStep(7)).cause.scene.kind, "runaway");
  assert.ok(tries <= 4, `${tries} tries`);
});

test("each syntax error has its line and its cause", () => {
  for (const [marked, words] of SLIPS) {
    const found = syntaxError(marked.replace("¶", ""));
    assert.equal(found?.line, marked.split("¶")[0].split("\n").length, marked);
    assert.match(found.words, words, marked);
  }
});

test("a repeated method has both lines, and different members may share a name", () => {
  assert.match(repeatedMethod(inClass("\nonStart() {}")).words, /`onStart` is in line 2, and again in line 4/);
  assert.equal(repeatedMethod(`export default ${inClass("'onStart'() {}")}`).line, 3);

  const different = inClass("static onStart() {}\nget a() {}\nset a(b) {}\n[onStart]() {}");
  assert.equal(repeatedMethod(`${different}class Other { onStart() {} }`), undefined);
  for (let step = 1; step <= 7; step += 1) assert.equal(repeatedMethod(solutionOf(step)), undefined);
});

test("each form of a module is the same program, and its lines keep their numbers", async () => {
  const code = solutionOf(7);
  const unnamed = code.replace("class Raft", "class");

  for (const form of [
    `import { Server } from "./raftarium.js";\n\n${code}\nexport { Raft };\n`,
    `import {\n  Server,\n  testRaft,\n} from 'raftarium/testing'\nexport ${code}`,
    `export default ${code}`,
    `export default ${unnamed}`,
    `#!/usr/bin/env node\n${code}export default Raft`,
    `const { Server } = require("raftarium/testing");\n${code}module.exports = { Raft };`,
    `const Server = require("raftarium/testing").Server;\n${code}exports.Raft = Raft;`,
    `${code}module.exports = Raft;`,
    `module.exports = ${unnamed}`,
  ]) {
    const line = form.split("onTimeout() {")[0].split("\n").length;
    assert.equal(await read(form), code, form);
    assert.equal(syntaxError(form), undefined, form);
    assert.deepEqual([methodLine(form, "onTimeout"), methodLine(asScript(form), "onTimeout")], [line, line], form);
  }
});

test("each encoding and each line break is the same program", async () => {
  const code = `// für später\n${solutionOf(1)}`;
  const windows = `import { Server } from "./raftarium.js";\n${code}`.replaceAll("\n", "\r\n");
  const wide = (text) => Buffer.from(text, "utf16le");

  for (const content of [
    windows,
    `\ufeff${windows}`,
    code.replaceAll("\n", "\r"),
    Buffer.from(windows, "latin1"),
    wide(`\ufeff${windows}`),
    wide(`\ufeff${windows}`).swap16(),
  ]) {
    assert.equal(await read(content), code);
  }
  for (const content of [wide(windows), wide(windows).swap16()]) {
    await assert.rejects(read(content), /UTF-16 without a byte-order mark/);
  }
});

test("a project comes back as its program, even an unfinished one", async () => {
  const programOf = (code) => unzipSync(projectOf(code, ""))["my-raft/raft.js"];

  for (const code of [
    solutionOf(7),
    "class Raft extends Server {\n  onStart() {\n",
    "class Raft extends Server {\n  text = `\n",
    "/* open\n",
    `/*\nexport { Raft };\n*/\n${solutionOf(1)}`,
  ]) {
    assert.equal(await read(projectOf(code, ""), "my-raft.zip"), code);
    assert.equal(await read(programOf(code), "raft.js"), code);
    assert.equal(await read(code, "my-raft (1).txt"), code);
    assert.deepEqual(programOf(new TextDecoder().decode(programOf(code))), programOf(code));
  }
});

test("any other file is refused with its cause", async () => {
  const project = projectOf(solutionOf(1), "");
  const text = Buffer.from(solutionOf(1));

  for (const [name, content, cause] of [
    ["cat.png", Buffer.from("89504e470d0a1a0a0000000d49484452", "hex"), /no text/],
    ["run-1.jsonl", "{}\n", /Drop it on the lab/],
    ["raft.test.js", unzipSync(project)["my-raft/raft.test.js"], /no class Raft/],
    ["raft.js", "", /empty/],
    ["raft.js", "x".repeat(CODE_MAX + 1), /at most 50,000 characters/],
    ["other.zip", zipSync({ "a.js": text }), /no raft.js/],
    ["class.zip", zipSync({ "a/raft.js": text, "b/raft.js": text }), /more than one/],
    ["bomb.zip", zipSync({ "raft.js": new Uint8Array(5e6) }), /at most 50,000 characters/],
    ["half.zip", project.subarray(0, 500), /damaged/],
    ["film.mp4", new Uint8Array(30_000_001), /more than 30 MB/],
  ]) {
    await assert.rejects(read(content, name), cause, name);
  }
});

// With more than linear cost, each of these would take minutes or hours.
test("the largest texts and answers of a stranger are read to their end", () => {
  const commas = `import { Server${", ".repeat(CODE_MAX / 3)}!`;
  assert.equal(asScript(commas), commas);

  const entry = (place, copy) => ({ index: 1, term: place + 1, command: `x=${copy}` });
  const log = (place) => Array.from({ length: 12 }, (_, copy) => entry(place, copy));
  const steps = Array.from({ length: 30_000 }, (_, place) => ({ server: { commitIndex: 1, log: log(place) } }));
  const commits = new Commits({ steps });
  assert.deepEqual(
    [entry(0, 0), entry(29_999, 11)].map((one) => commits.stateOf(one, 29_999)),
    ["committed", "rival"],
  );

  const step = { handler: "onStart", code: Array(5_000).fill(49_001), result: "" };
  assert.deepEqual(blamedLines(`${"\n".repeat(49_000)}this.role = 1;`, step, { variable: "role" }), [49_001]);
});
