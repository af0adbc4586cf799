// The names under which programs find the items of the library crates.

/** @typedef {any} Json A part of rustdoc's output. */

/** Names that every program has without an import. */
const PRELUDE = new Set(
  `Option Result Vec String Box Clone Copy PartialEq Eq PartialOrd Ord Default Iterator IntoIterator From Into TryFrom TryInto
   AsRef Send Sync Fn FnMut FnOnce Extend DoubleEndedIterator ExactSizeIterator Sized ToString`.split(/\s+/),
);
/** The standard library has these types in private modules. */
const STANDARD = new Set(["std", "core", "alloc"]);

/** The public names of the items of all crates. */
export class Names {
  /** From the place of the definition to the public name. @type {Map<string, string>} */
  #public = new Map();

  /** Reads the public names of a crate. @param {Json} crate */
  learn(crate) {
    const name = crate.index[crate.root].name;
    for (const [id, at] of publicItems(crate)) {
      const place = crate.index[id] && crate.paths[id]?.path.join("::");
      if (place && !this.#public.has(place)) this.#public.set(place, [name, ...at].join("::"));
    }
  }

  /** Returns the name under which a program finds an item. @param {string[]} place @param {string} here */
  of(place, here) {
    const [crate = "", module = ""] = place;
    const last = place.at(-1) ?? "";
    // `std::io` and the crate `raftarium` have a `Result` of their own.
    const isHidden = last === "Result" && (module !== "result" || here === "raftarium");
    if (STANDARD.has(crate)) return PRELUDE.has(last) && !isHidden ? last : `std::${module}::${last}`;
    if (last === "DeserializeOwned") return "serde::de::DeserializeOwned";
    if (!crate.startsWith("raftarium")) return `${crate.replace(/_core$/, "")}::${last}`;
    const known = this.#public.get(place.join("::")) ?? place.join("::");
    return known.startsWith(`${here}::`) ? known.slice(here.length + 2) : known;
  }
}

/**
 * Returns the id and the path of each public item, also of modules and of items from other crates.
 *
 * @param {Json} crate
 * @param {Json} module
 * @param {string[]} at
 * @returns {[number, string[]][]}
 */
export function publicItems(crate, module = crate.index[crate.root], at = []) {
  return module.inner.module.items.flatMap((/** @type {number} */ id) => {
    const item = crate.index[id];
    const { use } = item.inner;
    const found = use ? crate.index[use.id] : item;
    if (!found) return use && !use.is_glob ? [[use.id, [...at, use.name]]] : [];
    const name = use ? use.name : item.name;
    if (use?.is_glob) return publicItems(crate, found, at);
    const inside = found.inner.module ? publicItems(crate, found, [...at, name]) : [];
    return [[found.id, [...at, name]], ...inside];
  });
}
