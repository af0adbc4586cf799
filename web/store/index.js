// @ts-check
// Connects the store to this tab: its storage, its events, the warning and the dialog. `store.js` has the design.
//
// These modules import nothing from outside their folder, because the page loads them without a bundler.

import { showDialog } from "./dialog.js";
import { Store } from "./store.js";
import { updateWarning } from "./warning.js";

export { isWorkFile } from "./file.js";

const isInFrame = window.top !== window;
let hasAskedToPersist = false;

/** Asks the browser not to evict the storage. Firefox passes the question to the user, so a mere visit must not ask. */
async function askToPersist() {
  if (hasAskedToPersist || isInFrame) return;
  hasAskedToPersist = true;

  try {
    await navigator.storage.persist();
  } catch {
    // Only secure origins have this function. The work is stored all the same.
  }
}

/** @type {Store} */
export const store = new Store(
  () => localStorage,
  ({ hasSavedWork }) => {
    if (hasSavedWork) void askToPersist();
    updateWarning(store, () => showDialog(store));
  },
);

/** Shows the dialog "Your work", and loads `file` if there is one. @param {File} [file] */
export const showWork = (file) => showDialog(store, file);

addEventListener("storage", (event) => {
  // Frames also get the events of the session storage, and other sites can share the host.
  const isOurs = event.key === null || event.key.startsWith("raftarium-");
  if (isOurs && event.storageArea === localStorage) store.receive(event);
});

// A page in the back/forward cache gets no storage events.
addEventListener("pageshow", ({ persisted }) => {
  if (persisted) store.receive({ key: null, oldValue: null, newValue: null });
});

// An embedded lesson must not keep readers from leaving the article around it.
addEventListener("beforeunload", (event) => {
  if (store.failure && !isInFrame) event.preventDefault();
});
