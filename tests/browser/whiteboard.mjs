// The whiteboard as a person sees and uses it.

import { eventually, meet } from "./person.mjs";

export const PHONE = { width: 390, height: 664 };

/**
 * Opens the whiteboard, pastes `text` if there is one, and waits for the answers.
 *
 * @param {Awaited<ReturnType<typeof import("./harness.mjs").startVisit>>} visit
 * @param {import("node:test").TestContext} t
 */
export async function openBoard(visit, t, { address = "#whiteboard", text = "", size = { width: 1280, height: 720 } } = {}) {
  const met = await meet(visit, t, address, { size });
  const board = new Whiteboard(met.page);
  await board.answered();

  if (text) {
    const example = await board.logs.inputValue();
    await board.paste(text);
    await eventually("the text is pasted", async () => (await board.logs.inputValue()) !== example);
    await board.answered();
  }
  return { ...met, board };
}

export class Whiteboard {
  /** @param {import("playwright-core").Page} page */
  constructor(page) {
    this.page = page;
    this.logs = page.getByRole("textbox", { name: "Logs", exact: true });
    this.steps = page.getByRole("textbox", { name: "Then", exact: true });
    this.table = page.getByRole("table", { name: "Logs by index" });
    this.step = page.getByRole("status", { name: "This step" });
    this.answer = page.getByRole("region", { name: "The answer" });
    this.whatIf = page.getByRole("button", { name: /^What if …/ });
    this.verdict = page.getByRole("region", { name: "What goes wrong?" });
  }

  /** @param {string} name */
  button(name) {
    return this.page.getByRole("button", { name, exact: true });
  }

  /** @param {string} server @param {number} index */
  cell(server, index, more = "") {
    return this.table.getByRole("button", { name: `${server} index ${index}, ${more}` });
  }

  /** Chooses one of the questions that each board answers. @param {string} name */
  async ask(name) {
    await this.press("Another question");
    await this.page.getByRole("group", { name: "Questions" }).getByRole("button", { name }).click();
  }

  /** Waits until the answers belong to the text. */
  answered() {
    return this.page.locator('main[aria-busy="false"]').waitFor();
  }

  /** @param {string} name */
  async press(name) {
    await this.answered();
    await this.button(name).click();
  }

  /** Presses the button of a step, and waits until the step is played. @param {string} name */
  async addStep(name) {
    const before = await this.steps.inputValue();
    await this.press(name);
    await eventually(`“${name}” adds a line`, async () => (await this.steps.inputValue()) !== before);
    await this.answered();
  }

  /** @param {import("playwright-core").Locator} field @param {string} text */
  hasText(field, text) {
    return eventually(`the field has “${text}”`, async () => (await field.inputValue()) === text);
  }

  /** Waits until a part is on the screen from its top to its bottom. @param {import("playwright-core").Locator} part */
  isInSight(part) {
    return eventually(`${part} is in sight`, () =>
      part.evaluate((element) => {
        const { top, bottom } = element.getBoundingClientRect();
        return top >= 0 && bottom <= innerHeight;
      }),
    );
  }

  /** Pastes a text at the focus. @param {string} text */
  async paste(text) {
    await this.page.evaluate((pasted) => navigator.clipboard.writeText(pasted), text);
    await this.page.keyboard.press("ControlOrMeta+V");
  }

  /**
   * Copies one form of the answer, closes the dialog, and returns the text.
   *
   * @param {string} button
   * @param {string} [form]
   */
  async copy(button, form) {
    await this.press("Share");
    if (form) await this.button(form).click();
    await this.button(button).click();
    await this.page.getByText("Copied.").waitFor();
    await this.button("Close").click();
    return this.page.evaluate(() => navigator.clipboard.readText());
  }
}
