// @ts-check
// Hands a link to people.

import { make, part, tell } from "./dom.js";
import { toLink } from "./link.js";

const ONLY_HERE = "The link works only on this computer. To share it, publish the page: see docs/guides/learn.md. ";
const LOOPBACK = /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

/**
 * Returns the whole address that other people need, by the rule of `for_others` in `web/ui/src/browser/location.rs`.
 *
 * @param {string} link From `#` on.
 */
function forOthers(link) {
  const site = document.querySelector("meta[name=public-address]")?.getAttribute("content");
  const address = new URL(link, site ? `${site}build/` : location.href);
  address.search = "";
  return address;
}

/** Copies the text of a field, and returns whether that worked. @param {HTMLInputElement} field */
async function copy(field) {
  try {
    await navigator.clipboard.writeText(field.value);
    return true;
  } catch {
    // Over plain HTTP and in another site's frame, only the browser's command works. It needs a visible selection.
    part("notice").append(field);
    field.select();
    return document.execCommand("copy");
  }
}

/** @param {import("./link.js").Shared} shared @param {string} contents Words about them. */
export async function copyLink(shared, contents) {
  const address = forOthers(toLink(shared));
  const field = /** @type {HTMLInputElement} */ (
    make("input", { type: "text", readonly: "", value: address.href, "aria-label": "Link" })
  );
  const isCopied = await copy(field);

  const isLocal = address.protocol === "file:" || LOOPBACK.test(address.hostname);
  tell(`${isCopied ? "The link is copied" : "Copy this link"}. It contains ${contents}. ${isLocal ? ONLY_HERE : ""}`);
  part("notice").append(field);
  part("notice").scrollIntoView({ block: "nearest" });
  if (!isCopied) field.select();
}
