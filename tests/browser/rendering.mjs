// Waits until the page has rendered an input.
//
// Yew pauses a render after 16 ms, and continues it in a timer without delay. On a busy machine, a test that acts and then
// reads could therefore see a half-rendered page. The page is complete when no such timer is pending.

/** @typedef {import("playwright-core").Page} Page */

/** The methods that send input. Locators call the methods of their frame. */
const INPUTS = {
  frame: ["check", "click", "dblclick", "fill", "press", "selectOption", "tap", "uncheck"],
  keyboard: ["press", "type"],
  mouse: ["click", "dblclick", "up"],
  touchscreen: ["tap"],
};

/** Defines `rendered()`, which waits until no timer without delay is pending. Runs in the page. */
function watchTimers() {
  // A run that plays on a slow machine can begin each render before the last one has ended.
  const MOST_PAUSES = 50;
  const [set, clear] = [setTimeout, clearTimeout];
  const pending = new Set();

  // A test with a fake clock fires the timers itself.
  if (!String(set).includes("[native code]")) return;

  /** @param {Function} callback @param {number} [delay] @param {unknown[]} values */
  const setWatched = (callback, delay, ...values) => {
    if (delay !== 0) return set(callback, delay, ...values);
    const id = set(() => {
      pending.delete(id);
      callback(...values);
    });
    pending.add(id);
    return id;
  };
  /** @param {number} id */
  const clearWatched = (id) => {
    pending.delete(id);
    clear(id);
  };
  const awaitTimers = async () => {
    for (let pause = 0; pause < MOST_PAUSES; pause += 1) {
      await new Promise((resolve) => set(resolve));
      if (pending.size === 0) return;
    }
  };
  Object.assign(globalThis, { setTimeout: setWatched, clearTimeout: clearWatched, rendered: awaitTimers });
}

/**
 * Defines `hesitate()`, which adds a second to the time of all later events. A test presses faster than any person, and the course
 * would take two of its presses for one double press. Runs in the page.
 */
function delayEvents() {
  const { get } = /** @type {{ get: () => number }} */ (Object.getOwnPropertyDescriptor(Event.prototype, "timeStamp"));
  let delay = 0;
  Object.defineProperty(Event.prototype, "timeStamp", {
    get() {
      return get.call(this) + delay;
    },
  });
  Object.assign(globalThis, { hesitate: () => (delay += 1_000) });
}

/** Waits until the page has rendered all changes, or has been left. @param {Page} page */
async function rendered(page) {
  try {
    await page.evaluate(() => {
      Reflect.get(globalThis, "hesitate")?.();
      return Reflect.get(globalThis, "rendered")?.();
    });
  } catch (error) {
    if (!/context was destroyed|has been closed/.test(String(error))) throw error;
  }
}

/**
 * Lets each click, key and tap return only after the page has rendered it. Call it before the page loads.
 *
 * @param {Page} page
 */
export async function awaitRendering(page) {
  await page.addInitScript(watchTimers);
  await page.addInitScript(delayEvents);

  for (const [name, methods] of Object.entries(INPUTS)) {
    const device = name === "frame" ? page.mainFrame() : Reflect.get(page, name);
    for (const method of methods) {
      const send = device[method].bind(device);
      device[method] = async (/** @type {unknown[]} */ ...values) => {
        const result = await send(...values);
        await rendered(page);
        return result;
      };
    }
  }
}

/** Makes Yew pause wherever it can, as on the slowest machine: each look at the clock takes 17 ms. @param {Page} page */
export function pauseEveryRender(page) {
  return page.evaluate(() => {
    const { now } = Date;
    let lost = 0;
    Date.now = () => now() + (lost += 17);
  });
}

/** Makes Yew render without a pause, as on the fastest machine: its clock stands still. @param {Page} page */
export function pauseNoRender(page) {
  return page.evaluate(() => {
    const now = Date.now();
    Date.now = () => now;
  });
}
