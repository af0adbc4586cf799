// The custom element <raft-cluster>: a live Raft cluster, a lesson or a whiteboard in any web page.

import { isHidden } from "./element/dom.js";
import { lastCommitted, lastIndex } from "./element/logs.js";
import { isOn, readOptions } from "./element/options.js";
import { createPanel } from "./element/panel.js";
import { Player } from "./element/player.js";
import { create } from "./element/source.js";
import { Stage } from "./element/stage.js";
import { STYLE, withThemes } from "./element/style.js";
import { findLeader } from "./element/words.js";
import { init } from "./index.js";

// A page that was in the background continues where it stopped.
const FRAME_MAX = 100;
const prefersStillness = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

// Node can import this module to render a page, but has no elements.
const Base = globalThis.HTMLElement ?? class {};

export class RaftCluster extends Base {
  static observedAttributes = ["servers", "seed", "lesson", "whiteboard", "speed", "theme", "controls", "paused", "beat", "show", "words"];

  #panel;
  #stage;
  #observer;
  #options;
  // The text of the latest start. `#options` can be newer.
  #whiteboard;
  #player;
  // Identifies the latest call of `#restart`. `undefined` while the element is not in a document.
  #start;
  // `undefined` stands for the default.
  #playing;
  #visible;
  #frame;
  #writes = 0;
  #isStale;
  #leader;
  // The index of the last committed entry.
  #committed;
  #beat;

