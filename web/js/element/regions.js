// @ts-check
// Draws sets of servers as tinted regions of the ring, such as the old and the new members of a joint membership.

import { make } from "./dom.js";

/** @typedef {[number, number]} Point */
/** @typedef {{ servers: number[], name?: string }} Region */

/** The distance of a name from the middle of the ring, as a part of the way to the region's own servers. */
const NAME_AT = 0.4;
/** Two names keep this vertical distance. */
const LINE = 20;

/**
 * Draws at most two regions. The first is wider, so that both edges stay visible where one contains the other.
 *
 * @param {Element} layer
 * @param {Region[]} regions
 * @param {Point[]} seats The centre of each server.
 * @param {number} radius The radius of a server.
 */
export function drawRegions(layer, regions, seats, radius) {
  const middle = centreOf(seats);
  const seatsOf = (/** @type {number[]} */ ids) => seats.filter((_, place) => ids.includes(place + 1));

  const places = regions.map(({ servers }, place) => {
    const own = servers.filter((id) => !regions[1 - place]?.servers.includes(id));
    const [x, y] = centreOf(seatsOf(own.length > 0 ? own : servers));
    return /** @type {Point} */ ([middle[0] + (x - middle[0]) * NAME_AT, middle[1] + (y - middle[1]) * NAME_AT]);
  });
  const [upper, lower] = places.toSorted((one, other) => one[1] - other[1]);
  if (upper && lower) {
    const shift = Math.max(0, LINE - (lower[1] - upper[1])) / 2;
    upper[1] -= shift;
    lower[1] += shift;
  }

  // Servers in the order of the ring are the corners of a convex shape.
  const shapes = regions.map(({ servers }, place) =>
    make("path", { class: `region r${place}`, d: servers.length > 0 ? `M${seatsOf(servers).join("L")}Z` : "", "stroke-width": 2 * radius + (place ? 15 : 21) }),
  );
  const names = regions.flatMap(({ name }, place) => !name ? [] : make("text", { class: `region r${place}`, x: places[place]?.[0], y: places[place]?.[1], dy: 4 }, name));
  layer.replaceChildren(...shapes, ...names);
}

/** @param {Point[]} points @returns {Point} */
function centreOf(points) {
  const mean = (/** @type {0 | 1} */ axis) => points.reduce((sum, point) => sum + point[axis], 0) / points.length;
  return [mean(0), mean(1)];
}
