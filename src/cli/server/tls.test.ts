import { createServer, get, type IncomingMessage } from "node:http";
import { get as getSecurely, request as requestSecurely } from "node:https";
import { connect } from "node:net";
import { afterAll, beforeAll, expect, it } from "vitest";
import { listen } from "./listen";
import { OpenSockets } from "./open-sockets";
import { enableTls, createTlsIdentity } from "./tls";

const identity = createTlsIdentity();
const open = new OpenSockets();
const server = createServer((request, response) => response.end(`${request.url} `.repeat(10_000)));
let port = 0;
beforeAll(async () => {
  enableTls(server, identity, (socket) => open.add(socket));
  port = await listen(server, 0, "127.0.0.1");
});
afterAll(async () => {
  open.close();
  await new Promise((resolve) => server.close(resolve));
});

async function read(ask: (take: (response: IncomingMessage) => void) => unknown): Promise<string> {
  const response = await new Promise<IncomingMessage>((resolve) => void ask(resolve));
  let text = "";
  for await (const part of response) text += String(part);
  return text;
}

it("serves plain HTTP and TLS on the same port", async () => {
  const at = { host: "127.0.0.1", port, agent: false };
  expect(await read((take) => get({ ...at, path: "/plain" }, take))).toBe("/plain ".repeat(10_000));
  const trusting = { ...at, ca: identity.cert, path: "/tls" };
  expect(await read((take) => getSecurely(trusting, take))).toBe("/tls ".repeat(10_000));
});

it("applies backpressure to a large request body over TLS", async () => {
  const slow = createServer((request, response) => {
    let size = 0;
    request.on("data", (chunk: Buffer) => {
      size += chunk.length;
      request.pause();
      setTimeout(() => request.resume(), 1);
    });
    request.on("end", () => response.end(String(size)));
  });
  enableTls(slow, identity, (socket) => open.add(socket));
  const at = { host: "127.0.0.1", port: await listen(slow, 0, "127.0.0.1"), agent: false, ca: identity.cert };
  const body = Buffer.alloc(1_000_000, "a");
  const sizes = Array.from({ length: 4 }, () =>
    read((take) => requestSecurely({ ...at, method: "PUT" }, take).end(body)),
  );
  expect(await Promise.all(sizes)).toEqual(sizes.map(() => "1000000"));
  await new Promise((resolve) => slow.close(resolve));
});

it("is rejected by clients that do not trust its certificate", async () => {
  const refused = new Promise((_, reject) => getSecurely({ host: "127.0.0.1", port }).on("error", reject));
  await expect(refused).rejects.toThrow("self-signed certificate");
});

it("survives empty connections and malformed handshakes", async () => {
  for (const first of ["", "\u0016nonsense"]) {
    const socket = connect(port, "127.0.0.1");
    socket.on("error", () => {});
    socket.resume();
    socket.end(first, "latin1");
    await new Promise((resolve) => socket.once("close", resolve));
  }
  expect(server.listening).toBe(true);
});