  constructor() {
    super();
    const root = this.attachShadow({ mode: "open" });
    // Unlike a <style> element, this works with a strict content security policy.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(withThemes(STYLE));
    root.adoptedStyleSheets = [sheet];
    this.#stage = new Stage((command) => {
      this.#attempt((player) => player.dispatch(command));
      // A lesson rests between its beats, and would not show what the click does.
      if (this.#options.lesson && this.#player?.changed && !prefersStillness()) this.playing = true;
    });
    this.#panel = createPanel(root, this.#stage, {
      play: () => (this.playing = !this.playing),
      stepBack: () => this.#jump((player) => player.stepBack()),
      restart: () => (this.#player?.beats ? this.#jump((player) => player.goTo(0)) : this.#restart()),
      previous: () => this.#jump((player) => player.goTo(player.beat - !player.changed)),
      next: () => {
        const jumps = this.#player?.changed || this.playing || prefersStillness();
        if (jumps) this.#jump((player) => player.goTo(player.beat + (player.changed || player.rests)));
        else this.playing = true;
      },
      write: () => {
        this.#writes += 1;
        this.#attempt((player) => player.write(`${this.#writes}`));
      },
    });
    // The browser may still be reading the text of a whiteboard, and a framework may replace it.
    const contents = new MutationObserver(() => {
      if (this.#start && readOptions(this).whiteboard !== this.#whiteboard) this.#replace();
    });
    contents.observe(this, { childList: true, characterData: true, subtree: true });
  }

  connectedCallback() {
    this.#observer = new IntersectionObserver((entries) => {
      this.#visible = entries.at(-1).isIntersecting;
      this.#animate();
    });
    this.#observer.observe(this);
    if (!this.#start) this.#restart();
  }

  disconnectedCallback() {
    this.#observer.disconnect();
    this.#visible = false;
    // An element that moves to another place is connected again by then, and keeps its cluster.
    queueMicrotask(() => {
      if (this.isConnected) return;
      this.#start = undefined;
      this.#free();
    });
  }

  attributeChangedCallback(name, before, after) {
    if (!this.#start) return;
    if (/servers|seed|lesson|whiteboard/.test(name)) {
      this.#replace();
      return;
    }
    this.#readOptions().then(() => /show|words/.test(name) && this.#attempt(() => {}));
    if (name === "paused") this.playing = !isOn(this, name);
    if (name === "beat" && this.#player?.beats) this.#jump((player) => player.choose(after), "beat");
  }

  get simulation() {
    return this.#player?.sim;
  }

  get playing() {
    return Boolean(this.#playing);
  }

  set playing(playing) {
    this.#playing = playing;
    this.#attempt(() => {});
    this.#animate();
  }

  get now() {
    return this.simulation?.now ?? 0;
  }

  set now(time) {
    this.#attempt((player) => player.seek(time));
  }

  async still() {
    if (!this.#player) throw new Error('The figure has no picture yet. Wait for the event "ready".');
    return (await import("./element/still.js")).drawStill(this, withThemes(STYLE));
  }

  #replace() {
    this.#playing = undefined;
    this.#restart();
  }

  async #restart() {
    const start = {};
    this.#start = start;
    // Until then, the page can set more attributes, and call `init` with its own URL.
    await null;
    if (this.#start !== start) return;
    for (const source of ["start", "beat", "action"]) this.#panel.showProblem(source);
    const configured = this.#readOptions();
    this.#whiteboard = this.#options.whiteboard;
    try {
      await Promise.all([init(), configured]);
      const player = new Player(await create(this.#options));
      if (this.#start !== start) {
        player.sim.free();
        return;
      }
      this.#free();
      this.#player = player;
    } catch (error) {
      if (this.#start !== start) return;
      this.#free();
      this.#fail(error, "start");
      return;
    }
    const { sim, beats } = this.#player;
    // A script can change the simulation many times before the next picture.
    sim[Symbol.for("raftarium.changed")] = () => {
      if (!this.#isStale) queueMicrotask(() => this.#isStale && this.#attempt(() => {}));
      this.#isStale = true;
    };
    this.#panel.showUnread(this.#player.shown?.unread);
    this.#panel.reserve(beats?.map(({ text }) => text) ?? []);
    if (beats) this.#attempt((player) => player.choose(this.getAttribute("beat")), "beat");
    this.playing = this.#playing ?? !(beats || isOn(this, "paused") || prefersStillness());
    this.#emit("ready", { simulation: sim });
  }

  #free() {
    this.simulation?.free();
    this.#player = this.#isStale = this.#leader = this.#committed = this.#beat = undefined;
  }

  // The result resolves once the labels are there.
  #readOptions() {
    this.#options = readOptions(this);
    const { lesson, whiteboard, problem } = this.#options;
    this.#panel.showButtons(Boolean(lesson) || whiteboard !== undefined, isOn(this, "controls") || prefersStillness());
    if (problem) this.#fail(new Error(problem), "options");
    else this.#panel.showProblem("options");
    this.#panel.showSentence(this.#options.show?.includes("sentence") ?? true);
    return this.#stage.configure(this.#options).then(
      () => this.#panel.showProblem("words"),
      (error) => this.#fail(error, "words"),
    );
  }

  #animate() {
    const runs = () => this.#playing && this.#visible && this.#player;
    if (this.#frame || !runs()) return;
    let last;
    const step = (time) => {
      this.#frame = 0;
      if (!runs()) return;
      const passed = Math.min(time - (last ?? time), FRAME_MAX);
      last = time;
      this.#frame = requestAnimationFrame(step);
      if (isHidden(this)) return;
      this.#attempt((player) => {
        this.#playing = player.pass(passed, this.#options.speed);
      });
    };
    this.#frame = requestAnimationFrame(step);
  }

  #jump(action, source) {
    this.#playing = false;
    this.#attempt(action, source);
  }

  // Changes the simulation and draws it. An impossible change leads to a message, which the next successful change
  // removes. With another `source`, such as an attribute, the message stays until a change from that source succeeds.
  #attempt(action, source = "action") {
    if (!this.#player) return;
    try {
      action(this.#player);
      this.#panel.showProblem("action");
      this.#panel.showProblem(source);
    } catch (error) {
      this.#playing = false;
      this.#fail(error, source);
    }
    this.#draw(this.#player);
  }

  #fail(error, source) {
    this.#panel.showProblem(source, error.message);
    console.warn("<raft-cluster>:", error.message, this);
    this.#emit("error", { error });
  }

  #draw(player) {
    const { sim, beats, beat, changed, shown } = player;
    this.#isStale = false;
    const isNew = this.#stage.draw(player);
    const { sentence, detail } = this.#stage.story;
    // The story doesn't know the names of a whiteboard's servers.
    const own = shown ? { text: this.#stage.label("changed") } : { text: sentence, detail };
    this.#panel.update(beats && !changed ? beats[beat] : own, this.#playing, player);
    if (isNew) this.#report(sim);
    if (beats && beat !== this.#beat) {
      this.#beat = beat;
      this.#emit("beatchange", { beat, count: beats.length - 1, text: beats[beat].text });
    }
  }

  // Sends events about changes of the leader and new committed entries.
  #report(sim) {
    const committed = this.#findCommitted(sim);
    const { id: leader = null, term = null } = findLeader(this.#stage.view) ?? {};
    const before = this.#leader;
    this.#leader = `${leader} ${term}`;
    if (before && before !== this.#leader) this.#emit("leaderchange", { leader, term });
    committed.forEach(({ index, term, op }) => this.#emit("commit", { index, term, op }));
  }

  // Returns the entries that were committed since the last call, by their indexes.
  #findCommitted(sim) {
    const committed = [];
    const known = this.#committed;
    const max = (servers, read) => Math.max(...servers.map(read));
    const shown = max(this.#stage.view.servers, lastCommitted);
    if (shown === known) return committed;
    // The view for the picture may lack some of the entries.
    const last = max(this.#stage.view.servers, lastIndex) - Math.min(shown, known ?? shown) + 1;
    const { servers } = sim.view({ last });
    this.#committed = max(servers, lastCommitted);
    for (const entry of servers.flatMap(({ log }) => log)) {
      if (entry.committed && entry.index > known) committed[entry.index] = entry;
    }
    return committed;
  }

  #emit(type, detail) {
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }
}

// A page may load this module twice, from different URLs.
if (globalThis.customElements && !customElements.get("raft-cluster")) {
  customElements.define("raft-cluster", RaftCluster);
}
