/**
 * Serves a built page over a simulated slow connection. The server throttles, because the browser's own throttling of a
 * page does not reliably cover its workers.
 */
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";

/** 1.6 Mbit/s, shared by all responses. */
const BYTES_PER_MS = 200;
const LATENCY_MS = 150;
const CHUNK_BYTES = 4000;
const CONTENT_TYPES = new Map([
  [".html", "text/html"],
  [".js", "text/javascript"],
  [".css", "text/css"],
  [".svg", "image/svg+xml"],
]);

/** Serves `folder` on loopback while `work` runs. */
export async function withSlowHost<T>(folder: string, work: (url: string) => Promise<T>): Promise<T> {
  let lineFreeAt = 0;
  const transmit = async (body: Buffer, response: ServerResponse): Promise<void> => {
    await sleep(LATENCY_MS);
    lineFreeAt = Math.max(lineFreeAt, performance.now());
    for (let sent = 0; sent < body.length && !response.destroyed; sent += CHUNK_BYTES) {
      const chunk = body.subarray(sent, sent + CHUNK_BYTES);
      lineFreeAt += chunk.length / BYTES_PER_MS;
      await sleep(Math.max(0, lineFreeAt - performance.now()));
      response.write(chunk);
    }
    response.end();
  };
  const server = createServer(({ url = "/" }, response) => {
    const file = path.join(folder, url === "/" ? "index.html" : path.posix.normalize(url));
    if (!existsSync(file)) {
      response.writeHead(404).end();
      return;
    }
    const hasBrotli = existsSync(`${file}.br`);
    response.writeHead(200, {
      "content-type": CONTENT_TYPES.get(path.extname(file)) ?? "application/octet-stream",
      "content-encoding": hasBrotli ? "br" : "gzip",
      "cache-control": "max-age=3600",
    });
    void transmit(hasBrotli ? readFileSync(`${file}.br`) : gzipSync(readFileSync(file)), response);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = server.address();
  try {
    return await work(`http://127.0.0.1:${typeof address === "object" ? address?.port : address}/`);
  } finally {
    server.close().closeAllConnections();
  }
}
