// Stores the page in the browser for offline use, and offers new versions. The user decides when to reload.
if ("serviceWorker" in navigator) {
  const tell = (registration) => {
    if (document.getElementById("update") || !registration.waiting) return;
    const notice = document.createElement("div");
    notice.id = "update";
    notice.setAttribute("role", "status");
    const button = (text, className, then) => {
      const made = document.createElement("button");
      Object.assign(made, { type: "button", className, textContent: text, onclick: then });
      return made;
    };
    const take = () => {
      navigator.serviceWorker.addEventListener("controllerchange", () => location.reload(), { once: true });
      registration.waiting?.postMessage("take over");
    };
    notice.append(
      "A new version of Raftarium is available.",
      button("Reload", "button primary", take),
      button("Later", "button", () => notice.remove()),
    );
    document.body.append(notice);
  };
  const keep = async () => {
    try {
      // A parent folder on the same host may have its own service worker.
      const known = await navigator.serviceWorker.getRegistration();
      const isOurs = known?.scope === new URL("./", location.href).href;
      const registration = isOurs ? known : await navigator.serviceWorker.register("worker.js", { updateViaCache: "none" });
      const watch = () =>
        registration.installing?.addEventListener("statechange", () => {
          // Without a controller, this is the first version and not an update.
          if (registration.waiting && navigator.serviceWorker.controller) tell(registration);
        });
      registration.addEventListener("updatefound", watch);
      watch();
      if (navigator.serviceWorker.controller) tell(registration);
      // The check fails without a connection.
      const look = () => registration.update().catch(() => {});
      look();
      setInterval(look, 3_600_000);
    } catch {
      // Without a service worker, the page still works online.
    }
  };
  addEventListener("TrunkApplicationStarted", () => setTimeout(keep, 1_000));
}
