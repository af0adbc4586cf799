// @ts-check
// The keys of the lab, for the player and for an attack. They never act while people type.

import { STEP_KEYS } from "../js/element/steps.js";
import { hasLetterKeys, setHelp, showHelp } from "./header.js";
import { looksAt } from "./run.js";

/** @typedef {import("./bench.js").Bench} Bench */

/** The shortcuts, for the help. @type {[string, string][]} */
const KEYS = [
  ["Ctrl Enter", "run the tests, from the editor"],
  ["Tab", "complete a word in the editor"],
  ["Esc, then Tab", "leave the editor"],
  ["Space", "play or pause"],
  ["← →", "go back or forward one event"],
  [", .", "go to the previous or next line of the story"],
  ["Home End", "go to the start or to the end"],
  ["[ ]", "slower or faster"],
  ["w", "explain the current event"],
  ["z", "undo your last move, or go back to before the last fault"],
  ["1 … 5", "in an attack: select a server"],
  ["c t i", "crash or restart it, let it time out, or cut it off"],
  ["p h", "write, or heal the network"],
  ["?", "show this help"],
];

/** Whether the focused element, or an open panel, needs a key. @param {KeyboardEvent} event */
function isTaken({ key, target, defaultPrevented, altKey, ctrlKey, metaKey }) {
  if (defaultPrevented || altKey || ctrlKey || metaKey || !(target instanceof Element)) return true;
  if (target.closest("#editor, #words, select, textarea, input:not([type=range])")) return true;
  if (document.querySelector("dialog[open], :popover-open")) return true;
  // People who speak to the page can turn single letters off (WCAG 2.1.4).
  if (/^[a-z]$/i.test(key)) return !hasLetterKeys();
  return key === " " && target.closest("button, a, summary") !== null;
}

/** @param {Bench} bench @returns {Record<string, () => void>} */
function playerKeys({ player, hand }) {
  const { place, last, run } = player;
  const back = () => player.goTo(run.story.findLast((one) => one < place) ?? 0);
  const forward = () => player.goTo(run.story.find((one) => one > place) ?? last);
  const beforeFault = () => player.goTo(run.steps.findLastIndex(({ weight }, at) => weight === 2 && at <= place) - 1);
  const steps = Object.entries(STEP_KEYS).map(([key, direction]) => [key, () => player.goTo(place + direction)]);
  return {
    ...Object.fromEntries(steps),
    " ": () => player.toggle(),
    ",": back,
    ".": forward,
    // A presenter's clicker skips the events that the story leaves out.
    PageUp: back,
    PageDown: forward,
    Home: () => player.goTo(0),
    End: () => player.goTo(last),
    "[": () => player.changeSpeed(-1),
    "]": () => player.changeSpeed(1),
    w: () => player.story.toggleCard(),
    z: hand?.undo ?? beforeFault,
  };
}

/** @param {Bench} bench @returns {Record<string, () => void>} */
function attackKeys({ player: { picture, run, last }, hand }) {
  if (!hand) return {};
  const server = picture.selected;
  const looks = looksAt(run, last);
  const ofServer = {
    c: () => hand.act({ type: looks[server - 1]?.role === "down" ? "restart" : "crash", server }),
    t: () => hand.act({ type: "timeOut", server }),
    i: () => hand.act({ type: "split", group: [server] }),
    Escape: () => picture.select(0),
  };
  return {
    ...Object.fromEntries(looks.map((_, at) => [at + 1, () => picture.select(at + 1)])),
    ...(server > 0 ? ofServer : {}),
    p: () => hand.act({ type: "write" }),
    h: () => hand.act({ type: "healAll" }),
  };
}

/** @param {Bench} bench */
export function listenToKeys(bench) {
  setHelp(KEYS);
  addEventListener("keydown", (event) => {
    if (isTaken(event)) return;
    const ofRun = bench.player.last < 0 ? {} : { ...playerKeys(bench), ...attackKeys(bench) };
    const act = event.key === "?" ? showHelp : ofRun[event.key];
    if (!act) return;

    event.preventDefault();
    act();
  });
}
