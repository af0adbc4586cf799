// Lets the reader begin the tour while the program downloads. `web/ui/src/opening.rs` generates the first screens.
//
// The address names the displayed screen, so the program continues there. A control that needs the program waits for it,
// and is then pressed once. The screens stand outside of `#app`, because the program clears that element before it has
// fetched the tour's files. They stand after it, so that the program finds its own elements by their IDs.
{
  const app = /** @type {HTMLElement} */ (document.getElementById("app"));
  const download = /** @type {HTMLElement} */ (document.querySelector("#app > .starting"));
  const templates = [...document.querySelectorAll("template")].filter((one) => one.matches(".tour-opening"));
  const opening = Object.assign(document.createElement("div"), { id: "tour-opening" });
  /** @type {import("./opening-rings.js").ClosestRing} */
  const closestRing = Reflect.get(globalThis, "closestRing");

  /** A program that has started has cleared `#app`, and would never remove the download from it again. */
  let hasStarted = false;

  const NEXT = ".step-bar .primary";
  const BACK = ".step-bar button:first-child";
  /** @type {Record<string, string>} */
  const KEYS = { ArrowRight: NEXT, PageDown: NEXT, ArrowLeft: BACK, PageUp: BACK };

  /**
   * Finds a language as the program does: by its tag, and then by the browser languages that it serves.
   *
   * @param {string} given
   */
  const templateFor = (given) => {
    const tag = given.toLowerCase();
    const wanted = new Set([tag, tag.split("-")[0]]);
    const exact = templates.find(({ lang }) => lang.toLowerCase() === tag);
    const related = templates.find(({ dataset }) => dataset.browsers?.split(" ").some((known) => wanted.has(known)));
    return exact ?? related;
  };

  const preferred = navigator.languages.map(templateFor).find(Boolean);
  const translation = preferred === templates[0] ? undefined : preferred;

  /** Replaces a link in the welcome of a first visit. @param {string} selector @param {Partial<HTMLAnchorElement>} link */
  const replaceLink = (selector, link) => {
    const translated = Object.assign(document.createElement("a"), link, { translate: false });
    app.querySelector(`.first-visit ${selector}`)?.replaceWith(translated);
  };

  /** Offers the translations in the welcome. The program draws the same links from the root's attributes. */
  const offerInWelcome = () => {
    if (!translation) return;
    const { lang, title } = translation;
    Object.assign(document.documentElement.dataset, { tourLanguage: lang, tourTitle: title });
    replaceLink(".to-tour", { className: "to-tour", href: `#tour&lang=${lang}`, lang, textContent: title });

    // The article has only this translation.
    if (lang !== "zh-Hans") return;
    replaceLink('[href="read/"]', { href: "read/zh-Hans.html", lang, innerHTML: '阅读<span class="more">文章</span>' });
  };

  /** Lets the button of the translation stand out, as the program will. */
  const offerInTour = () => {
    const button = opening.querySelector(`button[lang="${translation?.lang}"]`);
    if (button) Object.assign(button, { className: "offered", textContent: translation?.dataset.offer });
  };

  /** The last screen has the address of the beginning. After a reload, the program returns to that screen. */
  const reloadedScreen = () => {
    try {
      return history.state === null ? null : sessionStorage.getItem("raftarium-tour-screen");
    } catch {
      return null;
    }
  };

  /** Returns the language in the address, and the generated screen for that address if there is such a screen. */
  const addressed = () => {
    const link = new URLSearchParams(location.hash.slice(1));
    const [language, name] = [link.get("lang"), link.get("screen") ?? reloadedScreen()];
    const template = language ? templateFor(language) : templates[0];
    const screens = /^#tour(&|$)/.test(location.hash) ? [...(template?.content.children ?? [])] : [];
    return { language, screen: screens.find((screen) => !name || screen.getAttribute("data-screen") === name) };
  };

  /** A screen comes with rings of several sizes, which all fill the same box. */
  const keepClosestRing = () => {
    const rings = [...opening.querySelectorAll("svg")].filter((svg) => svg.matches(".ring"));
    const closest = closestRing(rings, /** @type {Element} */ (opening.querySelector(".stage")));
    for (const ring of rings) if (ring !== closest) ring.remove();
  };

  const close = () => {
    opening.replaceChildren();
    opening.remove();
  };

  const followAddress = () => {
    const { language, screen } = addressed();
    if (!screen) {
      if (!hasStarted && opening.contains(download)) app.append(download);
      close();
      return;
    }

    const hasFocus = opening.contains(document.activeElement);
    opening.replaceChildren(screen.cloneNode(true));
    opening.querySelector(".scrubber")?.replaceWith(download);
    if (!language) offerInTour();
    app.after(opening);
    keepClosestRing();
    if (hasFocus) /** @type {HTMLElement} */ (opening.querySelector(NEXT)).focus();
  };

  /**
   * Shows another screen or language, without a new entry in the browser's history.
   *
   * @param {Element} screen
   * @param {string | null} language
   */
  const show = (screen, language) => {
    const name = screen.previousElementSibling ? `&screen=${screen.getAttribute("data-screen")}` : "";
    location.replace(`#tour${name}${language ? `&lang=${language}` : ""}`);
  };

  /** Does what a control does, or else marks it as the control that waits for the program. @param {Element} control */
  const press = (control) => {
    const { language, screen } = addressed();
    if (!screen || control.matches("[aria-disabled=true]")) return;

    if (control.matches(NEXT) && screen.nextElementSibling) {
      show(screen.nextElementSibling, language);
    } else if (control.matches(BACK) && screen.previousElementSibling) {
      show(screen.previousElementSibling, language);
    } else if (control.matches("[lang]")) {
      show(screen, control.getAttribute("lang"));
    } else {
      // Only the last press counts, so that impatient clicks skip no screens.
      opening.querySelector("[data-awaited]")?.removeAttribute("data-awaited");
      control.setAttribute("data-awaited", "");
    }
  };

  opening.addEventListener("click", (event) => {
    // The popover of a term has no definition yet.
    event.preventDefault();
    const target = /** @type {Element} */ (event.target);
    const control = target.closest(".server.invited") ? opening.querySelector(NEXT) : target.closest("button");
    if (control) press(control);
  });

  /** @param {KeyboardEvent} event */
  const hearKey = (event) => {
    const isOnServer = ["Enter", " "].includes(event.key) && opening.querySelector(".server.invited:focus");
    const selector = isOnServer ? NEXT : KEYS[event.key];
    if (!opening.isConnected || !selector || event.ctrlKey || event.metaKey || event.altKey) return;

    // A program that has just started must not hear the key as well.
    event.stopImmediatePropagation();
    event.preventDefault();
    const control = opening.querySelector(selector);
    if (control) press(control);
  };

  /** Returns the program's button with the same name as a generated button. @param {Element | null} generated */
  const counterpart = (generated) => {
    const nameOf = (/** @type {Element} */ button) => button.getAttribute("aria-label") ?? button.textContent;
    const buttons = [...app.querySelectorAll("button")];
    return generated && buttons.find((button) => nameOf(button) === nameOf(generated));
  };

  const handOver = () => {
    observer.disconnect();
    removeEventListener("hashchange", followAddress);
    removeEventListener("keydown", hearKey, true);

    const focused = counterpart(opening.querySelector(":focus"));
    const awaited = counterpart(opening.querySelector("[data-awaited]"));
    close();
    focused?.focus();
    awaited?.click();
  };

  // The program takes over when it shows the tour, or the reason why it can't. It first needs a frame to measure its picture.
  const observer = new MutationObserver(() => {
    if (!app.querySelector(".tour, .failure, [role=alert]:not(:empty)")) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(handOver));
  });

  offerInWelcome();
  followAddress();
  addEventListener("hashchange", followAddress);
  addEventListener("keydown", hearKey, true);
  observer.observe(app, { childList: true, subtree: true });
  addEventListener("TrunkApplicationStarted", () => {
    hasStarted = true;
    const handOverElsewhere = () => opening.isConnected || handOver();
    addEventListener("hashchange", handOverElsewhere);
    handOverElsewhere();
  });
}
