// The space-time diagram, its highlights in the ring and the log, and the state machines.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { box, eventually, meet } from "./person.mjs";

const visit = await sharedVisit();

/** Opens a page at 700 ms of seed 42, with `x=1` committed and the diagram open. */
async function opened(t) {
  const met = await meet(visit, t, "#seed=42&at=600", { size: { width: 1440, height: 1100 } });
  const { page, person } = met;
  await person.ask({ key: "x", value: "1" });
  await person.reach(700);
  await person.shortcut("d");
  const diagram = page.getByRole("application", { name: "Messages" });
  await diagram.waitFor();
  return { ...met, diagram, caption: page.getByRole("status", { name: "Highlighted message" }) };
}

/** Whether an element is highlighted. */
const isLit = (place) => place.evaluate((element) => getComputedStyle(element).getPropertyValue("--lit").trim() !== "");

/** Returns a picture of the diagram. */
const seen = async (diagram) => (await diagram.screenshot()).toString("base64");

/** Returns the first and the last moment that the diagram's summary names. */
async function stretch(diagram) {
  const words = await diagram.evaluate(
    (element) => document.getElementById(element.getAttribute("aria-describedby")).textContent,
  );
  return /From (\d+\.\d{3}) s to (\d+\.\d{3}) s/.exec(words).slice(1).map(Number);
}

test("servers, entries and messages with the pointer or the focus are highlighted everywhere", async (t) => {
  const { page, person, diagram } = await opened(t);
  const row = (id) => person.logGrid.getByRole("rowheader", { name: new RegExp(`^${id}`) });
  const away = () => page.mouse.move(1, 1);
  const before = await seen(diagram);
  await person.server("S3").hover();
  await eventually("the lane is highlighted", async () => (await seen(diagram)) !== before);

  await person.showTab("Logs");
  await person.server("S3").hover();
  await eventually("the row is highlighted", () => isLit(row("S3")));
  assert.deepEqual([await isLit(person.server("S3")), await isLit(person.server("S1"))], [true, false]);
  await away();
  await eventually("the highlight is gone", async () => !(await isLit(row("S3"))));
  await person.server("S3").focus();
  await eventually("the row is highlighted again", () => isLit(row("S3")));

  const cell = (server) => person.logGrid.getByRole("button", { name: new RegExp(`^${server} index 2, x=1`) });
  await cell("S1").hover();
  await eventually("the copies of the entry are highlighted", () => isLit(cell("S5")));
  assert.equal(await isLit(person.logGrid.getByRole("button", { name: /^S1 index 1, / })), false);
  await away();

  // Messages are drawn on a canvas.
  await person.shortcut("ArrowRight", "n");
  const { To } = await person.facts();
  const { x, y, width, height } = await box(person.ring.locator('[id^="packet-"]'));
  await person.selectNothing();
  await page.mouse.move(x + width / 2, y + height / 2);
  await eventually("the receiver of the message is highlighted", () => isLit(row(To)));
});

test("keys select the messages in the diagram, and the caption describes them", async (t) => {
  const { page, person, diagram, caption } = await opened(t);
  await diagram.focus();
  await page.keyboard.press("ArrowDown");
  const first = await eventually("the caption describes a message", () => caption.textContent());
  assert.match(first, /^.+, [SC]\d to [SC]\d, sent at \d\.\d{3} s, (arrived|lost|arrives) at \d\.\d{3} s$/);
  await page.keyboard.press("ArrowDown");
  await eventually("the caption describes another message", async () => (await caption.textContent()) !== first);
  await page.keyboard.press("ArrowUp");
  await eventually("the caption describes the first message again", async () => (await caption.textContent()) === first);
  await page.keyboard.press("Enter");
  await person.inspector.getByRole("heading", { name: "Message" }).waitFor();
  assert.equal((await person.facts()).From, /, ([SC]\d) to /.exec(first)[1]);

  await diagram.focus();
  await eventually("the keys reach a message that has delivered an entry", async () => {
    await page.keyboard.press("ArrowDown");
    return /^(append|request|1 entry)/.test(await caption.textContent());
  });
});

test("keys, buttons, the wheel and the mouse move and zoom the diagram, and a click goes to a moment", async (t) => {
  const { page, person, diagram } = await opened(t);
  const start = await stretch(diagram);
  assert.ok(start[0] < 0.7 && 0.7 < start[1]);
  const after = async (act) => {
    const before = await stretch(diagram);
    await act();
    return eventually("the diagram shows another stretch of time", async () => {
      const now = await stretch(diagram);
      return String(now) !== String(before) && now;
    });
  };
  const key = (name) => () => diagram.press(name);
  const length = ([from, to]) => to - from;
  assert.ok(length(await after(key("-"))) > length(start));
  const closer = await after(key("+"));
  assert.ok(Math.abs(length(closer) - length(start)) < 0.002);
  const earlier = await after(key("ArrowLeft"));
  assert.ok(earlier[0] < closer[0] && earlier[1] < closer[1]);
  const again = await after(key("0"));
  assert.ok(again[0] < 0.7 && 0.7 < again[1]);
  assert.ok(length(await after(() => person.button("Zoom in").click())) < length(again));

  await person.look(diagram);
  const { x, y, width, height } = await box(diagram);
  await page.mouse.move(x + width / 2, y + height - 8);
  const wheeled = await after(() => page.mouse.wheel(0, 300));
  const dragged = await after(() =>
    person.draw({ x: x + width / 2, y: y + height - 8 }, { x: x + width / 2 + 120, y: y + height - 8 }),
  );
  assert.ok(dragged[0] < wheeled[0], "the diagram shows earlier times");
  assert.ok(Math.abs(length(dragged) - length(wheeled)) < 0.002);
  assert.equal(await person.now(), 700, "the current moment stays the same");
  await after(() => person.button("Follow now").click());

  const [from, to] = await stretch(diagram);
  await page.mouse.click(x + 40 + (width - 40) / 2, y + height - 5);
  const expected = ((from + to) / 2) * 1_000;
  await eventually("the page shows the moment", async () => Math.abs((await person.now()) - Math.min(expected, 700)) < 5);
});

test("the state machines replace the logs, and mark servers that lag", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.ask({ key: "x", value: "1" });
  await person.shortcut("m");
  const table = page.getByRole("region", { name: "Keys and values" });
  await table.waitFor();
  const rows = async () => (await table.getByRole("row").allTextContents()).slice(1);
  let lagged = false;
  await eventually("all servers have applied the entry", async () => {
    await person.button("One event forward").click();
    if ((await table.getByRole("columnheader", { name: "x" }).count()) === 0) return false;
    const lags = (await rows()).filter((row) => row.includes("differs from the latest state")).length;
    lagged ||= lags > 0;
    return lags === 0;
  });
  assert.ok(lagged, "the leader applies first");
  assert.deepEqual(await table.locator("tbody td:last-child").allTextContents(), Array(5).fill("1"));
  await person.shortcut("m");
  await person.logGrid.waitFor();
});
