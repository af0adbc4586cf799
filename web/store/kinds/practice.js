// @ts-check
// The results of the practice, such as `1 safe=7/9/2 safe@OTHER=3/4/0 id=OWN`.
//
// `web/ui/src/state/learn/practice/record.rs` reads only the totals, such as `safe`. Loading a file must add its answers to the
// totals exactly once, even if they return through a third browser. So each record has an ID, and lists the share of each
// other record in its totals. A share only grows, which makes the record a grow-only counter (G-Counter).

import { randomId } from "./common.js";

/** @import { Facts, Kind } from "../merge.js" */
/** @typedef {{ right: number, asked: number, owed: number }} Tally */

const VERSION = 1;
const ID = "id";
/** Nine digits fit into the page's 32-bit numbers. */
const TALLY = /^(\d{1,9})\/(\d{1,9})\/(\d{1,9})$/;

/** Reads `7/9/2`. Like the page, it takes an invalid tally as no answers. @returns {Tally} */
function readTally(text = "") {
  const [right = 0, asked = 0, owed = 0] = TALLY.exec(text)?.slice(1).map(Number) ?? [];
  return right <= asked ? { right, asked, owed } : { right: 0, asked: 0, owed: 0 };
}

/**
 * Returns the text of `total`, with the answers that were given between `before` and `after`.
 *
 * @param {Tally} total
 * @param {Tally} before
 * @param {Tally} after
 */
function addAnswers(total, before, after) {
  const asked = Math.max(after.asked - before.asked, 0);
  const right = Math.min(Math.max(after.right - before.right, 0), asked);
  return `${total.right + right}/${total.asked + asked}/${Math.max(total.owed, after.owed)}`;
}

/** Splits the totals of a record into the shares of all records, with its own share. @param {Facts} facts */
function sharesOf(facts) {
  const shares = [...facts].map(([name, text]) => {
    const [topic = "", id = facts.get(ID)] = name.split("@");
    return { topic, id, isOwn: name === topic, tally: readTally(text) };
  });

  const own = new Map(shares.filter(({ isOwn }) => isOwn).map(({ topic, tally }) => [topic, tally]));
  for (const { topic, isOwn, tally } of shares) {
    const rest = own.get(topic);
    if (isOwn || !rest) continue;
    rest.asked = Math.max(rest.asked - tally.asked, 0);
    rest.right = Math.min(Math.max(rest.right - tally.right, 0), rest.asked);
    tally.owed = rest.owed;
  }
  return shares;
}

/** @type {Kind} */
export const practice = {
  isNewer: (text) => Number.parseInt(text) > VERSION,

  parse(text) {
    const [version, ...words] = text.split(" ");
    if (version !== String(VERSION)) throw new TypeError("The record has no version.");

    const facts = new Map();
    for (const word of words) {
      const [name, value = ""] = word.split("=");
      if (name !== ID && !TALLY.test(value)) throw new TypeError("A word has no tally.");
      facts.set(name, value);
    }
    return facts;
  },

  format(facts) {
    const withId = new Map(facts).set(ID, facts.get(ID) ?? randomId());
    return [VERSION, ...[...withId].map(([name, value]) => `${name}=${value}`)].join(" ");
  },

  resolve({ name, base, stored, incoming }) {
    if (name === ID || name.includes("@")) return { value: stored };
    return { value: addAnswers(readTally(stored), readTally(base), readTally(incoming)) };
  },

  load(stored, loaded) {
    const facts = new Map(stored);
    for (const { topic, id = "", tally } of sharesOf(loaded)) {
      const share = `${topic}@${id}`;
      const known = readTally(facts.get(share));
      if (id === stored.get(ID) || tally.asked <= known.asked) continue;

      facts.set(topic, addAnswers(readTally(facts.get(topic)), known, tally));
      facts.set(share, `${tally.right}/${tally.asked}/0`);
    }
    return facts;
  },

  hasWork: (facts) => [...facts.values()].some((text) => readTally(text).asked > 0),
};

/** Gives an ID to a record that has none, because a release before 0.1.4 has written it. @param {string} text */
export function withId(text) {
  const needsId = text.startsWith(`${VERSION} `) && !text.includes(` ${ID}=`);
  return needsId ? `${text} ${ID}=${randomId()}` : text;
}
