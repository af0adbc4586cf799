// @ts-check
// The dialog "Your work", which saves all work to a file and loads such a file. All places show the same dialog.

import { addToPage, download, find } from "./dom.js";
import { FILE_NAME, readWorkFile, writeWorkFile } from "./file.js";
import { VERSION } from "./kinds/build.js";
import { OTHER_DRAFT } from "./kinds/lecture.js";
import { UNREADABLE } from "./merge.js";
import { FAILURES } from "./warning.js";

/** @import { Store } from "./store.js" */

const HTML = `<dialog class="help brief your-work" aria-labelledby="your-work-title">
  <h2 id="your-work-title">Your work</h2>
  <p>Your progress, practice results, answers, lectures and code are stored only in this browser. Save them to a file
    as a backup, or to continue in another browser. Loading a file adds its work to the work that is already here.</p>
  <p class="muted">Browsers can delete stored work. Safari does so after seven days without a visit, and a private
    window when you close it.</p>
  <div class="buttons">
    <button type="button" class="button primary" name="save">Save to a file</button>
    <button type="button" class="button" name="load">Load a file…</button>
    <button type="button" class="button" name="close">Close</button>
  </div>
  <input type="file" accept=".json,application/json" hidden>
  <p role="status"></p>
  <p role="alert"></p>
</dialog>`;

/** Tells where the copies with each prefix are. */
const COPIES = {
  [VERSION]: "Your code in Build has stayed, and the file's code is under “Versions” there.",
  [OTHER_DRAFT]: "Your lecture has stayed, and the file's lecture is under “Other drafts” in the editor.",
  [UNREADABLE]: "Some work is damaged or from a newer version. It is kept, but this page can't show it.",
};

/**
 * Shows the dialog, and loads `file` if there is one.
 *
 * @param {Store} store
 * @param {File} [file]
 */
export function showDialog(store, file) {
  const dialog = document.querySelector(".your-work[open]") ?? createDialog(store);
  if (file) void load(store, dialog, file);
}

/** @param {Store} store */
function createDialog(store) {
  const dialog = /** @type {HTMLDialogElement} */ (addToPage(HTML));
  const picker = /** @type {HTMLInputElement} */ (find(dialog, "input"));

  find(dialog, "[name=save]").onclick = () => save(store, dialog);
  find(dialog, "[name=load]").onclick = () => picker.click();
  find(dialog, "[name=close]").onclick = () => dialog.close();
  dialog.onclose = () => dialog.remove();
  picker.onchange = () => {
    showDialog(store, picker.files?.[0]);
    // Choosing the same file again must be a change, too.
    picker.value = "";
  };

  dialog.showModal();
  return dialog;
}

/** @param {Element} dialog @param {{ news?: string, problem?: string }} message */
function tell(dialog, { news = "", problem = "" }) {
  find(dialog, "[role=status]").textContent = news;
  find(dialog, "[role=alert]").textContent = problem;
}

/** @param {Store} store @param {Element} dialog */
function save(store, dialog) {
  download(FILE_NAME, writeWorkFile(store));
  tell(dialog, { news: `Look for ${FILE_NAME} in your downloads.` });
}

/** @param {Store} store @param {Element} dialog @param {File} file */
async function load(store, dialog, file) {
  const name = `“${file.name}”`;
  tell(dialog, {});

  let items;
  try {
    items = await readWorkFile(file);
  } catch (error) {
    tell(dialog, { problem: `${name} was not loaded. ${error instanceof Error ? error.message : ""}` });
    return;
  }

  const news = describe(name, store.load(items));
  tell(dialog, {
    news,
    problem: store.failure
      ? `${FAILURES[store.failure]} The added work stays only until you leave, so keep the file.`
      : "",
  });
}

/** @param {string} name @param {ReturnType<Store["load"]>} outcome */
function describe(name, { hasChanged, copies, secondAnswers }) {
  const sentences = [hasChanged ? `Added the work in ${name}.` : `${name} has nothing new for this browser.`];

  for (const [start, sentence] of Object.entries(COPIES)) {
    if (copies.some(({ prefix }) => prefix.startsWith(start))) sentences.push(sentence);
  }

  if (secondAnswers > 0) {
    const questions = secondAnswers === 1 ? "1 question" : `${secondAnswers} questions`;
    sentences.push(`The file answers ${questions} differently. The answers that you gave in this browser still count.`);
  }
  return sentences.join(" ");
}
