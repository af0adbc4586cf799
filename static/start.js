// Until the program has started, the page is only a picture. This script shows the progress of the download. It also keeps
// clicks and keys, and repeats them when the program runs.
{
  const types = ["click", "contextmenu", "keydown", "input", "change"];
  const app = document.getElementById("app");
  const status = document.querySelector(".starting [role=status]");
  const progress = document.querySelector(".starting progress");
  const loading = status.textContent;
  const kept = [];

  // `Trunk.toml` has the script that sends this copy of the host's response.
  addEventListener("program-arrives", async ({ detail: response }) => {
    const reader = response.body.getReader();
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) progress.value += piece.value.length;
  });

  // The started page has the same elements in the same places.
  const pathTo = (element) => {
    if (!app.contains(element) || element === app) return [];
    return [...pathTo(element.parentElement), [...element.parentElement.children].indexOf(element)];
  };
  const elementAt = (path) => path.reduce((element, position) => element?.children[position], app) ?? app;

  const acknowledge = (control) => {
    control.setAttribute("data-awaited", "");
    // The program makes no write of its own for a visitor who has already acted.
    if (control.closest(".first")) document.documentElement.dataset.acted = "";
    status.textContent = `${loading} Your click will follow.`;
  };

  const forget = () => {
    kept.length = 0;
    delete document.documentElement.dataset.acted;
    for (const control of document.querySelectorAll("[data-awaited]")) control.removeAttribute("data-awaited");
    status.textContent = loading;
  };

  const keep = (event) => {
    const { type, target } = event;
    const leavesPage = target.closest?.("a:not([href^='#']), a[href^='#tour']");
    // The browser needs Tab, reload and similar keys, and the keys of a focused control.
    const { key = "", ctrlKey, metaKey, altKey } = event;
    const control = key === " " ? "button, input, select, textarea" : "input, select, textarea";
    const isForBrowser = type === "keydown" && (key.length > 1 || ctrlKey || metaKey || altKey || target.matches?.(control));
    // `tour-opening.js` answers the reader of the tour's first screens.
    if (leavesPage || isForBrowser || document.getElementById("tour-opening")) return;
    event.stopImmediatePropagation();
    event.preventDefault();

    const pressed = type === "click" && target.closest?.("a, button, [role=button]");
    if (pressed) acknowledge(pressed);
    kept.push({ id: (pressed || target).id, path: pathTo(pressed || target), event, value: target.value });
  };

  /** Whether the first election is still running. */
  const lacksLeader = () => app.querySelector("main.playing") && !app.querySelector("[data-server].leader");

  const repeat = async () => {
    // A repeated event can change the page, and with it the meaning of the other paths.
    // A later picture of the election can have a control in another place, but with the same ID.
    const found = kept.map((one) => ({ ...one, target: (one.id && document.getElementById(one.id)) || elementAt(one.path) }));
    for (const { target, event, value } of found) {
      // Buttons such as "Crash the leader" would be refused.
      while (target.closest(".first") && lacksLeader()) {
        target.setAttribute("data-awaited", "");
        await new Promise(requestAnimationFrame);
      }
      target.removeAttribute("data-awaited");

      if (["input", "change"].includes(event.type)) target.value = value;
      target.dispatchEvent(new event.constructor(event.type, event));
    }
  };

  types.forEach((type) => addEventListener(type, keep, true));
  // The kept events were meant for the previous screen.
  addEventListener("hashchange", forget);
  addEventListener("TrunkApplicationStarted", () => {
    // The program listens after it has drawn its first frame.
    requestAnimationFrame(() => setTimeout(() => {
      types.forEach((type) => removeEventListener(type, keep, true));
      removeEventListener("hashchange", forget);
      repeat();
    }));
  });
}
