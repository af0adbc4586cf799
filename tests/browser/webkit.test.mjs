// The four places and the view for projectors in WebKit, the engine of Safari.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { serveDist } from "./harness.mjs";
import { eventually } from "./person.mjs";
import { lacksWebKit, startWebKit } from "./webkit.mjs";

// CI must have WebKit.
describe("in WebKit", { skip: !process.env.CI && lacksWebKit }, () => {
  let host;
  let browser;
  before(async () => {
    assert.equal(lacksWebKit, false);
    [host, browser] = await Promise.all([serveDist(), startWebKit()]);
    await browser.resize(1280, 800);
  });
  after(() => Promise.all([browser?.close(), host?.close()]));

  test("Learn: the first screen runs, and leads to the tour", async () => {
    await browser.open(host.url);
    await eventually("the clock runs", () => browser.evaluate(() => Number(document.querySelector("main")?.dataset.now) > 100_000));
    await browser.click("Take the tour");
    await browser.shows("Raft in ten minutes");
  });

  test("Lab: the cluster elects a leader, and commits a write", async () => {
    await browser.open(`${host.url}#seed=42&at=175`);
    const named = (pattern) => [...document.querySelectorAll("[aria-label]")].some((one) => new RegExp(pattern).test(one.ariaLabel));
    await browser.click("Play");
    await eventually("there is a leader", () => browser.evaluate(named, "^S\\d, leader"));
    await browser.click("Write");
    await eventually("the write is committed", () => browser.evaluate(named, "^S\\d index \\d, x=1, term \\d, committed"));
    const isPainted = (canvas = document.querySelector(".cluster canvas")) =>
      canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean);
    assert.ok(await browser.evaluate(isPainted));
  });

  test("Read: all figures come alive, and a switch plays its run", async () => {
    await browser.open(`${host.url}read/#terms`);
    await eventually("all figures are live", () => browser.evaluate(() => [...document.querySelectorAll("raft-cluster")].every((cluster) => cluster.simulation)));

    await browser.evaluate(() => {
      const cluster = document.querySelector("#run-terms raft-cluster");
      cluster.scrollIntoView();
      cluster.shadowRoot.querySelector("[role=switch]").click();
    });
    const isOver = () => {
      const { playing, shadowRoot } = document.querySelector("#run-terms raft-cluster");
      return !playing && shadowRoot.querySelector("[role=status]").textContent.includes("steps down");
    };
    await eventually("the figure rests at its outcome", () => browser.evaluate(isOver));
  });

  test("Read: a still picture shrinks as a whole", async () => {
    await browser.open(`${host.url}read/`);
    const measure = async () => {
      const image = Object.assign(new Image(), { src: "stills/en/proof.svg" });
      await image.decode();
      const [width, height] = [image.width / 2, image.height / 2];
      const draw = (source, scale) => {
        const canvas = Object.assign(document.createElement("canvas"), { width: width * scale, height: height * scale });
        canvas.getContext("2d").drawImage(source, 0, 0, canvas.width, canvas.height);
        return canvas;
      };
      const [one, other] = [draw(image, 1), draw(draw(image, 2), 1)].map((canvas) => canvas.getContext("2d").getImageData(0, 0, width, height).data);
      return one.filter((value, place) => Math.abs(value - other[place]) > 40).length / one.length;
    };
    const share = await browser.evaluate(measure);
    assert.ok(share < 0.01, `${share} of the picture differs`);
  });

  test("Build: the tests of the first step run", async () => {
    await browser.open(`${host.url}build/`);
    await browser.shows("Call an election");
    await browser.click("Run the tests");
    await browser.shows("Step 1 says");
  });

  test("Your cluster: a worker explains the example", async () => {
    await browser.open(`${host.url}#your-cluster`);
    await browser.click("Show an example");
    await browser.shows("4 writes to the disk of node-c were slow.");
  });

  test("Present: the logs grow with the window, and all of them stay on the screen", async () => {
    await browser.open(`${host.url}?view=present#scenario=8&beat=3`);
    await eventually("the logs are there", () => browser.evaluate(() => document.querySelector(".panel.log .cell") !== null));
    for (const [width, height] of [[1920, 1080], [1440, 900], [1280, 720]]) {
      await browser.resize(width, height);
      const look = () => {
        const cells = [...document.querySelectorAll(".panel.log .cell")].map((cell) => cell.getBoundingClientRect());
        const fits = ({ height: own, right, bottom }) => own > innerHeight / 12 && right <= innerWidth && bottom <= innerHeight;
        return cells.length > 0 && cells.every(fits) && document.documentElement.scrollHeight <= innerHeight;
      };
      await eventually(`the logs fill ${width}×${height}`, () => browser.evaluate(look));
    }
  });
});
