// @ts-check
// Both ends of a connection prove that they know the secret, without sending it. Each signs a random number of the other.

/** @typedef {{ say(text: string): void, hear(): Promise<unknown> }} Talk */

const HELLO = "raftarium 1";
const HMAC = { name: "HMAC", hash: "SHA-256" };

const hex = (/** @type {Uint8Array} */ bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
const encode = (/** @type {string} */ text) => new TextEncoder().encode(text);
const random = () => hex(crypto.getRandomValues(new Uint8Array(16)));

/** Returns the parts of the next text, or none if it does not fit. @param {Talk} talk @param {RegExp} form */
async function next(talk, form) {
  const text = await talk.hear();
  return (typeof text === "string" && form.exec(text)?.slice(1)) || [];
}

/** Returns the two sides of the handshake. Each resolves to whether the other side knows the secret. @param {string} secret */
export function handshake(secret) {
  const key = crypto.subtle.importKey("raw", encode(secret), HMAC, false, ["sign", "verify"]);
  const sign = async (/** @type {string} */ text) => hex(new Uint8Array(await crypto.subtle.sign(HMAC, await key, encode(text))));
  const verify = async (/** @type {string} */ text, proof = "") => {
    const bytes = Uint8Array.from(proof.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
    return crypto.subtle.verify(HMAC, await key, bytes, encode(text));
  };
  return {
    /** @param {Talk} talk */
    async answer(talk) {
      const own = random();
      talk.say(`${HELLO} ${own}`);
      const [other, proof] = await next(talk, /^([0-9a-f]{32}) ([0-9a-f]{64})$/);
      if (!other || !(await verify(`caller ${own} ${other}`, proof))) return false;
      talk.say(await sign(`callee ${own} ${other}`));
      return true;
    },
    /** @param {Talk} talk */
    async call(talk) {
      const [own, [other]] = [random(), await next(talk, new RegExp(`^${HELLO} ([0-9a-f]{32})$`))];
      if (!other) return false;
      talk.say(`${own} ${await sign(`caller ${other} ${own}`)}`);
      const [proof] = await next(talk, /^([0-9a-f]{64})$/);
      return verify(`callee ${other} ${own}`, proof);
    },
  };
}
