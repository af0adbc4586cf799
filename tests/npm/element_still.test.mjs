// The still picture of a figure, compared with a screenshot of the figure itself.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { after, afterEach, test } from "node:test";

import { start } from "./element/browser.mjs";
import { installed } from "./harness.mjs";

const site = await start();
afterEach(site.closePages);
after(site.stop);

/** Puts the still picture in the place of the figure, and returns the share of the pixels that change above the controls. */
async function difference(page) {
  const figure = page.locator("raft-cluster");
  const [box, controls] = [await figure.boundingBox(), await figure.locator("footer").first().boundingBox()];
  const clip = { ...box, height: controls ? controls.y - box.y : box.height };
  const live = await page.screenshot({ clip, animations: "disabled" });

  const size = await figure.evaluate(async (element) => {
    const image = Object.assign(new Image(), { src: URL.createObjectURL(await element.still()) });
    await image.decode();
    image.style.display = "block";
    element.replaceWith(image);
    return [image.width, image.height];
  });
  assert.deepEqual(size, [Math.round(box.width), Math.round(box.height)]);
  const still = await page.screenshot({ clip });

  return page.evaluate(
    async (pictures) => {
      const pixelsOf = async (picture) => {
        const bitmap = await createImageBitmap(new Blob([Uint8Array.fromBase64(picture)]));
        const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext("2d");
        context.drawImage(bitmap, 0, 0);
        return context.getImageData(0, 0, bitmap.width, bitmap.height).data;
      };
      const [one, other] = await Promise.all(pictures.map(pixelsOf));
      return one.filter((value, place) => Math.abs(value - other[place]) > 16).length / one.length;
    },
    [live, still].map((picture) => picture.toString("base64")),
  );
}

const STYLED = `<style>raft-cluster { font-size: 20px; background: #fde } raft-cluster::part(logs) { background: #cfc }</style>`;

for (const [name, body, options] of [
  ["a lesson", `<raft-cluster lesson="figure-8" beat="5"></raft-cluster>`, {}],
  ["a dark lesson on a phone", `<raft-cluster lesson="partition" beat="2"></raft-cluster>`, { colorScheme: "dark", viewport: { width: 390, height: 900 } }],
  ["a whiteboard with a theme", `<raft-cluster whiteboard="figure-7" theme="dark"></raft-cluster>`, {}],
  ["the roles", `<raft-cluster lesson="leader-crash" beat="2" show="roles sentence"></raft-cluster>`, {}],
  ["a figure with the page's styles", `${STYLED}<raft-cluster lesson="figure-8" beat="2"></raft-cluster>`, {}],
]) {
  test(`the still picture of ${name} looks like the figure`, async () => {
    const page = await site.open("plain.html", { body, viewport: { width: 700, height: 900 }, ...options });
    const share = await difference(page);
    assert.ok(share < 0.002, `${share} of the picture differs`);
  });
}

test("the manual's button saves a picture", async () => {
  const manual = readFileSync(path.join(installed, "manual/element.md"), "utf8");
  const [example] = manual.match(/<button id="save">.*?<\/script>/s);
  const page = await site.open("plain.html", { body: `<raft-cluster lesson="figure-8" beat="5"></raft-cluster>${example}` });

  const [download] = await Promise.all([page.waitForEvent("download"), page.getByText("Save the picture").click()]);
  assert.match(readFileSync(await download.path(), "utf8"), /^<svg [^>]*><title>Three of five servers have x=2/);
});

test("a picture keeps the position of its slider", async () => {
  const answers = [3, 4, 5].map((servers) => ({ text: `${servers}`, world: { servers }, steps: [{ after: 1, say: `${servers} servers` }] }));
  const scenario = JSON.stringify({ version: 1, steps: [{ ask: { question: "Servers", answers } }] });
  const page = await site.open("plain.html", { body: `<raft-cluster lesson><script type="application/json">${scenario}</script></raft-cluster>` });

  await page.getByRole("slider").press("End");
  const picture = await page.locator("raft-cluster").evaluate(async (element) => (await element.still()).text());
  assert.match(picture, /<input [^>]*value="2"/);
});

test("an author's text stays text in the picture, and a hidden figure has no picture", async () => {
  const text = "Is &lt;script&gt;alert(1)&lt;/script&gt; text?\nS1: 1\nS2: 1";
  const page = await site.open("plain.html", { body: `<raft-cluster whiteboard>${text}</raft-cluster>` });
  const figure = page.locator("raft-cluster");

  const picture = await figure.evaluate(async (element) => (await element.still()).text());
  assert.match(picture, /<title>Is &lt;script&gt;/);
  assert.doesNotMatch(picture, /<script/);

  await assert.rejects(
    figure.evaluate((element) => Object.assign(element, { hidden: true }).still()),
    /The figure has no size/,
  );
});
