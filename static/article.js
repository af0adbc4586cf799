// @ts-check
// Makes the article's figures live, and marks the reader's place in the table of contents.

/** The address of the npm package's element in the site. */
const ELEMENT = "./element/element.js";

/** @typedef {HTMLElement & { simulation?: { toURL(): string } }} Cluster */

const showFailure = () => document.getElementById("failure")?.removeAttribute("hidden");

// The simulator is many times as large as the text and the still pictures, so they come first.
addEventListener("load", () => import(ELEMENT).catch(showFailure));

for (const figure of document.querySelectorAll("figure")) {
  const cluster = /** @type {Cluster} */ (figure.querySelector("raft-cluster"));
  cluster.addEventListener("error", showFailure);

  // Each way to use a link begins with one of these events. The lab then opens the run and the moment that the figure shows.
  const link = /** @type {HTMLAnchorElement} */ (figure.querySelector("figcaption > a"));
  for (const type of ["pointerdown", "focus", "click"]) {
    link.addEventListener(type, () => {
      if (cluster.simulation) link.href = `../${cluster.simulation.toURL()}`;
    });
  }
}

// The current chapter is the chapter that crosses a line in the upper part of the window.
const chapters = [...document.querySelectorAll("main > section")];
const contents = document.querySelectorAll(".contents a");
const observer = new IntersectionObserver(
  (entries) => {
    for (const { target, isIntersecting } of entries) {
      contents[chapters.indexOf(target)]?.setAttribute("aria-current", isIntersecting ? "location" : "false");
    }
  },
  { rootMargin: "-30% 0px -70%" },
);
for (const chapter of chapters) observer.observe(chapter);
