// @ts-check
// Adds the answers of a whiteboard to its drawn logs: the fate of each entry, and the votes that each server can get.

import { make } from "./dom.js";
import { drawLegend } from "./logs.js";

/** The fates that have a mark, with their labels in the legend. An entry without a mark can be lost, or committed. */
const FATES = { safe: "safe", doomed: "doomed", unknown: "unknown_fate" };

/**
 * @param {HTMLElement} table The result of `drawLogs`, from the whiteboard's first index on.
 * @param {import("../index.js").WhiteboardAnswer} answer
 */
export function drawAnswers(table, answer) {
  for (const row of table.querySelectorAll(".row[role=img]")) markFates(row, answer);
  drawLegend(table, FATES);

  const counted = answer.servers.filter(({ now }) => now.canWin !== null);
  const votes = counted.map(({ name, now }) => `${name} gets ${now.votes}`).join(", ");
  const tally = counted[0] ? `Votes: ${votes}. A winner needs ${counted[0].now.needed}.` : "";
  // The first beat shows the unused text itself.
  const unused = answer.unused.length > 0 ? " The text around the logs is not used." : "";
  const details = make("small", {}, `${answer.cluster} ${tally}${unused}`);
  table.append(make("p", { class: "election", lang: "en" }, answer.election.headline, details));
}

/**
 * @param {Element} row
 * @param {import("../index.js").WhiteboardAnswer} answer
 */
function markFates(row, { entries, firstIndex }) {
  for (const { index, term, fate, committed, mayBeCommitted, headline } of entries) {
    // The server's name comes before the cells.
    const cell = /** @type {HTMLElement | undefined} */ (row.children[index - firstIndex + 1]);
    if (!cell?.matches(`[data-term="${term}"]`)) continue;

    cell.title = `${cell.title}\n${headline}`.trim();

    // The simulator calls an entry committed only when a server knows that.
    if (committed || mayBeCommitted) cell.classList.replace("open", committed ? "committed" : "undecided");
    if (!committed && fate in FATES) cell.classList.add(fate);
  }
}
