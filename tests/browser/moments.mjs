// The steps that lead to the moments of a run that screens are about.

import { eventually } from "./person.mjs";

/** Goes to a screen of the list, where time stands still. Lessons stop by themselves, and attacks have their own button. */
export async function goTo(person, [suffix, go, wishes = {}]) {
  const stops = wishes.first || /^#(lesson|scenario|mistake|attack|lecture|practice|question)=|^#(your-cluster|whiteboard|learn)/.test(suffix);
  if (!stops) await person.pause();
  await go(person);

  // A value that is still falling into its place has neither its colour nor its size.
  const isMoving = () => document.getAnimations().some((it) => it.playState === "running" && it.effect.getComputedTiming().endTime < 5_000);
  await eventually("short animations have ended", async () => !(await person.page.evaluate(isMoving)));
}

/** A few entries are committed. */
export async function work(person) {
  for (const [key, value] of [["x", "1"], ["y", "2"], ["colour", "green"]]) {
    await person.ask({ key, value });
    await person.wait(60);
  }
}

/** The old leader, S1, is cut off with an entry that cannot be committed, and another server leads. */
export async function partition(person) {
  await work(person);
  await person.drawAround(["S1"]);
  await person.ask({ client: "C1", server: "S1", key: "y", value: "7" });
  await person.playUntil("there is another leader", async () => (await person.leader()).id !== "S1");
  await person.ask({ client: "C2", server: "leader", key: "z", value: "4" });
  await person.wait(60);
}

/** The end of a mistake, where its rule is broken. */
export const outcome = (person) => person.readTo("What if the servers follow the rule?");

/** Opens the library with a key, and searches for some words. */
export async function library(person, key, words) {
  await person.shortcut(key);
  await person.page.getByRole("dialog", { name: "Library" }).getByRole("option").first().waitFor();
  await person.page.keyboard.type(words);
}

/** Each server leads in its turn, and writes an entry. */
export async function manyTerms(person, count) {
  for (let turn = 0; turn < count; turn++) {
    const next = `S${((turn + 1) % 5) + 1}`;
    await person.say(`start an election on ${next}`);
    await person.playUntil("there is a new leader", async () => (await person.leader())?.id === next);
    await person.ask({ key: "k", value: `${turn}` });
    await person.wait(50);
  }
}
