// Shows a first visit's election while the program downloads. `web/ui/src/opening/election.rs` generates the pictures.
//
// The root's attributes name the displayed moment, and the time for which its sentence has been read. The program continues
// there. The pictures are no live region, so a screen reader hears only the program's announcement of the latest sentence.
{
  /** As in the program, a longer frame counts only this long. A hidden tab therefore misses nothing. */
  const LONGEST_FRAME_MS = 100;
  /** The words of a ring become too small to read if it shrinks to less than this part of its width. */
  const SMALLEST_SCALE = 0.85;

  const root = document.documentElement;
  const { content } = /** @type {HTMLTemplateElement} */ (document.getElementById("election-opening"));
  const stillness = matchMedia("(prefers-reduced-motion: reduce)");
  /** @type {import("./opening-rings.js").ClosestRing} */
  const closestRing = Reflect.get(globalThis, "closestRing");

  /** @param {Node} node */
  const kindOf = (node) => `${node.nodeName} ${node instanceof Element ? node.id : ""}`;

  /**
   * Makes a node equal to a generated one. Its elements stay where possible, so that they keep the focus, a press that has
   * begun, and the place of a screen reader.
   *
   * @param {ChildNode} shown
   * @param {Node} wanted
   */
  const update = (shown, wanted) => {
    if (shown.isEqualNode(wanted)) return;
    if (!(shown instanceof Element && wanted instanceof Element) || kindOf(shown) !== kindOf(wanted)) {
      shown.replaceWith(wanted.cloneNode(true));
      return;
    }

    // `start.js` has marked the controls that wait for the program.
    for (const name of shown.getAttributeNames()) {
      if (!wanted.hasAttribute(name) && name !== "data-awaited") shown.removeAttribute(name);
    }
    for (const { name, value } of wanted.attributes) shown.setAttribute(name, value);

    const rest = [...shown.childNodes];
    for (const child of wanted.childNodes) {
      const place = rest.findIndex((old) => kindOf(old) === kindOf(child));
      const passed = rest.splice(0, place + 1);
      const match = passed.pop();
      for (const old of passed) old.remove();

      if (match) update(match, child);
      else if (rest[0]) rest[0].before(child.cloneNode(true));
      else shown.append(child.cloneNode(true));
    }
    for (const old of rest) old.remove();
  };

  /** Returns the parts of all pictures, in the size that suits the window. @param {Element} stage */
  const partsFor = (stage) => {
    const rings = [...content.querySelectorAll("svg")].filter((svg) => svg.matches(".ring"));
    const legible = rings.filter((ring) => stage.clientWidth >= SMALLEST_SCALE * ring.viewBox.baseVal.width);
    // The first ring is the smallest.
    const closest = (closestRing(legible, stage) ?? rings[0])?.parentElement?.dataset.window;
    return [...content.querySelectorAll("div")].filter(({ dataset }) => dataset.window === closest);
  };

  /** Shows the pictures in turn, until the last one is read or the program has replaced them. @param {HTMLElement} main */
  const play = async (main) => {
    const parts = partsFor(/** @type {Element} */ (main.querySelector(".stage")));
    const show = (/** @type {HTMLElement} */ { dataset: { now } }) => {
      for (const { dataset, firstChild } of parts.filter((part) => part.dataset.from === now)) {
        const shown = main.querySelector(`.${dataset.part}`);
        if (shown && firstChild) update(shown, firstChild);
      }
      main.dataset.now = now;
      root.dataset.pictureNow = now;
    };

    let picture = /** @type {HTMLElement} */ (content.querySelector("[data-now]"));
    let shownMs = 0;
    show(picture);

    let before = await new Promise(requestAnimationFrame);
    while (main.isConnected && !stillness.matches) {
      if (shownMs >= Number(picture.dataset.lastsMs)) {
        if (!(picture.nextElementSibling instanceof HTMLElement)) return;
        shownMs -= Number(picture.dataset.lastsMs);
        picture = picture.nextElementSibling;
        show(picture);
      }
      root.dataset.pictureReadMs = (Number(picture.dataset.readMs) + shownMs).toFixed(0);

      // The election waits while the tour covers it.
      const now = await new Promise(requestAnimationFrame);
      if (location.hash.length <= 1) shownMs += Math.min(now - before, LONGEST_FRAME_MS);
      before = now;
    }
  };

  // A visitor who waits gets another run. A browser that can't start the program shows a message instead.
  const main = document.querySelector("#app > main");
  if (main instanceof HTMLElement && !("waits" in root.dataset)) void play(main);
}
