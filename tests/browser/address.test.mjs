// The seed and the number of servers of a run, on the page and in the address.

import assert from "node:assert/strict";
import { test } from "node:test";
import { build, released } from "./builder.mjs";
import { sharedVisit } from "./harness.mjs";
import { eventually, go, hash, meet } from "./person.mjs";
import { assertSame, painted } from "./picture.mjs";

const visit = await sharedVisit();

const ALLOWED = { seed: /0 to 18446744073709551615/, servers: /1 to 51/ };

/** Returns the seed in the field. */
async function seedOf(person) {
  await person.open("New run");
  return person.field("Seed").inputValue();
}

/** Types a seed. */
async function type(person, seed) {
  await person.open("New run");
  await person.field("Seed").fill(seed);
  await person.field("Seed").press("Enter");
}

test("the page opens the run in the address, and follows a new address", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=7&servers=3");
  assert.equal(await seedOf(person), "7");
  assert.equal(await person.choice("Servers").inputValue(), "3");
  assert.deepEqual((await person.servers()).map(({ id }) => id), ["S1", "S2", "S3"]);
  assert.equal(Object.keys(await person.links()).length, 3);
  assert.equal(await hash(page), "#seed=7&servers=3");
  await go(page, "#seed=9&servers=4");
  await eventually("there are four servers", async () => (await person.servers()).length === 4);
  assert.equal(await seedOf(person), "9");
  assert.equal(await person.choice("Servers").inputValue(), "4");
});

test("without an address, the page starts a run; a new seed or number of servers starts another one", async (t) => {
  const { page, person } = await meet(visit, t, "");
  assert.equal((await person.servers()).length, 5);
  assert.equal(await hash(page), `#seed=${await seedOf(person)}&servers=5`);
  await person.reach(200);
  await type(person, "18446744073709551615");
  await eventually("the largest seed is accepted", async () => (await hash(page)) === "#seed=18446744073709551615&servers=5");
  assert.deepEqual([await person.now(), await person.end()], [0, 0]);
  await person.pick("New run", "New seed");
  await eventually("there is another seed", async () => (await seedOf(person)) !== "18446744073709551615");
  assert.equal(await hash(page), `#seed=${await seedOf(person)}&servers=5`);
  for (const count of [4, 7, 4]) {
    await person.open("New run");
    await person.choice("Servers").selectOption(String(count));
    await eventually(`there are ${count} servers`, async () => (await person.servers()).length === count);
    await person.open("New run");
    assert.equal(await person.choice("Servers").inputValue(), String(count));
  }
  assert.match(await hash(page), /&servers=4$/);
});

test("an invalid seed is reported with the allowed values, and changes nothing", async (t) => {
  const { page, person } = await meet(visit, t);
  // The panel narrows the logs, which then have fewer empty columns.
  await person.open("New run");
  await painted(page);
  const before = await person.words();
  for (const given of ["abc", "-1", "18446744073709551616", "1.5", ""]) {
    await type(person, given);
    const said = await person.reported(`“${given}”`);
    assert.match(said, ALLOWED.seed);
    const field = person.field("Seed");
    assert.equal(await field.getAttribute("aria-invalid"), "true");
    const beside = await field.evaluate((input) => document.getElementById(input.getAttribute("aria-describedby"))?.innerText);
    assert.match(beside, ALLOWED.seed, "the message describes the field");
    assert.equal(await hash(page), "#seed=42&servers=5&at=1000");
    assert.equal(await person.now(), 1_000);
    assertSame(await person.words(), before);
  }
  await type(person, "42");
  await eventually("the message disappears", async () => (await person.alert.innerText()).trim() === "");
  assert.equal(await person.now(), 1_000, "the current seed does not start a new run");
});

test("an invalid address is reported with the allowed values, and the run continues", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=7&servers=3&at=400");
  const before = await person.words();
  for (const [bad, named, allowed] of [
    ["seed=abc", "“abc”", ALLOWED.seed],
    ["seed=18446744073709551616", "“18446744073709551616”", ALLOWED.seed],
    ["servers=0", "“0”", ALLOWED.servers],
    ["servers=10000", "“10000”", ALLOWED.servers],
    ["cluster=5", "`cluster=5`", /seed=….*servers=…/],
  ]) {
    await go(page, `#${bad}`);
    assert.match(await person.reported(named), allowed);
    assert.equal(await hash(page), `#${bad}`);
    assertSame(await person.words(), before);
  }
  const other = await meet(visit, t, "#servers=0");
  assert.match(await other.person.alert.innerText(), ALLOWED.servers);
  assert.equal((await other.person.servers()).length, 5, "a new page shows a run, too");
});

test("a new address opens even if the page writes its old one at the same moment", async (t) => {
  const { page, person } = await meet(visit, t);
  await eventually("the page has written its address", () => page.url().endsWith("#seed=42&servers=5&at=1000"));
  await page.evaluate(() => {
    const old = location.hash;
    location.hash = "#seed=7&servers=3";
    history.replaceState(null, "", old);
  });
  await eventually("the new run opens", async () => (await person.servers()).length === 3);
});

test("each way back from Build returns to the run", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=7&servers=3&at=400");
  const follow = (name) => page.getByRole("link", { name, exact: true }).click();
  await person.pressLink("S1", "S3");

  const throughLearn = async () => {
    await follow("Learn");
    await person.button("Lab").click();
  };
  for (const comeBack of [() => follow("Lab"), () => page.goBack(), throughLearn]) {
    await person.goTo("Build");
    await person.field("Program").waitFor();
    await comeBack();
    await person.slider.waitFor();
    assert.deepEqual([await person.cuts(), await person.now()], [["S1–S3"], 400]);
    await eventually("the address has the run", async () => (await hash(page)).startsWith("#run="));
  }
});

test("a link to Build is repaired, or reported as damaged", async (t) => {
  const link = released("data/build-links/0.1.2-early.txt").trim();
  const { page, button, problems } = await build(visit, t, { link: `${link.replace("=", "%3D")}).` });
  await button("Start an attack").waitFor();
  assert.equal(page.url(), `${visit.url}build/${link}`);

  await go(page, `${link.slice(0, 50)}).`);
  await page.getByRole("alert").getByText("The link to “Build” is damaged or incomplete.").waitFor();
  assert.deepEqual(problems, []);
});
