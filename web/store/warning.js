// @ts-check
// The warning that the browser has not stored some work. It lies above every place, and goes when saving works again.

import { addToPage, download, find } from "./dom.js";
import { FILE_NAME, writeWorkFile } from "./file.js";

export const FAILURES = {
  full: "This browser can't save your work, because its storage is full.",
  blocked: "This browser can't save your work, because it blocks the storage of this site.",
  newer: "This page can't save your work, because a newer version of Raftarium has used this browser.",
};

const HTML = `<div class="corner unsaved-work">
  <p role="alert"></p>
  <button type="button" class="button primary" name="save">Save my work to a file</button>
  <button type="button" class="button" name="room">Make room…</button>
  <button type="button" class="button" name="dismiss">Dismiss</button>
</div>`;

/** A dismissed warning stays here, so that it doesn't return with each key. @type {HTMLElement | undefined} */
let warning;

/**
 * Shows or removes the warning.
 *
 * @param {import("./store.js").Store} store
 * @param {() => void} makeRoom Shows the dialog in which people delete old copies.
 */
export function updateWarning(store, makeRoom) {
  const { failure } = store;
  if (!failure) {
    warning?.remove();
    warning = undefined;
    return;
  }
  if (warning) return;

  warning = addToPage(HTML);
  find(warning, "p").textContent = `${FAILURES[failure]} To keep your latest work, save it to a file before you leave.`;
  find(warning, "[name=save]").onclick = () => download(FILE_NAME, writeWorkFile(store));
  find(warning, "[name=room]").onclick = makeRoom;
  if (failure !== "full") find(warning, "[name=room]").remove();
  find(warning, "[name=dismiss]").onclick = () => warning?.remove();
}
