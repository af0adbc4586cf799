// @ts-check
// Locks a folder until the process ends. Node has no locks for files, so the owner listens on a socket in the folder. The
// system closes it after a crash, too.

import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { readdir, realpath, rm, symlink } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";

import { inUse } from "./disk.js";

/** The longest path of a socket that all systems accept, in bytes. */
const PATH_MAX = 100;
const NAME = /^lock-[0-9a-f]{12}$/;

/** @param {string} address */
async function listen(address) {
  const server = createServer((socket) => socket.destroy()).unref();
  await once(server.listen({ path: address, exclusive: true }), "listening");
  server.on("error", () => {});
  return () => new Promise((resolve) => server.close(resolve));
}

/** Whether a process may listen on this socket. @param {string} address */
async function isAlive(address) {
  const socket = connect(address);
  const error = await once(socket, "connect").then(() => undefined, (/** @type {NodeJS.ErrnoException} */ thrown) => thrown);
  socket.destroy();
  return error?.code !== "ECONNREFUSED" && error?.code !== "ENOENT";
}

/**
 * Each process listens before it looks for others. So at most one of two simultaneous starts succeeds.
 *
 * @param {string} folder
 * @param {string} short A short path of the same folder.
 * @param {string} name
 */
async function lockWithSocket(folder, short, name) {
  const close = await listen(path.join(short, name));
  const release = () => close().then(() => rm(path.join(folder, name), { force: true }));
  for (const other of await readdir(folder)) {
    if (other === name || !NAME.test(other)) continue;
    if (await isAlive(path.join(short, other))) return release().then(() => undefined);
    await rm(path.join(folder, other), { force: true });
  }
  // Another process may have taken this socket for a dead one, just before it listened.
  return (await isAlive(path.join(short, name))) ? release : release().then(() => undefined);
}

/** Returns the function that ends the lock, or `undefined` if another process has it. @param {string} folder */
async function tryLock(folder) {
  if (process.platform === "win32") {
    const name = createHash("sha256").update((await realpath(folder)).toLowerCase()).digest("hex");
    return listen(`\\\\.\\pipe\\raftarium-${name}`).catch((error) => (error.code === "EADDRINUSE" ? undefined : Promise.reject(error)));
  }
  const name = `lock-${randomBytes(6).toString("hex")}`;
  if (Buffer.byteLength(path.join(folder, name)) <= PATH_MAX) return lockWithSocket(folder, folder, name);
  const link = path.join(tmpdir(), name);
  await symlink(folder, link);
  return lockWithSocket(folder, link, name).finally(() => rm(link));
}

/** Locks a folder, and returns the function that ends the lock. @param {string} folder An absolute path. */
export async function lockFolder(folder) {
  const release = await tryLock(folder).catch((error) => {
    console.warn(`Raftarium can't lock ${folder}, so never start two servers on it: ${error.message}`);
    return async () => {};
  });
  if (!release) throw inUse(folder);
  return release;
}
