// @ts-check
// Draws the state of a player: the ring, the meter and the logs.

import { make, set } from "./dom.js";
import { english, loadLabels } from "./labels.js";
import { drawLogs } from "./logs.js";
import { drawMeter } from "./meter.js";
import { createRing } from "./ring.js";

/** The longest visible part of the logs. Some lessons compare long logs. */
const COLUMNS = 6;
const LESSON_COLUMNS = 12;

/** @typedef {{ show?: string[], words?: string | null }} Options */

export class Stage {
  main = make("main");
  /** Looks up a label, also for the controls. It is English until the file of `words` has arrived. */
  label = english;
  /** The language of the labels, if it is not English. @type {string | undefined} */
  lang;
  /** The view of the last picture. @type {any} */
  view;
  /** The story of the last picture. @type {any} */
  story;

  #picture = make("svg", { viewBox: "0 0 360 310", role: "group" });
  #meter = /** @type {HTMLElement} */ (make("div", { role: "img", hidden: "" }));
  #logs = make("div");
  #ring;
  /** @type {Options} */
  #options = {};
  /** @type {Promise<void> | undefined} */
  #loading;
  /** What the last picture shows. @type {{ sim: unknown, hash: string, beat: number } | undefined} */
  #drawn;

  /** @param {(command: object) => void} act Receives the command of a click on a server or a link. */
  constructor(act) {
    this.#ring = createRing(this.#picture, act);
    // A click or a tap leaves the focus where it is, so the keys still turn the slides.
    this.#picture.addEventListener("mousedown", (event) => event.preventDefault());
    this.main.append(this.#picture, this.#meter, this.#logs);
  }

  /**
   * Takes the options for the next `draw`. The result resolves once the labels are there, and rejects with a message for
   * the author if they can't be read.
   *
   * @param {Options} options
   */
  async configure(options) {
    const isOther = options.words !== this.#options.words;
    this.#options = options;
    this.#drawn = undefined;
    if (isOther) this.#loading = this.#load(options.words);
    await this.#loading;
  }

  /** @param {Options["words"]} words */
  async #load(words) {
    [this.label, this.lang] = [english, undefined];
    if (!words) return;

    const { label, lang } = await loadLabels(words);
    if (words === this.#options.words) [this.label, this.lang, this.#drawn] = [label, lang, undefined];
  }

  /**
   * Draws the player's present. Returns whether `view` and `story` are new.
   *
   * @param {import("./player.js").Player} player
   * @param {{ offered: number[], groups: number[][] }} [restriction] What a figure with a control offers in the ring.
   */
  draw(player, restriction) {
    const { sim, beats, beat, changed, shown } = player;
    const drawn = this.#drawn;
    // Between two events, only the messages and the timers move. Then the costly view is not necessary.
    const isNew = !drawn || sim !== drawn.sim || sim.hash !== drawn.hash || Boolean(shown && (beat !== drawn.beat || player.rests));
    if (isNew) {
      this.#drawn = { sim, hash: sim.hash, beat };
      const columns = shown ? undefined : beats ? LESSON_COLUMNS : COLUMNS;
      const view = (this.view = sim.view({ last: columns }));
      view.servers.forEach((/** @type {object} */ server, /** @type {number} */ place) => Object.assign(server, { name: shown?.names[place] }));
      this.#readStory(player);
      set(this.#picture, { "aria-label": this.label("cluster") });
      this.#ring.update(view);
      // Terms with two digits don't fit into the narrow columns of a long log.
      const hasWideTerms = view.servers.some((/** @type {{ term: number }} */ { term }) => term > 9);
      drawLogs(this.#logs, view, shown ?? { columnsMax: hasWideTerms ? COLUMNS : columns });
      // The whiteboard's answers don't cover a run that the visitor has changed.
      if (!changed) shown?.annotate(this.#logs, player.rests ? beat : beat - 1);
    }
    this.#ring.restrict(restriction);
    this.#ring.move(this.view, sim.now);
    return isNew;
  }

  /** Adds the client and the words of the messages to the view, and draws the meter. @param {any} player */
  #readStory({ sim, beats, changed, shown }) {
    const { meter, client, messages } = (this.story = /** @type {import("../index.js").Story} */ (sim.story()));
    const words = new Map(messages.map(({ packet, text }) => [packet, text]));
    this.view.packets = this.view.packets
      .filter((/** @type {any} */ { id, from, to }) => words.has(id) && !(shown && from.type !== to.type))
      .map((/** @type {any} */ packet) => ({ ...packet, word: words.get(packet.id) }));
    // The entries of a whiteboard come from no client.
    this.view.client = shown ? null : client;
    // The text of a lesson says itself whom the leader reaches.
    const isAside = beats && !changed && /reach|group/.test(meter?.counts ?? "");
    drawMeter(this.#meter, isAside ? null : meter, shown?.names);
  }
}
