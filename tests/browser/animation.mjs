// @ts-check
// Records the animation of the README from the real page, light and dark. Run by `cargo xtask animation`.
//
// The page's clock advances only between two frames, so the result doesn't depend on the speed of the machine.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { startVisit } from "./harness.mjs";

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

const SIZE = { width: 1100, height: 620 };
const COLOURS = 256;
/** The page's time between two frames, and the time for which the animation shows each. The page draws every 16 ms. */
const FRAME_MS = 96;
/** The time for reading a result. */
const HOLD_MS = 2_600;
/** The number of frames after which an action has missed its result. */
const ACTION_FRAMES_MAX = 150;
/** The number of frames that show the end of the motion after a result. */
const SETTLING_FRAMES = 8;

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
   * Presses a button, takes frames until the headline tells the result, and holds the last frame.
   *
   * @param {string} button
   * @param {RegExp} result
   */
  async play(button, result) {
    await this.page.getByRole("button", { name: button, exact: true }).dispatchEvent("click");
    // The page draws with timers, which a paused clock would never fire.
    await this.#take(FRAME_MS);

    for (let count = 0; !result.test(await this.page.locator(".headline").innerText()); count += 1) {
      assert.ok(count < ACTION_FRAMES_MAX, `“${button}” never leads to ${result}`);
      await this.#take(FRAME_MS);
    }
    for (let count = 0; count < SETTLING_FRAMES; count += 1) await this.#take(FRAME_MS);
    await this.#take(HOLD_MS);
  }

  /** @param {number} delay The time for which the animation shows the frame. */
  async #take(delay) {
    await this.page.clock.runFor(FRAME_MS);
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
 * Plays a write, a crash of the leader and the next election. Returns them as an animated PNG.
 *
 * @param {"light" | "dark"} colorScheme
 */
async function record(colorScheme) {
  const visit = await startVisit({ viewport: SIZE, colorScheme });
  try {
    await visit.context.clock.install({ time: 0 });
    await visit.context.addInitScript(shortenFrameIds);
    const { page, problems } = await visit.open("#seed=42&at=300");
    await page.waitForLoadState("networkidle");
    await page.clock.pauseAt("1970-01-02");

    const film = new Film(page);
    await film.play("Write", /the client knows it/);
    await film.play("Crash the leader", /and leads term/);

    assert.deepEqual(problems, []);
    return new Uint8Array(UPNG.encode(film.frames, SIZE.width, SIZE.height, COLOURS, film.delays));
  } finally {
    await visit.close();
  }
}

for (const colorScheme of /** @type {const} */ (["light", "dark"])) {
  const [name, bytes] = [`docs/pictures/run-${colorScheme}.png`, await record(colorScheme)];
  await writeFile(new URL(`../../${name}`, import.meta.url), bytes);
  console.log(`${name}: ${Math.round(bytes.length / 1_000)} kB`);
}
