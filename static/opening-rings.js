// Generated pictures come with rings of several sizes, because the layout of a ring depends on its size. The openings of
// the tour and of the election both show the ring that needs the least scaling.
//
// Their scripts are inline, and must run while the page is still loading. They can't be modules, so the function is global.

/** @typedef {(rings: SVGSVGElement[], stage: Element) => SVGSVGElement | undefined} ClosestRing */

{
  /** Scaling corrects the size of a ring, but not its shape, so the shape counts more in the choice of a ring. */
  const SHAPE_WEIGHT = 4;

  /** Returns the ring that fits best into the box of the stage. @type {ClosestRing} */
  const closestRing = (rings, stage) => {
    const box = stage.getBoundingClientRect();
    const misfit = (/** @type {SVGSVGElement} */ ring) => {
      const drawn = ring.viewBox.baseVal;
      const otherShape = Math.abs(drawn.height / drawn.width - box.height / box.width);
      return SHAPE_WEIGHT * otherShape + Math.abs(Math.log(drawn.width / box.width));
    };
    return rings.toSorted((one, other) => misfit(one) - misfit(other))[0];
  };

  Object.assign(globalThis, { closestRing });
}
