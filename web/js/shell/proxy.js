// @ts-check
// Finds the object behind a proxy. Frameworks such as Vue wrap the objects in their state, and a method then gets the proxy as
// `this`, which has no private fields and is in no WeakMap.

const ORIGINAL = Symbol("original");

/** Lets `originalOf` find `object`. @param {object} object */
export function markOriginal(object) {
  Object.defineProperty(object, ORIGINAL, { get: () => object });
}

/**
 * Returns the marked object that `value` is or wraps. All other values stay as they are.
 *
 * @param {unknown} value
 */
export function originalOf(value) {
  // A proxy could wrap the value of the property again, but it hands out the descriptor unchanged.
  return Object.getOwnPropertyDescriptor(value ?? {}, ORIGINAL)?.get?.() ?? value;
}

/**
 * Defines the methods and getters of `from` on `to`, each replaced by the result of `around`.
 *
 * @param {object} from
 * @param {object} to
 * @param {(name: string | symbol, member: Function) => Function} around
 */
export function wrapMembers(from, to, around) {
  for (const name of Reflect.ownKeys(from)) {
    // Names with underscores are internal to the generated code.
    if (/^(constructor|prototype|length|name|__.*)$/.test(String(name))) continue;

    /** @type {{ value?: unknown, get?: unknown }} */
    const property = { ...Object.getOwnPropertyDescriptor(from, name) };
    for (const kind of /** @type {const} */ (["value", "get"])) {
      const member = property[kind];
      if (typeof member === "function") property[kind] = around(name, member);
    }
    Object.defineProperty(to, name, /** @type {PropertyDescriptor} */ (property));
  }
}

/** Makes all methods and getters of a class work on the original of their `this`. @param {{ prototype: object }} type */
export function acceptProxies({ prototype }) {
  wrapMembers(prototype, prototype, (_, member) =>
    /** @this {unknown} @param {unknown[]} values */
    function (...values) {
      return member.apply(originalOf(this), values);
    });
}

/**
 * Returns the bytes in a Uint8Array or an ArrayBuffer, and `undefined` for other values.
 *
 * @param {unknown} given
 * @returns {Uint8Array | undefined}
 */
export function bytesOf(given) {
  // The proxy of an array has its items, but the getter `length` and all methods throw.
  if (given instanceof Uint8Array) return ArrayBuffer.isView(given) ? given : Uint8Array.from(Object.values(given));
  // Nobody can read the proxy of a buffer. A DataView refuses it, whereas a Uint8Array would be empty.
  return given instanceof ArrayBuffer ? new Uint8Array(new DataView(given).buffer) : undefined;
}
