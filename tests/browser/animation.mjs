// @ts-check
// Records the animation of the README from the real page, light and dark. Run by `cargo xtask animation`.
//
// The page's clock advances only between two frames, so the result doesn't depend on the speed of the machine.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { startVisit } from "./harness.mjs";
import { Person } from "./person.mjs";

/**
 * Encodes animated PNGs. The package comes without types.
 *
 * @type {{
 *   decode(file: ArrayBuffer): object,
 *   toRGBA8(image: object): ArrayBuffer[],
 *   encode(frames: ArrayBuffer[], width: number, height: number, colours: number, delays: number[]): ArrayBuffer,
 * }}
 */
const UPNG = createRequire(import.meta.url)("upng-js");

const SIZE = { width: 960, height: 570 };
const COLOURS = 256;
/** The page's time between two frames. With the controlled clock, the page draws every 16 ms. */
const STEP_MS = 32;
/** The time for which the animation shows a frame. */
const FRAME_MS = 50;
/** The time for reading the sentence at the end of a scene. */
const HOLD_MS = 1_400;
/** The number of frames after which a scene has missed its end. */
const SCENE_FRAMES_MAX = 80;
/** The factor by which a frame skips ahead while the servers only wait for their election timers. */
const WAITING = 8;

/** The frames of an animation, taken from a page whose clock is paused. */
class Film {
  /** @type {ArrayBuffer[]} */
  frames = [];
  /** @type {number[]} */
  delays = [];

  /** @param {import("playwright-core").Page} page */
  constructor(page) {
    this.page = page;
  }

  /**
   * Takes frames until the story contains `words`.
   *
   * @param {string} words
   */
  async until(words, factor = 1) {
    const story = this.page.locator(".story .lines");
    for (let count = 0; !(await story.innerText()).includes(words); count += 1) {
      assert.ok(count < SCENE_FRAMES_MAX, `the page never said: ${words}`);
      await this.#take(STEP_MS * factor, FRAME_MS);
    }
  }

  /**
   * Takes some frames at the speed of waiting.
   *
   * @param {number} count
   */
  async skip(count) {
    for (let taken = 0; taken < count; taken += 1) await this.#take(STEP_MS * WAITING, FRAME_MS);
  }

  /** Takes a long frame. The page pauses for it, because the logs lag behind while it plays. */
  async hold(factor = 1) {
    await this.page.keyboard.press("Space");
    await this.#take(STEP_MS, HOLD_MS * factor);
    await this.page.keyboard.press("Space");
  }

  /**
   * @param {number} step The page's time before the frame.
   * @param {number} delay The time for which the animation shows the frame.
   */
  async #take(step, delay) {
    await this.page.clock.runFor(step);
    const picture = await this.page.screenshot({ animations: "disabled" });
    this.frames.push(UPNG.toRGBA8(UPNG.decode(new Uint8Array(picture).buffer))[0]);
    this.delays.push(delay);
  }
}

/** Gives the frames of the controlled clock small ids, because wasm keeps only 32 bits of them. Runs in the page. */
function shortenFrameIds() {
  const [request, cancel] = [requestAnimationFrame, cancelAnimationFrame];
  /** @type {number[]} */
  const ids = [];
  window.requestAnimationFrame = (callback) => ids.push(request(callback));
  window.cancelAnimationFrame = (id) => cancel(ids[id - 1]);
}

/**
 * Plays an election, a write, a split with a write on the smaller side, and the repair. Returns them as an animated PNG.
 *
 * @param {"light" | "dark"} colorScheme
 */
async function record(colorScheme) {
  const visit = await startVisit({ viewport: SIZE, colorScheme });
  try {
    await visit.context.clock.install({ time: 0 });
    await visit.context.addInitScript(shortenFrameIds);
    const { page, problems } = await visit.open("?view=present#seed=42&at=0");
    await page.waitForLoadState("networkidle");
    await page.clock.pauseAt("1970-01-02");
    const [person, film] = [new Person(page), new Film(page)];

    /** A real click would wait for frames, and leave the focus on the button. @param {string} name */
    const press = (name) => person.button(name).dispatchEvent("click");

    // The film sets its own pace, so it needs a fixed speed. These keys lead from "Auto" to 1/10, and then to 1/20.
    for (const key of ["]", "[", "Space"]) await page.keyboard.press(key);
    await film.until("wants to lead", WAITING);
    await film.until("so it leads term 1");
    await film.hold();

    await press("Write");
    await film.until("so S1 commits it");
    await film.hold();

    await press("Split");
    await press("Write");
    await film.until("x=2 is on 2 of 5 disks");
    await film.hold(2);
    await film.until("wants to lead", WAITING);
    await film.until("The old leader S1", 2);
    await film.hold();
    await film.until("is doomed");
    await film.hold();

    await press("Heal");
    await film.until("x=2 went to the old leader S1", 2);
    await film.skip(4);
    await film.hold(2);

    assert.deepEqual(problems, []);
    return new Uint8Array(UPNG.encode(film.frames, SIZE.width, SIZE.height, COLOURS, film.delays));
  } finally {
    await visit.close();
  }
}

for (const colorScheme of /** @type {const} */ (["light", "dark"])) {
  const [name, bytes] = [`docs/run-${colorScheme}.png`, await record(colorScheme)];
  await writeFile(new URL(`../../${name}`, import.meta.url), bytes);
  console.log(`${name}: ${Math.round(bytes.length / 1_000)} kB`);
}
