// Stores the page in the browser for offline use, and offers new versions. The user decides when to reload.
// `web/finish` inserts the version, the folder of the whole page, and the event that tells that this place has started.
if ("serviceWorker" in navigator) {
  const VERSION = "VERSION";
  const ROOT = new URL("ROOT", location.href).href;
  const STARTED = "STARTED";

  const tell = () => {
    if (document.getElementById("update")) return;
    const notice = document.createElement("div");
    notice.id = "update";
    notice.setAttribute("role", "status");
    const button = (text, className, then) => {
      const made = document.createElement("button");
      Object.assign(made, { type: "button", className, textContent: text, onclick: then });
      return made;
    };
    notice.append(
      "A new version of Raftarium is available.",
      button("Reload", "button primary", () => location.reload()),
      button("Later", "button", () => notice.remove()),
    );
    document.body.append(notice);
  };
  navigator.serviceWorker.addEventListener("message", ({ data }) => data?.scope === ROOT && data.version !== VERSION && tell());

  const keep = async () => {
    try {
      // A parent folder on the same host may have its own service worker.
      const known = await navigator.serviceWorker.getRegistration();
      const registration = known?.scope === ROOT ? known : await navigator.serviceWorker.register(`${ROOT}worker.js`, { updateViaCache: "none" });
      navigator.serviceWorker.controller?.postMessage("started");
      // The check fails without a connection.
      const look = () => registration.update().catch(() => {});
      look();
      setInterval(look, 3_600_000);
    } catch {
      // Without a service worker, the page still works online.
    }
  };
  addEventListener(STARTED, () => setTimeout(keep, 1_000));
}
