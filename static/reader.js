// @ts-check
// The worker that reads logs or a recording for the page. It loads the module for its task, and ends with one result.
// `web/ui/src/browser/reader.rs` has the other side.

/** @typedef {{ module: "explain" | "check", files: File[], test?: number }} Task */

/** The number of reports of the progress. More would keep the page busy. */
const STEPS = 100;

/** The types of the DOM lack the scope of a worker. */
const scope = /** @type {{ postMessage(message: unknown): void, FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer } }} */ (
  /** @type {unknown} */ (globalThis)
);

/**
 * Returns the files in the form of `WorkerFile` in `web/readers`. Together, they report the part that is done, from 0 to 1.
 *
 * @param {File[]} files
 */
function inputs(files) {
  const reader = new scope.FileReaderSync();
  const total = files.reduce((sum, file) => sum + file.size, 0);
  let [end, reported] = [0, 0];

  return files.map((file) => {
    const start = end;
    end += file.size;
    return {
      path: file.webkitRelativePath || file.name,
      length: file.size,
      slice: (/** @type {number} */ from, /** @type {number} */ to) => new Uint8Array(reader.readAsArrayBuffer(file.slice(from, to))),
      report(/** @type {number} */ done) {
        const step = Math.floor((STEPS * (start + done)) / total);
        if (step > reported) scope.postMessage((reported = step) / STEPS);
      },
    };
  });
}

/** Returns the bytes of the result, or a sentence about a failure. @param {Task} task */
async function run({ module, files, test }) {
  let reader;
  try {
    reader = await import(`./raftarium-${module}-js.js`);
    await reader.default();
  } catch {
    return "The reader for these files could not be loaded. Check your connection, and reload the page.";
  }

  try {
    return module === "explain" ? reader.readLogs(inputs(files)) : reader.readRecording(inputs(files)[0], test);
  } catch (error) {
    return `The files could not be read, possibly because the memory is full (${error}). The program raftarium reads larger files.`;
  }
}

addEventListener("message", async ({ data }) => scope.postMessage(await run(data)));
