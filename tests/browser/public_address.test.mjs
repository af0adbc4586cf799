// Links for other people: their address, their QR code, and copying them inside of another site.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { deflateRawSync } from "node:zlib";
import jsQR from "jsqr";
import UPNG from "upng-js";

import { build } from "./builder.mjs";
import { dist, serveDist, sharedVisit } from "./harness.mjs";
import { Person, go, meet } from "./person.mjs";

const SITE = "https://example.org/raft/";
const ONLY_HERE = /works only on this computer.*docs\/guides\/learn\.md/;
const LECTURE = "#lecture=raft-in-50-minutes";

const visit = await sharedVisit({ permissions: ["clipboard-read", "clipboard-write"], viewport: { width: 1280, height: 720 } });

const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());

/** Adds the element that the build writes if the site has a public address. */
function publish(page) {
  const element = `<meta name="public-address" content="${SITE}">`;
  return page.evaluate((html) => document.head.insertAdjacentHTML("beforeend", html), element);
}

/** Returns the text of the QR code that is visible on the screen. */
async function scan(page) {
  await page.getByRole("img", { name: "QR code of the lecture" }).last().waitFor();
  const image = UPNG.decode(await page.screenshot());
  return jsQR(new Uint8ClampedArray(UPNG.toRGBA8(image)[0]), image.width, image.height)?.data;
}

test("links lead to the public address, or say that they work only on this computer", async (t) => {
  const { page, person } = await meet(visit, t, "?fbclid=1#seed=7&at=5");
  await person.pick("Share", "Copy a link to this moment");
  await page.getByRole("main").getByText(ONLY_HERE).waitFor();
  assert.equal((await clipboard(page)).split("#")[0], visit.url);
  await go(page, "#rules");
  assert.match(await page.locator(".on-paper").textContent(), ONLY_HERE);
  await go(page, LECTURE);
  await page.getByRole("figure").getByText(ONLY_HERE).waitFor();

  await publish(page);
  await go(page, "#lab");
  await person.pick("Share", "Copy a link to this moment");
  await page.getByRole("main").getByText("Link copied.", { exact: true }).waitFor();
  assert.equal((await clipboard(page)).split("#")[0], SITE);
  await person.pick("Share", "Embed in slides");
  await page.getByRole("main").getByText("Frame copied.").waitFor();
  assert.equal((await clipboard(page)).split("#")[0], `<iframe src="${SITE}?view=embed`);

  await go(page, "#rules");
  assert.equal(await page.locator(".on-paper").textContent(), SITE);
  await go(page, LECTURE);
  assert.equal(await scan(page), SITE + LECTURE);
  assert.equal(await page.getByRole("figure").getByText(ONLY_HERE).count(), 0);
  await go(page, "#whiteboard");
  await person.button(/^Share/).click();
  await page.getByText(`${SITE}#whiteboard`).waitFor();
});

test("the links of Build follow the same rule", async (t) => {
  const { page, button, problems } = await build(visit, t);
  await button("Copy a link").click();
  await page.getByText(ONLY_HERE).waitFor();

  await publish(page);
  await button("Copy a link").click();
  await page.getByText(ONLY_HERE).waitFor({ state: "detached" });
  assert.equal((await clipboard(page)).split("#")[0], `${SITE}build/`);
  assert.deepEqual(problems, []);
});

test("a link can be copied in the frame of another site", async (t) => {
  const other = await serveDist();
  t.after(() => other.close());
  const page = await visit.context.newPage();
  t.after(() => page.close());
  await page.goto(`${other.url}lessons/index.json`);
  await page.evaluate((src) => {
    document.body.replaceChildren(Object.assign(document.createElement("iframe"), { src, width: 1250, height: 700 }));
  }, `${visit.url}#seed=7&at=123`);

  const frame = page.frameLocator("iframe");
  const person = new Person(frame);
  await person.button("Share").click();
  await person.button("Copy a link to this moment").click();
  await frame.getByRole("main").getByText("Link copied.").waitFor();
  assert.match(await clipboard(page), /&at=123$/);

  await person.goTo("Build");
  await frame.getByRole("textbox", { name: "Program" }).waitFor();
  await person.button("Copy a link").click();
  await frame.getByText("The link is copied.").waitFor();
  assert.match(await clipboard(page), /build\/#raft=/);
});

test("the included lecture with five more questions has a QR code that decodes", async (t) => {
  const read = async (file) => JSON.parse(await readFile(file, "utf8"));
  const lecture = await read(`${dist}/lectures/raft-in-50-minutes.json`);
  // These sentences compress as badly as a teacher's own.
  for (const { title, texts } of await read(new URL("own_questions.json", import.meta.url))) {
    const [say, question, wrong, right, explanation] = texts;
    const ask = { question, answers: [{ text: wrong }, { text: right, right: true }] };
    lecture.parts.push({ title, minutes: 2, logs: "S1: 1 2\nS2: 1\nS3: 1", steps: [{ say, ask }, { say: explanation }] });
  }
  const link = `#own=1.${deflateRawSync(JSON.stringify(lecture)).toString("base64url")}`;
  assert.ok(link.length > 1_780, `the link has only ${link.length} characters`);

  const { page } = await meet(visit, t, "?view=present#learn");
  await publish(page);
  await go(page, link);
  assert.equal(await scan(page), SITE + link);
  await page.keyboard.press("q");
  await page.getByRole("dialog", { name: "QR code" }).waitFor();
  assert.equal(await scan(page), SITE + link);
});
