// Serves this example on 127.0.0.1, and only the files that it needs: other files of the project can contain secret keys.

import { readFile } from "node:fs/promises";
import { createServer } from "node:http";

const ROOT = new URL("../..", import.meta.url);
/** The example and the npm package. A path has only one dot, so it can't leave these folders. */
const SERVED = /^\/(examples\/tabs|web\/js)\/[\w/-]+\.(html|js)$/;

const server = createServer(async (request, response) => {
  const [address = ""] = (request.url ?? "").split("?");
  if (address === "/") {
    response.writeHead(302, { location: "/examples/tabs/" }).end();
    return;
  }
  const file = address.replace(/\/$/, "/index.html");
  const body = SERVED.test(file) ? await readFile(new URL(`.${file}`, ROOT)).catch(() => undefined) : undefined;
  const type = body && (file.endsWith(".html") ? "text/html" : "text/javascript");
  response.writeHead(body ? 200 : 404, { "content-type": `${type ?? "text/plain"}; charset=utf-8` }).end(body ?? "not found");
});

server.listen(Number(process.argv[2] ?? 8000), "127.0.0.1", () => {
  const address = server.address();
  const port = typeof address === "object" && address?.port;
  console.log(`Open http://127.0.0.1:${port}/ in three tabs, and press Ctrl-C to stop.`);
});
