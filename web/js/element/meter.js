// @ts-check
// Draws the majority meter: a place for each voter, which fills with a name when that server is counted.

import { make, termClass } from "./dom.js";
import { english } from "./labels.js";

/** @import { MeterRow } from "../index.js" */
/** @import { Label } from "./labels.js" */
/** @import { Picture } from "./picture.js" */

/** More places than these are too wide for a corner of the ring, so they are small and have no names. */
const NAMED_MAX = 5;

/** @type {Record<string, Parameters<Label>[0]>} */
const TITLES = { votes: "votes_for", preVotes: "pre_votes_for", copies: "confirmed", reach: "reaches", group: "largest_group" };

/**
 * @param {HTMLElement} box
 * @param {Picture | undefined} picture
 * @param {Label} label
 * @param {{ names?: string[], hasCaption: boolean }} text `names` are those that the author of a whiteboard has given.
 */
export function drawMeter(box, picture, label, { names, hasCaption }) {
  box.hidden = !picture?.meter;
  if (!picture?.meter) return box.replaceChildren();

  const { meter, counters, counted } = picture;
  const servers = counters.map((id) => names?.[id - 1] ?? `S${id}`);
  const titleOf = (/** @type {string} */ server) => label(TITLES[meter.counts] ?? "largest_group", { server });
  // The story's own label fits its sentence, which may name the candidate, or count a later entry instead of its own.
  const isOwn = label === english && !names && !hasCaption;
  const isOfStep = names && hasCaption && meter.counts === "votes";
  const title = isOwn ? meter.label : isOfStep ? label("votes_counted") : titleOf(servers[0] ?? "");

  // Two rows belong to two candidates, or else to the old and the new members.
  const hasRival = servers.length > 1;
  const isJoint = !hasRival && meter.rows.length > 1;
  const nameOf = (/** @type {number} */ place) => (hasRival ? titleOf(servers[place] ?? "") : isJoint ? label(place ? "new" : "old") : "");
  const words = meter.rows.map((row, place) => {
    const subject = [counted, !hasRival && title, nameOf(place)].filter(Boolean).join(" ");
    return `${subject}: ${label("count", { count: row.counted.length, all: row.voters })}, ${label("needed", { needed: row.needed })}`;
  });

  box.className = `meter ${termClass(meter.term)} ${hasRival ? "rivals" : isJoint ? "joint" : ""}`;
  box.setAttribute("aria-label", words.join(". "));
  box.replaceChildren(...meter.rows.map((row, place) => drawRow(row, nameOf(place), label, Boolean(names))));
  if (!hasRival) box.prepend(make("span", { class: "counts" }, ...(counted ? [make("b", {}, counted), " "] : []), title));
}

/** @param {MeterRow} row @param {string} name @param {Label} label @param {boolean} hidesIds */
function drawRow({ counted, voters, needed, goal }, name, label, hidesIds) {
  const isMany = voters > NAMED_MAX;
  const places = Array.from({ length: voters }, (_, place) => {
    const id = counted[place];
    return make("span", { class: id ? "voter counted" : "voter" }, ...(id && !hidesIds && !isMany ? [make("span", {}, "S"), `${id}`] : []));
  });
  places.splice(needed, 0, make("span", { class: "goal" }, make("span", {}, label(goal === "majority" ? "majority" : "quorum"))));
  return make("div", {}, name && make("span", { class: "which" }, name), make("span", { class: isMany ? "voters many" : "voters" }, ...places));
}
