// The parts of the element around the picture: messages, the sentence and the buttons.

import { isHidden, make, set } from "./dom.js";
import { STEP_KEYS } from "./steps.js";

// A button with `disabled` would lose the focus at the first and at the last step.
const isAvailable = (button) => !button.matches("[hidden],[aria-disabled=true]");

// A caption introduces a term in bold.
const piecesOf = ({ text, pieces }) => pieces?.map(({ words, isBold }) => (isBold ? make("strong", {}, words) : words)) ?? [text];

// `stage` has the picture and the labels. `actions` has a function for each button.
export function createPanel(root, stage, actions) {
  // The key of the label of each button.
  const keys = new Map();
  const button = (key, action) => {
    const made = make("button", { part: "button" }, stage.label(key));
    keys.set(made, key);
    made.onclick = () => isAvailable(made) && action();
    return made;
  };
  const problem = make("p", { role: "alert" });
  const unread = make("p", { class: "unread" });
  const said = make("span", { role: "status" });
  const detail = make("span", { class: "detail" });
  const sentences = make("span", {}, said, " ", detail);
  const say = make("p", { class: "say", part: "sentence" }, sentences);
  const hint = make("small", { part: "hint" });
  const previous = button("back", actions.previous);
  const next = button("next", actions.next);
  const count = make("span");
  const play = button("play", actions.play);
  const write = button("write", actions.write);
  const buttons = { write, play, back: button("step_back", actions.stepBack), restart: button("reset", actions.restart) };
  const bar = make("footer", { part: "controls" }, previous, count, next, ...Object.values(buttons), hint);
  const body = make("div", { hidden: "" }, unread, say, stage.main, bar);
  // The author's contents stand in for the picture.
  const contents = make("slot");
  // The control of a figure, if it has one.
  let control;
  let saidPieces;
  const problems = {};
  for (const main of [next, write]) set(main, { class: "main" });
  const showSteps = (hasSteps) => (previous.hidden = count.hidden = next.hidden = !hasSteps);
  bar.onkeydown = (event) => {
    if (isHidden(bar) || event.altKey || event.ctrlKey || event.metaKey) return;

    // The keys of a slider must not also turn the slides.
    if (event.target.matches("input") && /^(Arrow|Page|Home|End)/.test(event.key)) return event.stopPropagation();

    const direction = STEP_KEYS[event.key];
    const step = direction > 0 ? next : previous;
    if (direction && isAvailable(step)) {
      step.click();
      event.preventDefault();
    } else if (!/^( |Enter)$/.test(event.key)) return;
    // This key presses a button, and must not also go to the next slide.
    event.stopPropagation();
  };
  // A click or a tap leaves the focus where it is, so the keys still turn the slides.
  bar.onmousedown = (event) => {
    if (!event.target.matches("input")) event.preventDefault();
  };
  root.append(problem, contents, body);

  return {
    // Shows the problem of one source, or removes it.
    showProblem(source, text = "") {
      if (text === (problems[source] ?? "")) return;
      problems[source] = text;
      problem.textContent = Object.values(problems).join(" ").trim();
    },
    // Shows the picture, or else the contents of the element. `source` is the part of them that is the text of a whiteboard.
    showPicture(isShown, source) {
      body.hidden = !isShown;
      contents.hidden = isShown || source === root.host || Boolean(source && source.parentNode !== root.host);
      // Paper has no controls, so it gets the author's still picture.
      contents.className = source ? "sourced" : isShown && root.host.querySelector("img") ? "still" : "";
    },
    get controlStyle() {
      return control?.style ?? "";
    },
    showControl(made) {
      control?.element.remove();
      control = made;
      if (!control) return;
      bar.prepend(control.element);
      if (!root.adoptedStyleSheets.includes(control.sheet)) root.adoptedStyleSheets = [...root.adoptedStyleSheets, control.sheet];
    },
    // Names the lines of a whiteboard that its run leaves out.
    showUnread(text = "") {
      unread.textContent = text;
    },
    // Reserves space for the longest text, so that the picture does not move.
    reserve(beats) {
      const texts = beats.map((beat) => make("span", { "aria-hidden": true }, ...piecesOf(beat), control && beat.detail ? ` · ${beat.detail}` : ""));
      say.replaceChildren(sentences, ...texts);
    },
    showSentence(isShown) {
      say.hidden = !isShown;
    },
    // `names` are the words of the attribute `controls`.
    showButtons(names) {
      for (const name in buttons) buttons[name].hidden = !names.includes(name);
    },
    // `told` has a `text`, and can have a `detail` that follows it.
    // `steps` says whether Back and Next are `shown`, and whether they `canGoBack` and `canGoOn`.
    update(told, playing, player, steps) {
      const { beats, beat, changed } = player;
      const { text } = told;
      const { label } = stage;
      // Screen readers read the text again whenever it is set.
      if (said.textContent !== text || told.pieces !== saidPieces) said.replaceChildren(...piecesOf(told));
      saidPieces = told.pieces;
      detail.textContent = told.detail ?? "";
      hint.textContent = label(beats && changed ? "changed_hint" : "click_hint");
      hint.hidden = Boolean(control);
      body.className = !beats || changed ? "live" : told.detail ? "introduction" : "";
      body.classList.toggle("figure", Boolean(control));
      control?.update(player, playing, label);
      keys.set(play, playing ? "pause" : "play");
      for (const [made, key] of keys) if (made.textContent !== label(key)) made.textContent = label(key);
      bar.lang = stage.lang ?? "en";
      showSteps(steps.shown);
      if (!beats) return;
      set(previous, { "aria-disabled": !steps.canGoBack });
      set(next, { "aria-disabled": !steps.canGoOn });
      count.hidden ||= Boolean(control);
      count.textContent = label(beat ? "position" : "position_start", { step: beat, count: beats.length - 1 });
    },
  };
}
