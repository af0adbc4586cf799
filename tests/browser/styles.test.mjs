// The built style sheets, as the oldest supported browsers read them.

import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";

import { dist } from "./harness.mjs";

// Firefox 125 drops `content: "▾" / ""`, and with it the whole pseudo-element.
test("generated content with an alternative text has a fallback", async () => {
  const names = (await readdir(dist, { recursive: true })).filter((name) => /\.(css|html)$/.test(name));
  const texts = await Promise.all(names.map((name) => readFile(path.join(dist, name), "utf8")));
  const styles = texts.join("").replaceAll(/\s/g, "");

  const uses = [...styles.matchAll(/(content:[^;{}]+)\/""/g)];
  assert.ok(uses.length > 0);
  for (const use of uses) assert.ok(styles.endsWith(`${use[1]};`, use.index), `${use[0]} has no fallback`);
});
