// @ts-check
// Counts the statements of people's code. `program.js` inserts a call of `at` before each of them.

import { Misuse } from "../../js/testing/raft/figure2.js";

/** A handler that runs more statements than this has an endless loop. */
const STATEMENTS_MAX = 1_000_000;
/** A loop that fills the memory is slow, so a handler also has a limit in milliseconds. */
const TIME_MAX = 300;
/** A pause of the computer counts with at most this time. A handler that pauses again is slow by itself. */
const PAUSE_MAX = 40;
/** Short handlers never read the clock. */
const UNTIMED = 64;
/** The judge stops its search after this time, in milliseconds. The page waits 10 s for an answer. */
const SEARCH_MAX = 4_000;

/** The real clock. Handlers get a simulated one. */
const clock = performance.now.bind(performance);

class Runaway extends Misuse {
  kind = "runaway";
}

export class Probe {
  /** The line of the last statement. */
  line = 0;
  /** The last call in which each line has run. @type {number[]} */
  #calls = [];
  #call = 0;
  #statements = 0;
  #spent = 0;
  #seen = 0;
  #asked = 0;

  beginRequest() {
    this.#asked = clock();
  }

  /** Returns the real time since the page's request, in milliseconds. */
  elapsed = () => clock() - this.#asked;
  isLate = () => this.elapsed() > SEARCH_MAX;

  begin() {
    [this.line, this.#statements, this.#spent] = [0, 0, 0];
    this.#call += 1;
  }

  lines() {
    return this.#calls.flatMap((call, line) => (call === this.#call ? [line] : []));
  }

  at = (/** @type {number} */ line) => {
    this.#calls[line] = this.#call;
    this.line = line;
    this.#statements += 1;
    if (this.#statements < UNTIMED || this.#statements % 8 > 0) return;
    const now = clock();
    const most = this.#spent < PAUSE_MAX ? PAUSE_MAX : Infinity;
    if (this.#statements > UNTIMED) this.#spent += Math.min(now - this.#seen, most);
    this.#seen = now;
    if (this.#statements > STATEMENTS_MAX)
      throw new Runaway(
        "The handler was stopped after a million statements. Does a loop wait for something? " +
          "The next event comes only after the handler's end.",
      );
    if (this.#spent > TIME_MAX)
      throw new Runaway("The handler ran too long, so it was stopped. Does a loop fill the memory?");
  };
}
