import { request as httpRequest, type IncomingMessage } from "node:http";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import type { StreamInput } from "../../shared/http/http";
import type { HttpRequestSpec } from "../../cluster/commands";
import type { StreamSink } from "../../cluster/machines/workstation";
import { ApiListener } from "./api-listener";

const TOKEN = "secret-token";
const EXEC = "/api/v1/namespaces/default/pods/web-1/exec?command=cat&stdin=true&stdout=true";
const POD = { kind: "Pod", metadata: { name: "web-1" } };

interface BackendCall {
  readonly request: HttpRequestSpec;
  readonly sink: StreamSink;
  readonly said: StreamInput[];
  cancelled: boolean;
}

let server: ApiListener;
let port: number;
let calls: BackendCall[];
/** The backend's behaviour on a request. */
let onRequest: (call: BackendCall) => void;
let waiting: (() => void)[];

/** Resolves once `condition` holds, rechecking on each backend event. */
async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise<void>((resolve) => waiting.push(resolve));
}
const happened = (): void => waiting.splice(0).forEach((wake) => wake());

beforeEach(async () => {
  calls = [];
  waiting = [];
  onRequest = ({ sink }) => sink.onResponse({ status: 101, headers: {}, body: undefined, error: "" }, true);
  server = new ApiListener(
    {
      now: () => 0,
      stream(request, sink) {
        const call: BackendCall = { request, sink, said: [], cancelled: false };
        calls.push(call);
        queueMicrotask(() => {
          onRequest(call);
          happened();
        });
        return {
          cancel() {
            call.cancelled = true;
            happened();
          },
          send(input) {
            call.said.push(input);
            happened();
          },
        };
      },
    },
    TOKEN,
  );
  port = await server.open(0);
});
afterEach(() => server.close());

function dial(protocols: string | string[] = "v5.channel.k8s.io", headers: Record<string, string> = {}) {
  const all = { authorization: `Bearer ${TOKEN}`, ...headers };
  const socket = new WebSocket(`ws://127.0.0.1:${port}${EXEC}`, protocols, { headers: all });
  const messages: [number, string][] = [];
  socket.on("message", (data: Buffer) => messages.push([data[0] ?? -1, data.toString("utf8", 1)]));
  const opened = new Promise<void>((resolve, reject) => {
    socket.once("open", resolve);
    socket.once("error", reject);
  });
  const closed = new Promise<number>((resolve) => socket.once("close", resolve));
  return { socket, messages, opened, closed };
}

/** Requests an upgrade and returns the server's rejection. */
async function refused(path: string, headers: Record<string, string>, method = "GET") {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const all = { authorization: `Bearer ${TOKEN}`, connection: "Upgrade", ...headers };
    httpRequest({ host: "127.0.0.1", port, path, method, headers: all, agent: false }, resolve)
      .on("error", reject)
      .on("upgrade", () => reject(new Error("was upgraded")))
      .end();
  });
  let text = "";
  for await (const chunk of response) text += String(chunk);
  return { status: response.statusCode, body: JSON.parse(text) as any };
}

describe("upgraded connections", () => {
  it("carry channels both ways and end with the stream", async () => {
    const { socket, messages, opened, closed } = dial();
    await opened;
    const call = calls[0] as BackendCall;
    expect(call.request).toMatchObject({ method: "GET", path: EXEC, headers: { upgrade: "websocket" } });
    // A client may split a two-byte character across messages.
    socket.send(Buffer.of(0, 0x68, 0xc3));
    socket.send(Buffer.of(0, 0xa9));
    socket.send(Buffer.from('\x04{"Width":80,"Height":24}'));
    socket.send(Buffer.of(255, 0));
    socket.send(Buffer.of(9, 1, 2));
    await until(() => call.said.length >= 4);
    expect(call.said).toEqual([
      { channel: 0, data: "h" },
      { channel: 0, data: "é" },
      { channel: 4, data: '{"Width":80,"Height":24}' },
      { channel: 255, data: "0" },
    ]);
    call.sink.onItem({ channel: 1, data: "out é\n" });
    call.sink.onItem({ channel: 2, data: "err\n" });
    call.sink.onItem({ channel: 3, data: '{"status":"Success"}' });
    call.sink.onEnd("");
    expect(await closed).toBe(1000);
    expect(messages).toEqual([
      [1, "out é\n"],
      [2, "err\n"],
      [3, '{"status":"Success"}'],
    ]);
  });

  it("deliver output sent before the handshake completes", async () => {
    onRequest = ({ sink }) => {
      sink.onResponse({ status: 101, headers: {}, body: undefined, error: "" }, true);
      sink.onItem({ channel: 1, data: "early" });
      sink.onEnd("");
    };
    const { messages, closed } = dial(["v4.channel.k8s.io", "v5.channel.k8s.io"]);
    expect(await closed).toBe(1000);
    expect(messages).toEqual([[1, "early"]]);
  });

  it("close with code 1011 when the stream breaks", async () => {
    const { opened, closed } = dial();
    await opened;
    calls[0]?.sink.onEnd("connection reset by peer");
    expect(await closed).toBe(1011);
  });

  it("truncate the close reason to fit the frame", async () => {
    const { opened, closed } = dial();
    await opened;
    calls[0]?.sink.onEnd("→".repeat(100));
    expect(await closed).toBe(1011);
  });

  it("cancel the call when the client disconnects", async () => {
    const { socket, opened } = dial();
    await opened;
    expect(calls[0]?.cancelled).toBe(false);
    socket.terminate();
    await until(() => calls[0]?.cancelled === true);
  });

  it("end when the server closes", async () => {
    const { opened, closed } = dial();
    await opened;
    await server.close();
    expect(await closed).toBe(1006);
    port = await server.open(0);
  });

  it("drop a client that sends an oversized message", async () => {
    const { socket, opened, closed } = dial();
    await opened;
    socket.send(Buffer.alloc(2 * 1024 * 1024));
    expect(await closed).toBe(1009);
    await until(() => calls[0]?.cancelled === true);
  });
});

