// @ts-check
// "Make it lie": the first attack, and each kind of move with the mouse, by touch and by keyboard.

import assert from "node:assert/strict";
import { test } from "node:test";
import { flawsOfDecision } from "./attack_layout.mjs";
import { SIZES, hidden } from "./fit.mjs";
import { sharedVisit } from "./harness.mjs";
import { STILL, eventually, meet } from "./person.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("./person.mjs").Person} Person */
/** @typedef {{ after: number, what: string, ids: number[] }} Move */
/** @typedef {{ number: number, title: string, solution: string }} Level */
/** @typedef {{ cut: (ids: number[]) => Promise<void>, press: (id: number) => Promise<void>, button: (name: string | RegExp) => Promise<void> }} Hands */

const visit = await sharedVisit({ hasTouch: true });

const panel = (/** @type {Page} */ page) => page.getByRole("region", { name: "Attack", exact: true });

/** The saved write whose promise is broken. */
const broken = (/** @type {Page} */ page) => page.locator(".lied .is-receipt.harmed");

/** Returns the moves of a solution, such as `250-cut-4-5_600-heal`. */
function moves(/** @type {string} */ text) {
  return text.split("_").map((move) => {
    const [after, what, ...ids] = move.split("-");
    return { after: Number(after), what, ids: ids.map(Number) };
  });
}

/** @type {Record<string, (page: Page, person: Person) => Hands>} */
const WAYS = {
  mouse: (page, person) => ({
    cut: (ids) => person.drawAround(ids.map((id) => `S${id}`)),
    press: (id) => person.server(`S${id}`).click(),
    button: (name) => panel(page).getByRole("button", { name }).click(),
  }),
  touch: (page, person) => ({
    cut: async (ids) => {
      await panel(page).getByRole("button", { name: /^Cut/ }).tap();
      const picker = page.getByRole("group", { name: "Servers to cut off" });
      for (const id of ids) await picker.getByRole("button", { name: `S${id}` }).tap();
      await picker.getByRole("button", { name: "Cut off" }).tap();
    },
    press: (id) => person.server(`S${id}`).tap(),
    button: (name) => panel(page).getByRole("button", { name }).tap(),
  }),
  keyboard: (page) => {
    const press = async (/** @type {import("playwright-core").Locator} */ thing) => {
      await thing.focus();
      await page.keyboard.press("Enter");
    };
    return {
      cut: async (ids) => {
        await press(panel(page).getByRole("button", { name: /^Cut/ }));
        const picker = page.getByRole("group", { name: "Servers to cut off" });
        for (const id of ids) await press(picker.getByRole("button", { name: `S${id}` }));
        await press(picker.getByRole("button", { name: "Cut off" }));
      },
      press: (id) => page.keyboard.press(`${id}`),
      button: (name) => press(panel(page).getByRole("button", { name })),
    };
  },
};

/** Carries out the moves at about their times, and skips the time between them. */
async function attack(/** @type {Page} */ page, /** @type {Hands} */ hands, /** @type {Move[]} */ solution) {
  const now = async () => Number(await page.locator("main").getAttribute("data-now")) / 1_000;
  const begins = await now();
  for (const { after, what, ids } of solution) {
    for (let skips = 0; (await now()) + 50 < begins + after; skips++) {
      assert.ok(skips < 40, `${page.url()}, before ${what}: ${await panel(page).innerText()}`);
      await hands.button("Skip ahead");
    }
    if (what === "cut") await hands.cut(ids);
    else if (what === "heal") await hands.button("Heal");
    else if (what === "lose") await hands.button(/^Lose an answer/);
    else await hands.press(ids[0]);
    // The first move starts the time.
    if (after === solution[0].after) await page.getByRole("button", { name: "Pause", exact: true }).click();
  }
  await skipToDamage(page);
}

/** Skips the time of an open attack until the promise breaks. */
async function skipToDamage(/** @type {Page} */ page) {
  const stop = panel(page).getByText("Paused: the attack has worked");
  await eventually("the attack works", async () => {
    // The button disappears with the last skip.
    await panel(page).getByRole("button", { name: "Skip ahead" }).evaluateAll((all) => all.forEach((it) => it.dispatchEvent(new MouseEvent("click", { bubbles: true }))));
    return (await stop.count()) === 1;
  });
}

