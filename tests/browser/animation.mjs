// @ts-check
// Records the animation of the README from the real page, light and dark. Run by `cargo xtask animation`.
//
// The page's clock advances only between two frames, so the result doesn't depend on the speed of the machine.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { startVisit } from "./harness.mjs";
import { eventually } from "./person.mjs";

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

const SIZE = { width: 900, height: 540 };
const COLOURS = 256;
/** The screens of the tour that the animation shows: an election, and then a write. */
const SCREENS = ["candidate", "votes", "majority", "log", "copy", "acknowledge", "committed", "answer"];
/** The page's time between two frames. With the controlled clock, the page draws every 16 ms. */
const STEP_MS = 96;
/** The time for which the animation shows a frame. */
const FRAME_MS = 64;
/** The time for reading the sentence at the end of a screen. */
const HOLD_MS = 2_600;
/** The number of frames after which a screen has missed its end. */
const SCREEN_FRAMES_MAX = 150;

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
   * Opens a screen of the tour, takes frames while it plays, and holds the last frame.
   *
   * @param {string} name
   */
  async play(name) {
    await this.page.evaluate((hash) => (location.hash = hash), `#tour&screen=${name}`);
    await eventually(`the tour shows the screen ${name}`, async () => {
      // The page draws with timers, which a paused clock would never fire.
      await this.page.clock.runFor(1);
      return this.page.locator(`.tour[data-screen="${name}"]`).isVisible();
    });

    for (let count = 0; await this.page.locator(".tour.playing").isVisible(); count += 1) {
      assert.ok(count < SCREEN_FRAMES_MAX, `the screen ${name} never ends`);
      await this.#take(FRAME_MS);
    }
    await this.#take(HOLD_MS);
  }

  /** @param {number} delay The time for which the animation shows the frame. */
  async #take(delay) {
    await this.page.clock.runFor(STEP_MS);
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
 * Plays the tour's election and its first write. Returns them as an animated PNG.
 *
 * @param {"light" | "dark"} colorScheme
 */
async function record(colorScheme) {
  const visit = await startVisit({ viewport: SIZE, colorScheme });
  try {
    await visit.context.clock.install({ time: 0 });
    await visit.context.addInitScript(shortenFrameIds);
    const { page, problems } = await visit.open("?view=embed#tour");
    await page.waitForLoadState("networkidle");
    await page.clock.pauseAt("1970-01-02");

    const film = new Film(page);
    for (const name of SCREENS) await film.play(name);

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
