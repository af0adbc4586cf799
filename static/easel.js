// Draws the sketches of `web/ui/src/cluster/sketch.rs`. On a slow device, a worker keeps them moving while the page is busy.
{
  /** @typedef {{ numbers: Float64Array, words: string }} Sketch */

  /** Returns a function that draws a sketch as it looks some milliseconds later. The worker runs this, too. */
  const painter = (/** @type {HTMLCanvasElement | OffscreenCanvas} */ canvas) => {
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
    const paths = new Map();
    return (/** @type {Sketch} */ sketch, later = 0) => {
      const words = sketch.words.split("\n");
      let at = 0;
      const next = () => sketch.numbers[at++] ?? 0;
      const word = () => words[next()] ?? "";
      const sharp = next(), width = next(), height = next();
      if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
      if (paths.size > 999) paths.clear();
      context.reset();
      context.lineCap = "round";
      while (at < sketch.numbers.length) {
        const done = Math.min(1, later * next());
        const x = next() + done * next(), y = next() + done * next(), scale = sharp * next();
        context.setTransform(scale, 0, 0, scale, sharp * x, sharp * y);
        context.rotate(next());
        context.globalAlpha = next();
        context.fillStyle = word();
        context.strokeStyle = word();
        context.lineWidth = next();
        const kind = word(), text = word(), length = next(), angle = next();
        if (kind === "text") {
          Object.assign(context, { font: "700 10px system-ui, sans-serif", textAlign: "center", textBaseline: "middle" });
          context.fillText(text, 0, length);
        } else if (kind === "arc") {
          context.beginPath();
          context.arc(0, 0, length, 0, angle * (1 - done));
          context.stroke();
        } else {
          if (!paths.has(text)) paths.set(text, new Path2D(text));
          context.fill(paths.get(text));
          context.stroke(paths.get(text));
        }
      }
    };
  };

  /** The worker. It draws one frame behind the page, and goes on alone for at most 100 ms, like the run. */
  const work = (/** @type {typeof painter} */ make) => {
    /** @type {ReturnType<typeof painter>} */
    let draw;
    /** @type {(Sketch & { time: number, turn: number })[]} */
    let newest = [];
    // The quickest message tells the difference between the two clocks.
    let asked = 0, turn = 0, offset = Infinity;
    const frame = (/** @type {number} */ time) => {
      time -= offset;
      const sketch = newest.find((each) => time - each.time > 4) ?? newest[0];
      if (!sketch) return;
      const later = Math.min(100, Math.max(0, time - sketch.time - 17));
      draw(sketch, later);
      if (turn !== sketch.turn) postMessage((turn = sketch.turn));
      asked = later < 100 || sketch !== newest[0] ? requestAnimationFrame(frame) : 0;
    };
    addEventListener("message", ({ data }) => {
      draw ??= make(data);
      if (!data.numbers) return;
      offset = Math.min(offset, performance.now() - data.sent);
      newest = [data, ...newest.slice(0, 2)];
      asked ||= requestAnimationFrame(frame);
    });
  };

  /** The page draws on `own` until the worker has drawn on `lent`, so a worker that fails does no harm. */
  const raftariumEasel = (/** @type {HTMLCanvasElement} */ own, /** @type {HTMLCanvasElement} */ lent) => {
    const draw = painter(own);
    /** @type {Worker | undefined} */
    let worker;
    let before = NaN, turn = 1;
    return {
      /** `time` is that of the frame, or NaN if nothing moves. */
      show(/** @type {Float64Array} */ numbers, /** @type {string} */ words, /** @type {number} */ time) {
        if (!worker && time - before > 25) {
          try {
            const canvas = lent.transferControlToOffscreen();
            worker = new Worker(`data:text/javascript,${encodeURIComponent(`(${work})(${painter})`)}`);
            worker.addEventListener("message", ({ data }) => (own.hidden ||= data === turn));
            worker.postMessage(canvas, [canvas]);
          } catch {
            // The host's policy forbids workers.
          }
        }
        before = time;
        if (worker && time) {
          lent.hidden = false;
          worker.postMessage({ numbers: numbers.slice(), words, time, sent: performance.now(), turn }, []);
        } else if (!lent.hidden) {
          worker?.postMessage({ numbers: numbers.slice(0, 3), words, time: 0, sent: performance.now(), turn: turn++ }, []);
          [own.hidden, lent.hidden] = [false, true];
        }
        if (!own.hidden) draw({ numbers, words });
      },
      close: () => worker?.terminate(),
    };
  };
  Object.assign(globalThis, { raftariumEasel });
}