/** Returns the levels that have a solution, and the final level, which nobody can win. */
async function readLevels() {
  const read = async (/** @type {string} */ file) => (await fetch(`${visit.url}attacks/${file}`)).json();
  /** @type {{ scenarios: { file: string }[] }} */
  const { scenarios } = await read("index.json");
  /** @type {Level[]} */
  const levels = await Promise.all(scenarios.map(({ file }) => read(file)));
  return { solvable: levels.slice(0, -1), final: levels[levels.length - 1] };
}

/** Waits until the page shows a level. */
function opened(/** @type {Page} */ page, /** @type {Level} */ { title }) {
  return page.getByRole("banner").getByText(title, { exact: true }).waitFor();
}

/** Wins a level, and goes through all its stages to its lesson. With reduced motion, each stage shows its end at once. */
async function solve(/** @type {Page} */ page, /** @type {Hands} */ hands, /** @type {Level} */ level) {
  await opened(page, level);
  await attack(page, hands, moves(level.solution));
  await hands.button("Show the damage");
  await panel(page).getByText(/It lied! You needed \d/).waitFor();
  await broken(page).waitFor();

  await hands.button("Switch the rule on");
  await page.getByText("What the rule checks").waitFor();
  await hands.button("Back");
  await hands.button("Switch the rule on");
  await hands.button("Next");
  await hands.button("Play with the rule");
  await panel(page).getByText("With the rule, the promise holds.").waitFor();
  assert.equal(await page.locator(".harmed").count(), 0, level.title);

  await hands.button(/^Next: /);
  await page.waitForURL(new RegExp(`#lesson=0?${level.number}`));
}

const LEVELS_WITH_EACH_MOVE = [4, 7, 8];

/** Returns the kinds of moves that solve these levels. */
function kindsOfMoves(/** @type {Level[]} */ levels) {
  return new Set(levels.flatMap(({ solution }) => moves(solution)).map(({ what }) => what));
}

for (const way of Object.keys(WAYS)) {
  test(`each kind of move can be made: ${way}`, async (t) => {
    const { solvable, final } = await readLevels();
    const levels = solvable.filter(({ number }) => LEVELS_WITH_EACH_MOVE.includes(number));
    assert.deepEqual(kindsOfMoves(levels), kindsOfMoves(solvable));

    const { page, person } = await meet(visit, t, "#learn", STILL);
    const hands = WAYS[way](page, person);
    for (const level of levels) {
      await page.goto(`${visit.url}#attack=${level.number}`);
      await solve(page, hands, level);
    }

    await page.goto(`${visit.url}#attack=${final.number}`);
    await opened(page, final);
    await hands.button("See all rules");
    await page.getByText(/3 of 9 attacks, with 6 moves/).waitFor();
  });
}

