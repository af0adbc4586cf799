// The parts of the element around the picture: messages, the sentence and the buttons.

import { isHidden, make, set } from "./dom.js";
import { STEP_KEYS } from "./steps.js";

// A button with `disabled` would lose the focus at the first and at the last step.
const isAvailable = (button) => !button.matches("[hidden],[aria-disabled=true]");

// `stage` has the picture and the labels. `actions` has a function for each button.
export function createPanel(root, stage, actions) {
  // The key of the label of each button.
  const keys = new Map();
  const button = (key, action) => {
    const made = make("button", {}, stage.label(key));
    keys.set(made, key);
    made.onclick = () => isAvailable(made) && action();
    return made;
  };
  const problem = make("p", { role: "alert" });
  const unread = make("p", { class: "unread" });
  const said = make("span", { role: "status" });
  const detail = make("span", { class: "detail" });
  const sentences = make("span", {}, said, " ", detail);
  const say = make("p", { class: "say" }, sentences);
  const hint = make("small");
  const previous = button("back", actions.previous);
  const next = button("next", actions.next);
  const count = make("span");
  const play = button("play", actions.play);
  const controls = [play, button("step_back", actions.stepBack), button("reset", actions.restart)];
  const write = button("write", actions.write);
  const bar = make("footer", {}, previous, count, next, write, ...controls, hint);
  const body = make("div", {}, unread, say, stage.main, bar);
  const problems = {};
  for (const main of [next, write]) set(main, { class: "main" });
  const showSteps = (hasSteps) => (previous.hidden = count.hidden = next.hidden = !hasSteps);
  bar.onkeydown = (event) => {
    if (isHidden(bar) || event.altKey || event.ctrlKey || event.metaKey) return;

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
  bar.onmousedown = (event) => event.preventDefault();
  root.append(problem, body);

  return {
    // Shows the problem of one source, or removes it. After a problem of the source `start`, there is no cluster to show.
    showProblem(source, text = "") {
      if (text === (problems[source] ?? "")) return;
      problems[source] = text;
      problem.textContent = Object.values(problems).join(" ").trim();
      body.hidden = Boolean(problems.start);
    },
    // Names the lines of a whiteboard that its run leaves out.
    showUnread(text = "") {
      unread.textContent = text;
    },
    // Reserves space for the longest text, so that the picture does not move.
    reserve(texts) {
      say.replaceChildren(sentences, ...texts.map((text) => make("span", { "aria-hidden": true }, text)));
    },
    showSentence(isShown) {
      say.hidden = !isShown;
    },
    showButtons(lesson, hasControls) {
      if (!lesson) showSteps(false);
      for (const part of controls) part.hidden = !hasControls;
      write.hidden = lesson || !hasControls;
    },
    // `told` has a `text`, and can have a `detail` that follows it.
    update(told, playing, { beats, beat, finished, changed }) {
      const { text } = told;
      const { label } = stage;
      // Screen readers read the text again whenever it is set.
      if (said.textContent !== text) said.textContent = text;
      detail.textContent = told.detail ?? "";
      hint.textContent = label(beats && changed ? "changed_hint" : "click_hint");
      body.className = !beats || changed ? "live" : told.detail ? "introduction" : "";
      keys.set(play, playing ? "pause" : "play");
      for (const [made, key] of keys) if (made.textContent !== label(key)) made.textContent = label(key);
      bar.lang = stage.lang ?? "en";
      if (!beats) return;
      const isAtStart = !beat && !changed;
      showSteps(!(isAtStart && finished));
      set(previous, { "aria-disabled": isAtStart });
      set(next, { "aria-disabled": finished });
      count.textContent = label(beat ? "position" : "position_start", { step: beat, count: beats.length - 1 });
    },
  };
}
