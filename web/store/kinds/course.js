// @ts-check
// The progress in the course: a list of words, which `web/ui/src/progress/mod.rs` writes.
//
// Each word is a fact, except that an answer in the exam and its text are one fact, so that a merge can't mix two answers.

import { keepFirstAnswer } from "./common.js";

/** All forms of the place are one fact, such as `>task-3` and `@tour/screen=log&lang=zh-Hans`. */
const PLACE = /^[@>]/;
const ANSWER_TEXT = /^:([^:]*):/;
const ANSWER = /^(.*)[+!]$/;
const ATTACK = /^([^=]*)=\d+$/;

/** Returns the name of a word's fact, and the position of such words in the text. @param {string} word */
function classify(word) {
  if (PLACE.test(word)) return { name: "place", rank: 0 };

  const text = ANSWER_TEXT.exec(word);
  if (text) return { name: `answer ${text[1]}`, rank: 3 };

  const answer = ANSWER.exec(word);
  if (answer) return { name: `answer ${answer[1]}`, rank: 2 };

  const attack = ATTACK.exec(word);
  return { name: attack ? `attack ${attack[1]}` : `done ${word}`, rank: 1 };
}

/** @param {string} word A won attack, such as `02-two-votes=4`. */
const movesOf = (word) => Number(word.split("=").at(-1));

/** @type {import("../merge.js").Kind} */
export const course = {
  parse(text) {
    const facts = new Map();
    for (const word of text.split(" ").filter(Boolean)) {
      const { name } = classify(word);
      facts.set(name, facts.has(name) ? `${facts.get(name)} ${word}` : word);
    }
    return facts;
  },

  format(facts) {
    const words = [...facts.values()].flatMap((fact) => fact.split(" "));
    return words.sort((a, b) => classify(a).rank - classify(b).rank).join(" ");
  },

  resolve(conflict) {
    const { name, preferred, other } = conflict;
    if (name.startsWith("answer ")) return keepFirstAnswer(conflict);
    if (name.startsWith("attack ") && movesOf(other) < movesOf(preferred)) return { value: other };
    return { value: preferred };
  },

  position: "place",
  hasWork: (facts) => [...facts.keys()].some((name) => name !== "place"),
};
