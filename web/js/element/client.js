// @ts-check
// Draws the client in a corner of the ring, with what it knows about its latest request.

import { lettersOf, make, set } from "./dom.js";

/** The centre of the box, and the distance from it at which messages begin. */
export const CLIENT_SEAT = { at: /** @type {[number, number]} */ ([56, 21]), radius: 24 };

export function createClient() {
  const [x, y] = CLIENT_SEAT.at;
  const name = make("text", { y: -4 });
  const knows = /** @type {SVGElement} */ (make("text", { y: 13 }));
  const box = make("path", { d: "M-48 -19H48q7 0 7 7V12q0 7 -7 7H-48q-7 0 -7 -7V-12q0 -7 7 -7Z" });
  const group = make("g", { class: "over", transform: `translate(${x} ${y})` }, box, name, " ", knows);

  return {
    group,
    /**
     * Without a request, there is no client to draw.
     *
     * @param {import("../index.js").StoryClient | null | undefined} client @param {import("./labels.js").Label} label
     */
    update(client, label) {
      set(group, { class: client ? `client ${client.status}` : "over" });
      if (!client) return;

      name.textContent = client.id > 1 ? `${label("client")} ${client.id}` : label("client");
      knows.textContent = client.text;
      // A long text shrinks to the width of the box.
      knows.style.fontSize = `${Math.min(13, 150 / lettersOf(client.text))}px`;
    },
  };
}
