// @ts-check
// A teacher's drafts and a student's answers in a lecture, which `web/ui/src/state/learn/lecture` writes.

import { keepFirstAnswer, objectIn, writtenText } from "./common.js";

export const DRAFT = "raftarium-lecture";
/** The prefix of the drafts that the editor lists under "Other drafts". */
export const OTHER_DRAFT = "raftarium-lecture-draft:";

/** @param {string} text */
function isEmptyDraft(text) {
  const lecture = objectIn(text);
  return lecture?.title === "" && lecture.parts?.length === 0;
}

export const draft = writtenText(isEmptyDraft, (text) => ({ prefix: OTHER_DRAFT, text }));

/** The fact with all fields other than the answers. */
const HEAD = "head";

/** The JSON of a result. Each answer is a fact. @type {import("../merge.js").Kind} */
export const answers = {
  parse(text) {
    const { answers: list, ...head } = JSON.parse(text);
    const facts = new Map([[HEAD, JSON.stringify(head)]]);
    for (const answer of list) {
      if (typeof answer.title !== "string" || typeof answer.right !== "boolean") {
        throw new TypeError("An answer lacks its question or its verdict.");
      }
      facts.set(`${answer.part} ${answer.title}`, JSON.stringify(answer));
    }
    return facts;
  },

  format(facts) {
    const list = [...facts].filter(([name]) => name !== HEAD).map(([, answer]) => JSON.parse(answer));
    if (list.length === 0) return null;

    list.sort((a, b) => a.part - b.part);
    return JSON.stringify({ answers: list, ...JSON.parse(facts.get(HEAD) ?? "{}") });
  },

  resolve: (conflict) => (conflict.name === HEAD ? { value: conflict.stored } : keepFirstAnswer(conflict)),
  hasWork: (facts) => facts.size > 1,
};