describe("upgrades are rejected", () => {
  const WEBSOCKET = {
    upgrade: "websocket",
    "sec-websocket-version": "13",
    "sec-websocket-key": "dGhlIHNhbXBsZSBub25jZQ==",
    "sec-websocket-protocol": "v5.channel.k8s.io",
  };

  it.each<[string, Record<string, string>, number]>([
    ["without the token", { authorization: "" }, 401],
    ["from web pages", { origin: "http://evil.example" }, 403],
    ["with a foreign Host header", { host: "evil.example" }, 403],
  ])("%s", async (_what, headers, status) => {
    const answer = await refused(EXEC, { ...WEBSOCKET, ...headers });
    expect([answer.status, answer.body.kind]).toEqual([status, "Status"]);
    expect(calls).toEqual([]);
  });

  it("with the API server's own error", async () => {
    const body = { kind: "Status", status: "Failure", message: 'pods "web-1" not found', code: 404 };
    onRequest = ({ sink }) => sink.onResponse({ status: 404, headers: {}, body, error: "" }, false);
    expect(await refused(EXEC, WEBSOCKET)).toEqual({ status: 404, body });
    // kubectl then retries over SPDY and prints that response.
    expect(await refused(EXEC, { upgrade: "SPDY/3.1" }, "POST")).toEqual({ status: 404, body });
    expect(calls).toHaveLength(1);
  });

  it("when the backend does not respond", async () => {
    onRequest = ({ sink }) =>
      sink.onResponse({ status: 0, headers: {}, body: undefined, error: "was refused" }, false);
    const answer = await refused(EXEC, WEBSOCKET);
    expect([answer.status, answer.body.message]).toEqual([503, "was refused"]);
  });

  it.each<[string, string, Record<string, string>, number, string]>([
    ["SPDY", EXEC, { upgrade: "SPDY/3.1" }, 403, "exec is served over WebSocket only"],
    ["other protocols", EXEC, { ...WEBSOCKET, "sec-websocket-protocol": "x" }, 400, "client supports [x]"],
    [
      "an unsupported port-forward protocol",
      EXEC.replace("exec", "portforward"),
      WEBSOCKET,
      400,
      "SPDY/3.1+portforward.k8s.io",
    ],
  ])("for %s, after only looking up the pod", async (_what, path, headers, status, message) => {
    onRequest = ({ sink }) => sink.onResponse({ status: 200, headers: {}, body: POD, error: "" }, false);
    const as = { "impersonate-user": "bob" };
    const answer = await refused(path, { ...headers, ...as }, headers === WEBSOCKET ? "GET" : "POST");
    expect(answer.status).toBe(status);
    expect(answer.body.message).toContain(message);
    expect(calls.map((t) => t.request)).toEqual([
      { method: "GET", path: EXEC.slice(0, EXEC.indexOf("/exec")), headers: as },
    ]);
  });

  it("for other paths, without reaching the backend", async () => {
    const answer = await refused("/api/v1/namespaces/default", { upgrade: "h2c" }, "DELETE");
    expect(answer.status).toBe(400);
    expect(calls).toEqual([]);
  });
});
