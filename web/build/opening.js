// @ts-check
// Opens a file that people drop, paste or choose. It replaces their program only through `Work.replace`.

import { isWorkFile, showWork } from "../store/index.js";
import { part, tell } from "./dom.js";
import { readProgram } from "./program_file.js";

/**
 * Passes on the files of each drop and each paste on the page. No drop leaves the page.
 *
 * @param {(files: File[]) => unknown} take
 */
export function watchFiles(take) {
  /**
   * @param {Event} event
   * @param {DataTransfer | null} data
   */
  function intercept(event, data) {
    if (!data?.files.length) return;

    // The editor would insert the file at the cursor.
    event.stopPropagation();
    event.preventDefault();
    take([...data.files]);
  }

  addEventListener("drop", (event) => intercept(event, event.dataTransfer), { capture: true });
  addEventListener(
    "paste",
    (event) => {
      // Office programs add a picture to a copied text. File managers add the name to a copied file.
      const { clipboardData: data } = event;
      const isCopiedText = data?.getData("text/plain") && data.files[0]?.type.startsWith("image/");
      if (!isCopiedText) intercept(event, data);
    },
    { capture: true },
  );

  // The browser would open a dropped file or link. The editor has taken a dropped text before this.
  addEventListener("drop", (event) => event.preventDefault());
  addEventListener("dragover", (event) => event.preventDefault());
}

/**
 * @param {import("./work.js").Work} work
 * @param {File[]} files
 */
export async function openFiles(work, files) {
  // A dialog would cover the answer.
  for (const dialog of document.querySelectorAll("dialog")) dialog.close();

  const file = files.length === 1 ? files[0] : files.find(({ name }) => name === "raft.js");
  if (!file) return tell(`These are ${files.length} files, and none is raft.js. Choose one file.`);
  if (await isWorkFile(file)) return showWork(file);

  const name = `“${file.name}”`;
  try {
    const code = await readProgram(file);
    if (code === work.editor.code) return tell(`The program of ${name} is already in the editor.`);
    work.replace(code, () => tell(`This is the program of ${name}. The text that it has replaced is in “Versions”.`));
  } catch (error) {
    tell(`${name} was not opened. ${error instanceof Error ? error.message : ""}`);
  } finally {
    part("notice").scrollIntoView({ block: "nearest" });
  }
}

/** Some browsers forget a file picker that nothing refers to. */
const picker = Object.assign(document.createElement("input"), { type: "file" });

/**
 * Shows the browser's file picker.
 *
 * @param {import("./work.js").Work} work
 */
export function chooseFile(work) {
  // Choosing the same file again must be a change, too.
  picker.value = "";
  picker.onchange = () => picker.files?.length && openFiles(work, [...picker.files]);
  picker.click();
}
