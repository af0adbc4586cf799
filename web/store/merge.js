// @ts-check
// The three-way merge of one stored value.
//
// Each kind of work splits its text into named facts, such as "lesson 2 is finished". A merge compares the incoming text
// with the base from which it was made, and applies only the differences to the stored facts. An outdated tab therefore
// neither removes a fact that it has never seen, nor restores a fact that another tab has deleted. A loaded file has no
// base, so it only adds facts. It wins a conflict if its history shows that it is newer (`history.js`).

/** The prefix of the keys that hold values which the page could not read. The original key follows it. */
export const UNREADABLE = "raftarium-unreadable:";

/** @typedef {Map<string, string>} Facts */

/**
 * A value that has no place in the merged text, and needs a key of its own.
 *
 * @typedef {object} Copy
 * @property {string} prefix The start of its key.
 * @property {string} text
 */

/**
 * A fact that both sides have changed. They may have changed it to the same value.
 *
 * @typedef {object} Conflict
 * @property {string} name
 * @property {string | undefined} base
 * @property {string} stored
 * @property {string} incoming
 * @property {string} preferred The value of the side that the change prefers.
 * @property {string} other The value of the other side.
 */

/**
 * @typedef {object} Resolution
 * @property {string} value
 * @property {Copy} [copy]
 * @property {boolean} [isSecondAnswer] Whether the incoming value is another answer to an answered question.
 */

/**
 * The format of a kind of work, and its rule for conflicts.
 *
 * @typedef {object} Kind
 * @property {(text: string) => Facts} parse Throws if the text is unreadable.
 * @property {(facts: Facts) => string | null} format Returns `null` if the key should be deleted.
 * @property {(conflict: Conflict) => Resolution} resolve
 * @property {(facts: Facts) => boolean} hasWork Whether the facts are more than a mere visit leaves behind.
 * @property {string} [position] The fact that says where the person is. Its absence is a position too, so a newer file removes it.
 * @property {(text: string) => boolean} [isNewer] Whether a later version of the page has written the text.
 * @property {(stored: Facts, loaded: Facts) => Facts} [load] Merges a loaded file, if adding its facts would be wrong.
 */

/**
 * In all three texts, `null` means that the key doesn't exist.
 *
 * @typedef {object} Change
 * @property {string | null} base
 * @property {string | null} stored
 * @property {string | null} incoming
 * @property {"edit" | "unsaved" | "file" | "newer file"} source A fresh edit and a newer file are preferred to the stored text.
 */

/**
 * @typedef {object} Merged
 * @property {string | null} text
 * @property {Copy[]} copies
 * @property {number} secondAnswers
 */

/**
 * Returns the facts in a text, or `undefined` if the text is unreadable.
 *
 * @param {Kind} kind
 * @param {string | null} text
 * @returns {Facts | undefined}
 */
export function factsOf(kind, text) {
  if (text === null) return new Map();

  try {
    return kind.isNewer?.(text) ? undefined : kind.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * Applies a change to the value of a key.
 *
 * @param {string} key
 * @param {Kind} kind
 * @param {Change} change
 * @returns {Merged}
 */
export function merge(key, kind, change) {
  /** @type {Merged} */
  const merged = { text: change.stored, copies: [], secondAnswers: 0 };
  const prefix = `${UNREADABLE}${key}:`;

  const incoming = factsOf(kind, change.incoming);
  if (!incoming) {
    if (change.incoming !== change.stored) merged.copies.push({ prefix, text: change.incoming ?? "" });
    return merged;
  }

  const readable = factsOf(kind, change.stored);
  if (!readable) merged.copies.push({ prefix, text: change.stored ?? "" });

  const stored = readable ?? new Map();
  const base = (readable && factsOf(kind, change.base)) ?? new Map();
  const facts =
    change.source === "file" && kind.load
      ? kind.load(stored, incoming)
      : mergeFacts(kind, { base, stored, incoming, source: change.source }, merged);

  // An unchanged value keeps its exact text, so other tabs get no event.
  const isSame = facts.size === stored.size && [...facts].every(([name, value]) => stored.get(name) === value);
  if (!isSame || !readable || change.stored === null) merged.text = kind.format(facts);
  return merged;
}

/**
 * Returns the merged facts, and adds the losers of conflicts to `merged`.
 *
 * @param {Kind} kind
 * @param {{ base: Facts, stored: Facts, incoming: Facts, source: Change["source"] }} sides
 * @param {Merged} merged
 */
function mergeFacts(kind, sides, merged) {
  const facts = new Map(sides.stored);

  // A deletion applies only to the value that the deleting tab has seen.
  for (const [name, base] of sides.base) {
    if (!sides.incoming.has(name) && facts.get(name) === base) facts.delete(name);
  }

  if (sides.source === "newer file" && kind.position && !sides.incoming.has(kind.position)) facts.delete(kind.position);

  const isIncomingPreferred = sides.source === "edit" || sides.source === "newer file";
  for (const [name, incoming] of sides.incoming) {
    const base = sides.base.get(name);
    const stored = sides.stored.get(name);
    if (incoming === base) continue;
    if (stored === undefined || stored === base) {
      facts.set(name, incoming);
      continue;
    }

    const [preferred, other] = isIncomingPreferred ? [incoming, stored] : [stored, incoming];
    const { value, copy, isSecondAnswer } = kind.resolve({ name, base, stored, incoming, preferred, other });
    facts.set(name, value);
    if (copy) merged.copies.push(copy);
    if (isSecondAnswer) merged.secondAnswers += 1;
  }
  return facts;
}
