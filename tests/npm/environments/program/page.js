import "raftarium/element";
import { RaftNode } from "raftarium/node";

import { countLeaders } from "./count.js";

const worker = new Worker(new URL("./worker.js", import.meta.url), { type: "module" });
const answer = new Promise((resolve) => {
  worker.onmessage = ({ data }) => resolve(data);
});
const lesson = new Promise((resolve) => document.querySelector("raft-cluster").addEventListener("ready", resolve));
const storage = { load: async () => [], save: async () => {} };
const node = RaftNode.start({ id: 1, voters: [1], firstStart: true, storage, send() {}, apply() {}, snapshot: () => new Uint8Array(), restore() {} });

Promise.all([countLeaders(), answer, lesson, node]).then(([page, worker]) => {
  document.querySelector("output").textContent = `page ${page}, worker ${worker}, lesson and node ready`;
});
