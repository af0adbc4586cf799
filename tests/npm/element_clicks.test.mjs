// No click on <raft-cluster> shows its reader an error, and the errors of authors stay exactly as long as they hold.

import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";

import { start } from "./element/browser.mjs";
import { seeds } from "./seeds.mjs";

const CLICKS = 1_000;
const RING = ["Crash", "Cut", "Heal", "Restart"];
const CONTROLS = ["Pause", "Play", "Restart", "Step"];
/** The attributes of each figure, and the first words of all its buttons. */
const FIGURES = [
  ['seed="42" speed="1/4"', [...RING, ...CONTROLS, "Write"]],
  ['lesson="figure-8"', [...RING, ...CONTROLS, "Back", "Next"]],
  ['whiteboard="S1: 1 2\nS2: 1 2\nS3: 1 3\nS3 wins with S2\nS3 replicates to all\nS1 wins"', [...RING, ...CONTROLS, "Back", "Next"]],
];

let browser;
before(async () => {
  browser = await start();
});
afterEach(() => browser?.closePages());
after(() => browser?.stop());

const open = (attributes) => browser.open("plain.html", { body: `<raft-cluster ${attributes}></raft-cluster>` });
const change = (page, act, value) => page.locator("raft-cluster").evaluate(act, value);
const problem = (page) => page.locator("[role=alert]").textContent();

/** Runs in the page. Clicks at random, with a few frames in between, and stops at the first error. */
async function clickAtRandom(element, { seed, clicks }) {
  let state = seed;
  const below = (count) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * count);
  };

  // The element first learns that it is visible. After that, the seed decides when frames come.
  for (let count = 0; count < 3; count += 1) await new Promise(requestAnimationFrame);
  const waiting = [];
  let now = 0;
  window.requestAnimationFrame = (call) => waiting.push(call);

  const errors = [];
  element.addEventListener("error", ({ detail }) => errors.push(detail.error.message));
  const kinds = ["button:not([hidden])", "button:not([hidden])", "[aria-label=Servers] > *", "[aria-label=Links] > *"];
  const pressed = new Set();
  for (let click = 1; click <= clicks && errors.length === 0; click += 1) {
    const targets = element.shadowRoot.querySelectorAll(kinds[below(kinds.length)]);
    const target = targets[below(targets.length)];
    const name = target.getAttribute("aria-label") ?? target.textContent;
    pressed.add(name.split(" ")[0]);
    target.dispatchEvent(new MouseEvent("click"));
    await scheduler.postTask(() => {});

    for (let frames = below(5); frames > 0; frames -= 1) {
      now += 100;
      for (const call of waiting.splice(0)) call(now);
    }
    if (errors.length > 0) errors.push(`click ${click} on ${name}`);
  }
  return { errors, pressed: [...pressed].sort() };
}

for (const [attributes, buttons] of FIGURES) {
  test(`${CLICKS} random clicks on the element with ${attributes.split("=")[0]} show no error`, async () => {
    const { first, count } = seeds(1);
    for (let seed = first; seed < first + count; seed += 1) {
      const page = await open(`${attributes} controls paused`);
      const { errors, pressed } = await change(page, clickAtRandom, { seed, clicks: CLICKS });

      assert.deepEqual([...errors, ...page.errors, ...page.warnings], [], `RAFTARIUM_SEEDS=${seed}`);
      assert.equal(await problem(page), "");
      assert.deepEqual(pressed, [...new Set(buttons)].sort());
      await page.close();
    }
  });
}

test("writes wait while a majority is down, and are committed after its restart", async () => {
  const writes = 300;
  const page = await open('seed="42" controls paused');
  const press = (name) => page.getByRole("button", { name }).click();
  for (const server of [1, 2, 3]) await press(`Crash S${server}`);

  await page.getByRole("button", { name: "Write" }).evaluate((button, count) => {
    for (let click = 0; click < count; click += 1) button.click();
  }, writes);
  await change(page, (element) => (element.now += 3_000));
  assert.equal(await problem(page), "");

  await press("Restart S1");
  const values = await change(page, (element) => {
    const committed = new Set();
    element.addEventListener("commit", ({ detail }) => detail.op && committed.add(detail.op.value));
    element.now += 30_000;
    return committed.size;
  });
  assert.equal(values, writes);
});

test("the next successful action removes an error, but not the message about an attribute", async () => {
  const page = await open('lesson="figure-8" speed="0" beat="77" controls');
  await page.getByRole("button", { name: "Crash S1" }).waitFor();
  const lasting = await problem(page);
  assert.match(lasting, /^speed is "0".* beat is "77"/);

  const actions = [
    () => page.getByRole("button", { name: "Crash S1" }).click(),
    () => page.getByRole("button", { name: "Back", exact: true }).click(),
    () => page.getByRole("button", { name: "Play" }).click(),
  ];
  for (const act of actions) {
    await change(page, (element) => (element.now = -1));
    assert.match(await problem(page), /is -1/);
    await act();
    assert.equal(await problem(page), lasting);
  }

  await change(page, (element) => element.removeAttribute("speed"));
  assert.match(await problem(page), /^beat is "77"/);
  await change(page, (element) => element.setAttribute("beat", "1"));
  assert.equal(await problem(page), "");
});

test("the message about a missing lesson stays until the lesson changes", async () => {
  const page = await open('lesson="figure-99"');
  await change(page, (element) => element.setAttribute("theme", "dark"));
  assert.match(await problem(page), /^There is no lesson/);
  assert.equal(await page.getByRole("group", { name: "Raft cluster" }).count(), 0);

  await change(page, (element) => element.setAttribute("lesson", "figure-8"));
  await page.getByRole("button", { name: "Crash S1" }).waitFor();
  assert.equal(await problem(page), "");
});
