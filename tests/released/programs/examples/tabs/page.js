// Shows the state of the cluster, and sends the form to the server of this tab.

/** A server that has not reported for this time is shown as closed, in milliseconds. */
const SILENCE_MAX = 1_500;

const find = (name) => document.getElementById(name);
const worker = new Worker(new URL("./server.js", import.meta.url), { type: "module" });
// The last report of each server, and its time.
const reports = new Map();
let own;

worker.addEventListener("message", ({ data }) => {
  switch (data.type) {
    case "status":
      reports.set(data.status.id, { ...data.status, at: performance.now() });
      if (data.pairs) {
        own = data.status.id;
        showPairs(data.pairs);
      }
      show();
      break;
    case "written":
      find("result").textContent = data.story;
      break;
    case "full":
      find("sentence").textContent = "All places are taken. Close one of the other tabs, and this one takes over its server.";
      break;
    case "failed":
      own = undefined;
      find("sentence").textContent = `The server of this tab has stopped: ${data.story}`;
      find("write").disabled = true;
      break;
  }
});
worker.addEventListener("error", (event) => {
  find("sentence").textContent = `The server of this tab could not start: ${event.message}`;
});

find("form").addEventListener("submit", (event) => {
  event.preventDefault();
  find("result").textContent = "Waiting for a majority of the servers …";
  worker.postMessage(Object.fromEntries(new FormData(event.target)));
});

setInterval(show, 250);

function show() {
  if (own === undefined) return;
  document.title = `Server ${own} · Each tab is a server`;
  const running = (id) => performance.now() - (reports.get(id)?.at ?? -Infinity) < SILENCE_MAX;
  const servers = [1, 2, 3].map((id) => (running(id) ? reports.get(id) : { id, role: "closed" }));
  for (const server of servers) {
    const item = find(`server-${server.id}`);
    item.className = `${server.role} term-${(server.term ?? 0) % 5}${server.id === own ? " own" : ""}`;
    item.querySelector(".role").textContent = server.role;
    item.querySelector(".more").textContent = server.role === "closed" ? "" : `term ${server.term}\nentry ${server.applied}`;
  }
  find("sentence").textContent = sentence(servers.filter(({ role }) => role !== "closed").length, reports.get(own).leader);
  find("write").disabled = false;
}

function sentence(running, leader) {
  if (running < 2) return `This tab is server ${own}. One server is not a majority, so open this page in another tab.`;
  if (leader === null) return `This tab is server ${own}. The servers are electing a leader.`;
  if (leader === own) return `This tab is server ${own}, and leads. Close it, and the others elect a new leader.`;
  return `This tab is server ${own}, and follows server ${leader}.`;
}

function showPairs(pairs) {
  const rows = pairs.sort(([one], [other]) => (one < other ? -1 : 1)).map((pair) => {
    const row = document.createElement("tr");
    for (const text of pair) row.insertCell().textContent = text;
    return row;
  });
  find("pairs").replaceChildren(...rows);
  find("empty").hidden = rows.length > 0;
}