test("the first attack runs at once, and its address gets the moves", async (t) => {
  const { page, person } = await meet(visit, t, "#attack=1", { wishes: { first: true } });
  await panel(page).getByText("Raft keeps the same data on several servers.").waitFor();
  const now = async () => Number(await page.locator("main").getAttribute("data-now"));
  const before = await now();
  await eventually("the cluster runs", async () => (await now()) > before);
  await person.drawAround(["S1"]);
  await skipToDamage(page);
  await person.button("Show the damage").click();
  await person.button("Skip ahead").click();
  await broken(page).waitFor();
  await eventually("the address has the attack", async () => /^#attack=01-[a-z-]+&moves=/.test(await page.evaluate(() => location.hash)));
  await page.reload();
  await panel(page).getByText("Somebody made this cluster lie, in 1 move.").waitFor();
});

test("the first moves of newcomers win or teach, and the next visit continues", async (t) => {
  const { page, person } = await meet(visit, t, "#attack=1", { wishes: { first: true } });
  await person.server("S3").click();
  await panel(page).locator(".commentary", { hasText: "x=2, but the client hears “saved”" }).waitFor();
  const { x, y } = await person.place("S1");
  await page.mouse.move(x + 75, y);
  await page.mouse.down();
  for (let turn = 0.2; turn < 6; turn += 0.2) await page.mouse.move(x + 75 * Math.cos(turn), y + 75 * Math.sin(turn));
  await page.mouse.up();
  await eventually("the line cuts S1 off", async () => /cut off/.test((await person.server("S1").getAttribute("aria-label")) ?? ""));
  await person.button("Start again").click();
  await person.server("S1").click();
  await skipToDamage(page);
  await panel(page).getByText("is the leader now, but it is missing x=2.").waitFor();
  await person.button("Show the damage").click();
  await person.button("Skip ahead").click();
  await panel(page).getByText("has taken the place of x=2").waitFor();
  await page.goto(`${visit.url}?again`);
  await page.getByRole("banner").getByText("One server is not enough").waitFor();
});

test("a link shows an attack, and asks for a better one", async (t) => {
  const { page, person } = await meet(visit, t, "attacks/04-who-may-win.html#moves=100-cut-4-5_500-crash-2_600-heal");
  for (let waits = 0; waits < 40 && (await broken(page).count()) === 0; waits++) await page.keyboard.press("ArrowRight");
  await panel(page).getByText("Can you do it in 2?").waitFor();
  await person.button("Try it").click();
  await person.button("Show me").waitFor();
});

test("a presenter goes through an attack and back", async (t) => {
  const { page } = await meet(visit, t, "?view=present#attack=7", STILL);
  await panel(page).getByText("disk is slow").waitFor();
  const solution = ["Crash S3.", "Cut off S1 and S2.", "Restart S3."];
  const stages = [...solution, "is missing x=2", "It lied", "survive a crash", "waits until", "promise holds"];

  for (const words of stages) {
    await page.keyboard.press("PageDown");
    await panel(page).locator(".headline", { hasText: words }).waitFor();
  }
  for (const words of stages.reverse().slice(1)) {
    await page.keyboard.press("PageUp");
    await panel(page).locator(".headline", { hasText: words }).waitFor();
  }
});

test("each stage after an attack fits each window", async (t) => {
  const { page } = await meet(visit, t, "#attack=9&moves=200-cut-1-2&edition=2", STILL);
  await panel(page).getByText("Somebody made this cluster lie").waitFor();

  const found = [];
  for (const words of ["is missing x=2", "It lied", "Whose votes", "stays a candidate", "promise holds"]) {
    await page.keyboard.press("ArrowRight");
    await panel(page).locator(".headline", { hasText: words }).waitFor();
    for (const [name, size] of Object.entries(SIZES)) {
      await page.setViewportSize(size);
      const flaws = [...(await hidden(page)), ...(await flawsOfDecision(page))];
      found.push(...flaws.map((flaw) => `${words}, ${name}: ${flaw}`));
    }
  }
  assert.deepEqual(found, []);
});

test("the decision leads to other logs, and back", async (t) => {
  const { page, person } = await meet(visit, t, "#attack=4&moves=100-cut-4-5_600-heal&edition=2", STILL);
  for (const name of ["Skip ahead", "Show the damage", "Switch the rule on", "Try other logs"]) await person.button(name).click();
  await eventually("the whiteboard is open", () => page.url().includes("#whiteboard"));
  await page.goBack();
  await page.getByText("What the rule checks").waitFor();
});

test("an impossible attack is refused", async (t) => {
  const { page } = await meet(visit, t, "#attack=4&moves=100-explode");
  await page.getByText("“100-explode” is not a move").waitFor();
});

test("the main button alone leads through an attack to its lesson, and wins nothing", async (t) => {
  const { page } = await meet(visit, t, "#attack=2", STILL);
  const main = page.locator("#next-step");
  assert.equal(await main.getAttribute("class"), "button");

  const corners = new Set();
  for (const label of ["Show me", "Cut off S4 and S5", "Show the damage", "Switch the rule on", "Next", "Play with the rule", "Next: "]) {
    await main.filter({ hasText: label }).waitFor();
    const { x, y, width, height } = await main.boundingBox();
    corners.add(`${Math.round(x + width)} ${Math.round(y + height)}`);
    await main.click();
  }
  await page.waitForURL(/#lesson=0?2/);
  assert.equal(corners.size, 1);
  assert.doesNotMatch((await page.evaluate(() => localStorage.getItem("raftarium-course"))) ?? "", /two-votes=/);
});
