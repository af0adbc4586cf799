// @ts-check
// The settings and the help in the header. `web/ui/src/opening.rs` renders their HTML from that of the other places.
//
// All places share the settings through the storage. Without storage, a choice lasts until the page closes.

import { showWork, store } from "../store/index.js";
import { make, part } from "./dom.js";

const [THEME, TYPE, KEYS] = ["raftarium-theme", "raftarium-type", "raftarium-keys"];

const root = document.documentElement;
const system = matchMedia("(prefers-color-scheme: dark)");
const help = /** @type {HTMLDialogElement} */ (part("help"));
const checkbox = (/** @type {string} */ name) =>
  /** @type {HTMLInputElement} */ (part("more").querySelector(`[name=${name}]`));
const [dark, large, letters] = [checkbox("dark"), checkbox("large"), checkbox("letters")];

/** Whether single letters are shortcuts. */
export const hasLetterKeys = () => letters.checked;

export const showHelp = () => help.showModal();

/** Replaces the rows of the help. @param {[key: string, effect: string][]} rows */
export function setHelp(rows) {
  const cells = rows.flatMap(([key, effect]) => [make("dt", {}, make("kbd", {}, key)), make("dd", {}, effect)]);
  help.querySelector("dl")?.replaceChildren(...cells);
}

/** @param {string | null} theme With `null`, the system decides. */
function showTheme(theme) {
  dark.checked = theme ? theme === "dark" : system.matches;
  if (theme) root.dataset.theme = theme;
  else delete root.dataset.theme;
}

function showStored() {
  showTheme(store.read(THEME));
  large.checked = root.toggleAttribute("data-large", store.read(TYPE) === "large");
  letters.checked = store.read(KEYS) === null;
}

function startSettings() {
  dark.onchange = () => {
    const theme = dark.checked ? "dark" : "light";
    showTheme(theme);
    store.replace(THEME, theme);
  };
  large.onchange = () => store.replace(TYPE, root.toggleAttribute("data-large", large.checked) ? "large" : null);
  letters.onchange = () => store.replace(KEYS, letters.checked ? null : "off");
  system.onchange = () => showTheme(root.dataset.theme ?? null);

  // Back can show this page from the memory, after another place has changed a setting.
  addEventListener("pageshow", showStored);
  showStored();
}

export function startHeader() {
  startSettings();
  document.querySelector("#more [name=work]")?.addEventListener("click", () => showWork());

  document.querySelector('#more [aria-keyshortcuts="?"]')?.addEventListener("click", showHelp);
  help.querySelector("button")?.addEventListener("click", () => help.close());
  // The target of a click on the backdrop is the dialog itself.
  help.onclick = ({ target }) => target === help && help.close();
}
