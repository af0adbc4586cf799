// Until the program has started, the page is only a picture. This script keeps clicks and keys, and repeats them when the
// program runs.
{
  const types = ["click", "contextmenu", "keydown", "input", "change"];
  const app = document.getElementById("app");
  const kept = [];
  const tourOpening = () => document.getElementById("tour-opening");

  // The started page has the same elements in the same places.
  const pathTo = (element) => {
    const root = tourOpening() ?? app;
    if (!root.contains(element) || element === root) return [];
    return [...pathTo(element.parentElement), [...element.parentElement.children].indexOf(element)];
  };
  const elementAt = (path) => path.reduce((element, position) => element?.children[position], app) ?? app;

  const keep = (event) => {
    const { type, target } = event;
    const leavesPage = target.closest?.("a:not([href^='#']), a[href='#tour']");
    // The browser needs Tab, reload and similar keys, and the keys of a focused control.
    const { key = "", ctrlKey, metaKey, altKey } = event;
    const control = key === " " ? "button, input, select, textarea" : "input, select, textarea";
    const isForBrowser = type === "keydown" && (key.length > 1 || ctrlKey || metaKey || altKey || target.matches?.(control));
    if (leavesPage || isForBrowser) return;
    event.stopImmediatePropagation();
    event.preventDefault();
    // Impatient clicks must not skip screens of the tour.
    if (tourOpening()) kept.length = 0;
    kept.push({ path: pathTo(target), event, value: target.value });
  };

  types.forEach((type) => addEventListener(type, keep, true));
  // The kept events were meant for the previous screen.
  addEventListener("hashchange", () => (kept.length = 0));
  addEventListener("TrunkApplicationStarted", function repeat() {
    if (tourOpening()) {
      requestAnimationFrame(repeat);
      return;
    }
    // The program listens after it has drawn its first frame.
    requestAnimationFrame(() => setTimeout(() => {
      types.forEach((type) => removeEventListener(type, keep, true));
      for (const { path, event, value } of kept) {
        const target = elementAt(path);
        if (["input", "change"].includes(event.type)) target.value = value;
        target.dispatchEvent(new event.constructor(event.type, event));
      }
    }));
  });
}
