// @ts-check
// A learner who does each kind of work in one tab. Within the page, the tab moves without a reload, so it keeps its state.

import { readFile } from "node:fs/promises";

import { watchProblems } from "./harness.mjs";
import { Person } from "./person.mjs";
import { awaitRendering } from "./rendering.mjs";

export const LECTURE = "#lecture=raft-in-50-minutes";
/** A busy machine needs long to compile a debug build. */
const PATIENCE_MS = 90_000;

export class Learner extends Person {
  /** @param {import("playwright-core").Page} page @param {string} home */
  constructor(page, home) {
    super(page);
    this.home = home;
    this.problems = watchProblems(page);
    this.program = page.getByRole("textbox", { name: "Program" });
    this.title = page.getByRole("textbox", { name: "Title of the lecture" });
    this.workDialog = page.getByRole("dialog", { name: "Your work" });
  }

  /** Opens a tab, and leaves the storage as it is. @param {{ context: import("playwright-core").BrowserContext, url: string }} visit */
  static async inNewTab({ context, url }) {
    const page = await context.newPage();
    page.setDefaultTimeout(PATIENCE_MS);
    await awaitRendering(page);
    await page.emulateMedia({ reducedMotion: "reduce" });
    return new Learner(page, url);
  }

  /** @param {string} address */
  async visit(address) {
    await this.page.bringToFront();
    if (this.page.url() !== this.home + address) await this.page.goto(this.home + address);
  }

  /** @param {string | RegExp} text */
  sees(text) {
    return this.page.getByText(text).filter({ visible: true }).first().waitFor();
  }

  /** @returns {Promise<Record<string, string>>} */
  stored() {
    return this.page.evaluate(() => ({ ...localStorage }));
  }

  async showMap() {
    await this.visit("#learn");
    await this.sees("Learn Raft");
  }

  /** Opens an address from the map, so that the previous lesson or question is gone. @param {string} address */
  async begin(address) {
    await this.showMap();
    await this.visit(address);
  }

  /** @param {string} name */
  async finishLesson(name) {
    await this.begin(`#lesson=${name}&beat=99`);
    await this.lesson.waitFor();
  }

  /** @param {string} name @param {string} answer */
  async answerExercise(name, answer) {
    await this.begin(`#lesson=${name}`);
    await this.button(answer).click();
  }

  async winFirstAttack() {
    await this.begin("#attack=1");
    await this.button(/^Cut/).click();
    const picker = this.page.getByRole("group", { name: "Servers to cut off" });
    await picker.getByRole("button", { name: "S1" }).click();
    await picker.getByRole("button", { name: "Cut off" }).click();
    await this.sees("Paused: the attack has worked");
  }

  /** Gives some answer to a generated question. @param {string} address */
  async answerQuestion(address) {
    await this.begin(address);
    await this.page.locator(".quiz").getByRole("button").first().click();
    await this.button("Check").click();
  }

  /** @param {string} text */
  async addToTitle(text) {
    await this.visit("#teach");
    await this.title.press("End");
    await this.page.keyboard.insertText(text);
  }

  /** @param {string} text */
  async addToProgram(text) {
    await this.visit("build/");
    await this.program.press("ControlOrMeta+End");
    await this.page.keyboard.insertText(text);
  }

  /** Presses a button, and returns the text of its download. @param {string} name */
  async download(name) {
    const [file] = await Promise.all([this.page.waitForEvent("download"), this.button(name).click()]);
    return readFile(await file.path(), "utf8");
  }

  /** Loads a file in the open dialog, and returns the dialog's message. @param {string} text */
  async load(text, name = "raftarium-work.json") {
    const [chooser] = await Promise.all([this.page.waitForEvent("filechooser"), this.button("Load a file…").click()]);
    await chooser.setFiles({ name, mimeType: "application/json", buffer: Buffer.from(text) });
    return this.workDialog.getByText(`“${name}”`).innerText();
  }
}
