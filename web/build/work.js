// @ts-check
// The program in the editor and in the storage. A text leaves both only after it has become a version.

import { store } from "../store/index.js";
import { CODE } from "../store/kinds/build.js";
import { button, download, part, tell } from "./dom.js";
import { createEditor } from "./editor.js";
import { START } from "./steps.js";
import { keepVersion } from "./versions.js";

/** An edit that removes this many characters at once keeps a version. That is a short handler. Less would fill the list. */
const LARGE = 100;

/** Returns the number of characters between the common start and the common end. @param {string} before @param {string} after */
function removedLength(before, after) {
  const common = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < common && before[start] === after[start]) start += 1;
  while (start + end < common && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  return before.length - start - end;
}

/** Offers a program as a file. @param {string} code */
export const downloadCode = (code) => download("my-raft.txt", code);

export class Work {
  /** The stored program on which the text in the editor builds. */
  #base = store.read(CODE);
  /** Whether somebody has cleared the storage, so that only the editor has the program. */
  #isOnlyCopy = false;
  /** Whether the editor takes over the text of another tab. */
  #isFollowing = false;
  #before;
  #options;

  /** @param {{ run: () => void, step: () => number, kept: () => void }} options `kept` is called after each new version. */
  constructor(options) {
    this.#options = options;
    this.editor = createEditor(part("editor"), {
      code: this.#base ?? START,
      isReadOnly: false,
      changed: () => this.#changed(),
      run: options.run,
      refused: tell,
    });
    this.#before = this.editor.code;

    store.follow((key) => (key === CODE || key === null) && this.#follow());
    addEventListener("beforeunload", (event) => this.#isOnlyCopy && event.preventDefault());
  }

  /** Keeps a text as a version. Returns whether the storage has it. @param {string} code @param {number[]} passed */
  keep(code, passed = []) {
    const isSaved = keepVersion({ code, at: Date.now(), step: this.#options.step(), passed });
    this.#options.kept();
    return isSaved;
  }

  /**
   * Keeps the program as a version, and replaces it. If the storage is full, it first asks for a download.
   *
   * @param {string} code
   * @param {(replaced: string) => void} done
   */
  replace(code, done) {
    const finish = () => {
      const replaced = this.editor.code;
      this.#show(code);
      // The editor refuses a text that is too long, and says so.
      if (this.editor.code !== replaced || code === replaced) done(replaced);
    };
    if (this.keep(this.editor.code)) return finish();

    const goOn = button("Download my code, and replace it", () => {
      this.keep(this.editor.code);
      downloadCode(this.editor.code);
      finish();
    });
    tell("This browser can't save a version of your code, so your code stays. ");
    part("notice").append(goOn);
    goOn.focus();
  }

  /** @param {string} insert */
  #show(insert) {
    this.editor.change({ from: 0, to: this.editor.code.length, insert });
  }

  #changed() {
    const [before, { code }] = [this.#before, this.editor];
    this.#before = code;
    if (removedLength(before, code) >= LARGE) this.keep(before);
    if (this.#isFollowing) return;

    store.save(CODE, this.#base, code);
    this.#isOnlyCopy = false;
    this.#base = code;
  }

  /** Shows the program that has come from another tab or from a file. */
  #follow() {
    const stored = store.read(CODE);
    const wasOnlyCopy = this.#isOnlyCopy;
    this.#isOnlyCopy = stored === null && this.#base !== null;
    if (stored === null || stored === this.#base) return;

    if (wasOnlyCopy) this.keep(this.editor.code);
    this.#isFollowing = true;
    this.#show(stored);
    this.#isFollowing = false;
    // If the editor has refused the text, the next edit is a conflict, which keeps that text as a version.
    this.#base = this.editor.code;
  }
}
