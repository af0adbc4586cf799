// A link shows its reader the screen of its sender: the exact event, the card, the answer and the note.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit, shot } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

const NOTE = "Is <b>x=1</b> safe? S1 has it & nobody else does.\nLook at entry 2, then heal the network.";

const visit = await sharedVisit({ permissions: ["clipboard-read", "clipboard-write"], viewport: { width: 1280, height: 720 } });

const noteBar = (page) => page.getByRole("region", { name: "Note in this link" });
const noteField = (page) => page.getByRole("textbox", { name: "Note for the reader" });

/** Copies the link to the displayed moment, and returns it from `#` on. */
async function copiedLink({ page, person }) {
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await person.pick("Share", "Copy a link to this moment");
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await eventually("the link is copied", copied);
  return new URL(await copied()).hash;
}

test("a reader sees the sender's event, card, answer and note, and can pass them on", async (t) => {
  const sender = await meet(visit, t);
  await sender.person.shortcut("1", "i", "Escape");
  await sender.person.ask({ server: "S1", key: "x", value: "1" });
  await sender.person.reach(1_100);
  await sender.person.logGrid.getByRole("button", { name: /^S1 index 2, x=1/ }).click();
  await sender.person.shortcut("w");
  const answer = await sender.person.answer();

  await sender.person.open("Share");
  await noteField(sender.page).pressSequentially(NOTE);
  await shot(sender.page, "viewpoint-sender");
  await sender.page.keyboard.press("Escape");
  const link = await copiedLink(sender);
  assert.match(link, /&at=1100&select=entry-1-2&why=NotCommitted-entry-1-2&note=Is\+%3Cb%3E/);
  await eventually("the address is the link", () => sender.page.url().endsWith(link));

  for (const size of [{ width: 1280, height: 720 }, { width: 390, height: 844 }]) {
    const reader = await meet(visit, t, link, { size });
    await reader.person.inspector.getByRole("heading", { name: "Entry 2 on S1", exact: true }).waitFor();
    assert.deepEqual(await reader.person.answer(), answer);
    assert.equal(await noteBar(reader.page).getByRole("paragraph").innerText(), NOTE);
    await shot(reader.page, `viewpoint-reader-${size.width}`);
    assert.equal(await copiedLink(reader), link);

    await reader.person.button("Remove the note").click();
    await eventually("the address loses the note", () => reader.page.url().endsWith("&why=NotCommitted-entry-1-2"));
  }
});

test("the address has the open reason of the sentence", async (t) => {
  const { page } = await meet(visit, t);
  await page.locator(".panel.story").getByRole("button", { name: /^Why/ }).click();
  await eventually("the address has the reason", () => page.url().includes("&reason="));

  const { page: reader } = await meet(visit, t, new URL(page.url()).hash);
  const reason = (its) => its.getByRole("region", { name: "Reason" }).innerText();
  assert.equal(await reason(reader), await reason(page));
});
