import { request as httpRequest, type IncomingMessage } from "node:http";
import { connect } from "node:net";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { HttpRequestSpec } from "../../cluster/commands";
import type { StreamSink } from "../../cluster/machines/workstation";
import { MAX_BODY_BYTES } from "./body";
import { ApiListener } from "./api-listener";

const TOKEN = "secret-token";

interface Call {
  readonly request: HttpRequestSpec;
  readonly sink: StreamSink;
  cancelled: boolean;
}

let server: ApiListener;
let port: number;
let calls: Call[];
/** The backend's behaviour. By default it echoes the request. */
let respond: (call: Call) => void;

beforeEach(async () => {
  calls = [];
  respond = ({ request, sink }) =>
    sink.onResponse({ status: 200, headers: {}, body: request, error: "" }, false);
  server = new ApiListener(
    {
      now: () => NOW_US,
      stream(request, sink) {
        const call: Call = { request, sink, cancelled: false };
        calls.push(call);
        queueMicrotask(() => respond(call));
        return { cancel: () => (call.cancelled = true) };
      },
    },
    TOKEN,
  );
  port = await server.open(0);
});
afterEach(() => server.close());

/** Cluster time: one hour after boot. */
const NOW_US = 3_600_000_000;

interface Sent {
  readonly method?: string;
  readonly path?: string;
  readonly headers?: Record<string, string>;
  readonly body?: string | Buffer;
}

function open({ method = "GET", path = "/api", headers = {}, body }: Sent): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const all = { authorization: `Bearer ${TOKEN}`, ...headers };
    const r = httpRequest({ host: "127.0.0.1", port, method, path, headers: all, agent: false }, resolve);
    r.on("error", reject);
    r.end(body);
  });
}

async function send(sent: Sent) {
  const response = await open(sent);
  let text = "";
  for await (const chunk of response) text += String(chunk);
  const { statusCode: status, headers } = response;
  return { status, headers, text, json: () => JSON.parse(text) as any };
}

const until = async (condition: () => boolean): Promise<void> => {
  while (!condition()) await new Promise((r) => setTimeout(r, 5));
};

/** Sends raw text and returns everything received until either side disconnects. */
function raw(text: string, enough: (got: string) => boolean): Promise<string> {
  return new Promise((resolve) => {
    let got = "";
    const socket = connect(port, "127.0.0.1", () => socket.write(text));
    socket.on("error", () => {});
    socket.on("data", (chunk) => {
      got += String(chunk);
      if (enough(got)) socket.destroy();
    });
    socket.on("close", () => resolve(got));
  });
}

const bare = (path: string): string =>
  `GET ${path} HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\nAuthorization: Bearer ${TOKEN}\r\n\r\n`;

it("sandboxes pages proxied from pods", async () => {
  const headers = { "content-type": "text/html", "content-security-policy": "default-src *" };
  respond = ({ sink }) =>
    sink.onResponse({ status: 200, headers, body: "<script></script>", error: "" }, false);
  const page = await send({ path: "/api/v1/namespaces/default/pods/web/proxy/" });
  expect(page.headers["content-security-policy"]).toMatch(/^sandbox (?!.*allow-same-origin)/);
  expect(page.text).toBe("<script></script>");
});

describe("pipelined requests", () => {
  it("are handled in order", async () => {
    respond = () => {};
    const got = raw(bare("/api?a") + bare("/api?b") + bare("/api?c"), (text) => text.includes("?c"));
    for (let n = 1; n <= 3; n++) {
      await until(() => calls.length === n);
      const { request, sink } = calls[n - 1]!;
      sink.onResponse({ status: 200, headers: {}, body: request.path, error: "" }, false);
    }
    expect((await got).match(/\/api\?[abc]/g)).toEqual(["/api?a", "/api?b", "/api?c"]);
  });

  it("queue behind a watch, and close the connection if too many", async () => {
    respond = ({ sink }) => sink.onResponse({ status: 200, headers: {}, body: undefined, error: "" }, true);
    await raw(bare("/api/v1/pods?watch=1").repeat(50), () => false);
    await until(() => calls[0]?.cancelled === true);
    expect(calls.length).toBe(1);
  });
});

describe("a protocol upgrade", () => {
  it("is refused on a connection with a pending response", async () => {
    respond = ({ request, sink }) => {
      if (request.path.includes("exec"))
        sink.onResponse({ status: 101, headers: {}, body: undefined, error: "" }, true);
    };
    const upgrade = bare("/api/v1/namespaces/default/pods/web/exec?command=cat").replace(
      /\r\n$/,
      "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n" +
        "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: v5.channel.k8s.io\r\n\r\n",
    );
    expect(await raw(upgrade, (got) => got !== "")).toContain(" 101 ");
    expect(await raw(bare("/api") + upgrade, (got) => got !== "")).toBe("");
    await until(() => calls[1]?.cancelled === true);
    expect(calls).toHaveLength(2);
  });
});

describe("access control", () => {
  it("accepts the token on 127.0.0.1 and localhost", async () => {
    for (const host of [`127.0.0.1:${port}`, `localhost:${port}`, `LocalHost:${port}`]) {
      expect((await send({ headers: { host } })).status).toBe(200);
    }
  });

  it.each([
    [`/token/${TOKEN}/api/v1/pods?limit=5`, "/api/v1/pods?limit=5"],
    [`/token/${TOKEN}/`, "/"],
    [`/token/${TOKEN}`, "/"],
    [`/token/${TOKEN}?x=1`, "/?x=1"],
  ])("accepts the token as a path prefix: %s", async (path, passed) => {
    expect((await send({ path, headers: { authorization: "" } })).status).toBe(200);
    expect(calls[0]?.request.path).toBe(passed);
  });

  it.each(["/token/wrong/api", `/token/${TOKEN}x/api`, `/api/token/${TOKEN}`, `//token/${TOKEN}/api`])(
    "rejects the path %s",
    async (path) => {
      expect((await send({ path, headers: { authorization: "" } })).status).toBe(401);
    },
  );

  it.each<[string, Record<string, string>, number]>([
    ["no token", { authorization: "" }, 401],
    ["a wrong token", { authorization: "Bearer secret-tokem" }, 401],
    ["a token of another length", { authorization: "Bearer s" }, 401],
    ["another scheme", { authorization: `Basic ${TOKEN}` }, 401],
    ["a foreign Host header", { host: "evil.example:80" }, 403],
    ["a Host header without a port", { host: "127.0.0.1" }, 403],
    ["an Origin header", { origin: "http://localhost:5173" }, 403],
    ["the origin null", { origin: "null" }, 403],
    ["a cross-site browser request", { "sec-fetch-site": "cross-site" }, 403],
  ])("refuses %s", async (_what, headers, status) => {
    const result = await send({ headers });
    expect(result.status).toBe(status);
    expect(result.json()).toMatchObject({
      kind: "Status",
      apiVersion: "v1",
      status: "Failure",
      code: status,
    });
    expect(result.headers["access-control-allow-origin"]).toBeUndefined();
    expect(calls).toEqual([]);
  });

  it.each(["OPTIONS", "TRACE"])("rejects the method %s", async (method) => {
    expect((await send({ method })).status).toBe(405);
    expect(calls).toEqual([]);
  });
});

describe("requests", () => {
  it("are forwarded with path, query and headers, except hop-by-hop and secret ones", async () => {
    const path = "/api/v1/pods?labelSelector=app%3Dweb&limit=5";
    const expected = {
      accept: "application/json",
      "user-agent": "kubectl/v1.36",
      "impersonate-user": "jane",
    };
    await send({ path, headers: { ...expected, cookie: "c" } });
    expect(calls[0]?.request).toEqual({
      method: "GET",
      path,
      headers: expected,
    });
  });

  const CREATE = { method: "POST", path: "/api/v1/namespaces" } as const;

  it.each([
    ["application/json", '{"a":[1,null,"x"]}', { a: [1, null, "x"] }],
    ["application/json; charset=utf-8", '{"a":1}', { a: 1 }],
    ["application/merge-patch+json", '{"a":null}', { a: null }],
    ["application/json-patch+json", '[{"op":"remove"}]', [{ op: "remove" }]],
    ["application/yaml", "a: 1\nb:\n- x\n- 2001-01-01\n", { a: 1, b: ["x", "2001-01-01"] }],
    ["application/yaml", '{"a": 1}', { a: 1 }],
    ["application/yaml", "a: yes\nb: 0755\n---\nc: 1\n", { a: true, b: 493 }],
    ["application/apply-patch+yaml", "a: 'yes'\n", { a: "yes" }],
  ])("are parsed as %s", async (type, body, value) => {
    const { status } = await send({ ...CREATE, headers: { "content-type": type }, body });
    expect(status).toBe(200);
    expect(calls[0]?.request.body).toEqual(value);
  });

  it("default to JSON, and may be empty", async () => {
    await send({ ...CREATE, body: '{"a":1}' });
    await send({ method: "DELETE", headers: { "content-type": "application/json" } });
    expect(calls.map((c) => c.request.body)).toEqual([{ a: 1 }, undefined]);
  });

  it.each([
    [
      "application/json",
      '{"a":',
      400,
      "the object provided is unrecognized (must be of type Namespace): couldn't get version/kind; " +
        'json parse error: unexpected end of JSON input ({"a":)',
    ],
    ["application/json", "no", 400, "(expecting 'u') (6e6f)"],
    ["application/json", '{"a":1e999}', 400, "cannot unmarshal number 1e999"],
    ["application/json", "[".repeat(5000) + "]".repeat(5000), 400, "exceeded max depth"],
    ["application/yaml", "a: [", 400, "error converting YAML to JSON"],
    ["application/yaml", "a: *b", 400, "error converting YAML to JSON"],
    ["application/yaml", "a: .inf", 400, "error converting YAML to JSON"],
    ["application/yaml", "a: 9007199254740993", 400, "cannot be represented exactly"],
    ["application/yaml", "[".repeat(20_000), 400, "error converting YAML to JSON"],
    ["application/vnd.kubernetes.protobuf", "k8s\0", 400, 'no kind ""'],
    ["text/plain", "x", 415, "unknown format"],
  ])("of type %s are refused: case %#", async (type, body, status, message) => {
    const result = await send({ ...CREATE, headers: { "content-type": type }, body });
    expect(result.status).toBe(status);
    expect(result.json().message).toContain(message);
    expect(calls).toEqual([]);
  });

  it.each<[string, string, unknown, string[]]>([
    ["application/json", '{"a":1,"a":2}', { a: 2 }, ["a"]],
    [
      "application/yaml",
      "spec:\n  a: 1\n  a: 2\nb: [{c: 1, c: 2}]",
      { spec: { a: 2 }, b: [{ c: 2 }] },
      ["spec.a", "b[0].c"],
    ],
  ])("of type %s report duplicate fields: %s", async (type, body, value, duplicateFields) => {
    await send({ ...CREATE, headers: { "content-type": type }, body });
    expect(calls[0]?.request).toMatchObject({ body: value, duplicateFields });
  });

  it("are rejected if they contain a YAML alias bomb", async () => {
    const lines = ["a0: &a0 [x,x,x,x,x,x,x,x,x]"];
    for (let i = 1; i < 12; i++) lines.push(`a${i}: &a${i} [${`*a${i - 1},`.repeat(9)}]`);
    const headers = { "content-type": "application/yaml" };
    expect((await send({ ...CREATE, headers, body: lines.join("\n") })).status).toBe(400);
  });

  it("are rejected when too large, with or without Content-Length", async () => {
    const body = Buffer.alloc(MAX_BODY_BYTES + 1, 0x20);
    const announced = await send({ ...CREATE, body }).catch((e: NodeJS.ErrnoException) => e.code);
    const chunked = await send({ ...CREATE, headers: { "transfer-encoding": "chunked" }, body }).catch(
      (e: NodeJS.ErrnoException) => e.code,
    );
    // A client that keeps writing may see the connection close before the response.
    for (const outcome of [announced, chunked]) {
      if (typeof outcome === "object") expect(outcome.status).toBe(413);
      else expect(["EPIPE", "ECONNRESET"]).toContain(outcome);
    }
    const fits = Buffer.alloc(MAX_BODY_BYTES, 0x20);
    fits.write("{}");
    expect((await send({ ...CREATE, body: fits })).status).toBe(200);
  });

  it("with oversized headers or invalid HTTP do not affect the server", async () => {
    const result = await send({ headers: { "x-long": "x".repeat(40_000) } });
    expect(result.status).toBe(431);
    const socket = connect(port, "127.0.0.1");
    socket.write("\0\0 nonsense\r\n\r\n");
    await new Promise((resolve) => socket.once("close", resolve).resume());
    expect((await send({})).status).toBe(200);
  });
});

describe("responses", () => {
  it("keep their status, headers and body", async () => {
    respond = ({ sink }) =>
      sink.onResponse(
        { status: 404, headers: { warning: '299 - "old"' }, body: { kind: "Status" }, error: "" },
        false,
      );
    const result = await send({});
    expect(result.status).toBe(404);
    expect(result.headers).toMatchObject({ "content-type": "application/json", warning: '299 - "old"' });
    expect(result.json()).toEqual({ kind: "Status" });
  });

  it.each([
    ["with non-ASCII text, as UTF-8", 'unknown field "spec.fö→o😀"', 'unknown field "spec.fö→o😀"'],
    ["with a lone surrogate", "a\uD800b", "a\uFFFDb"],
  ])("may have headers %s", async (_what, value, expected) => {
    respond = ({ sink }) =>
      sink.onResponse({ status: 200, headers: { warning: value }, body: {}, error: "" }, false);
    const { headers } = await send({});
    expect(Buffer.from(headers["warning"] as string, "latin1").toString("utf8")).toBe(expected);
  });

  it("may be text", async () => {
    respond = ({ sink }) => sink.onResponse({ status: 200, headers: {}, body: "ok", error: "" }, false);
    const result = await send({});
    expect(result.text).toBe("ok");
    expect(result.headers["content-type"]).toContain("text/plain");
  });

  it.each([204, 304])("may have no body: %s", async (status) => {
    respond = ({ sink }) => sink.onResponse({ status, headers: {}, body: undefined, error: "" }, false);
    const result = await send({});
    expect(result.status).toBe(status);
    expect(result.text).toBe("");
    expect(result.headers["content-type"]).toBeUndefined();
  });

  it("are 503 with the reason if the cluster did not respond", async () => {
    respond = ({ sink }) =>
      sink.onResponse({ status: 0, headers: {}, body: undefined, error: "was refused" }, false);
    const result = await send({ path: "/api/v1/pods" });
    expect(result.status).toBe(503);
    expect(result.json()).toMatchObject({ reason: "ServiceUnavailable", message: "was refused" });
  });
});

describe("discovery", () => {
  it.each(["/api", "/apis", "/apis?timeout=32s"])(
    "of %s reports backend failures as plain text",
    async (path) => {
      // client-go uses the raw body here, and prints plain text but not a Status.
      respond = ({ sink }) =>
        sink.onResponse({ status: 0, headers: {}, body: undefined, error: "was refused" }, false);
      const result = await send({ path });
      expect([result.status, result.text]).toEqual([502, "was refused"]);
    },
  );
});

describe("timestamps", () => {
  it("are shifted to client time and back", async () => {
    const path = "/api/v1/namespaces/default/configmaps/a";
    const at = "2026-01-01T00:59:50Z";
    const object = { apiVersion: "v1", kind: "ConfigMap", metadata: { creationTimestamp: at }, data: { at } };
    // An in-process cluster returns an object; one in a tab returns JSON text.
    for (const body of [object, JSON.stringify(object)]) {
      const headers = { "content-type": "application/json" };
      respond = ({ sink }) => sink.onResponse({ status: 200, headers, body, error: "" }, false);
      const expected = (await send({ path })).json() as typeof object;
      expect(expected.data).toEqual({ at });
      const age = (Date.now() - Date.parse(expected.metadata.creationTimestamp)) / 1000;
      expect(age).toBeGreaterThanOrEqual(10);
      expect(age).toBeLessThan(15);
      await send({ method: "PUT", path, body: JSON.stringify(expected) });
      expect(calls.at(-1)?.request.body).toEqual(object);
    }
  });
});

describe("HEAD", () => {
  it("responds like GET without the body", async () => {
    const got = await send({ path: "/api/v1/pods/x" });
    const head = await send({ method: "HEAD", path: "/api/v1/pods/x" });
    expect(calls.map(({ request }) => request.method)).toEqual(["GET", "GET"]);
    expect(head).toMatchObject({ status: 200, text: "" });
    expect(head.headers["content-length"]).toBe(got.headers["content-length"]);
    expect((await send({ method: "HEAD", headers: { authorization: "" } })).status).toBe(401);
  });

  it("cancels a streaming response", async () => {
    respond = ({ sink }) => sink.onResponse({ status: 200, headers: {}, body: undefined, error: "" }, true);
    expect(await send({ method: "HEAD", path: "/api/v1/pods?watch=true" })).toMatchObject({
      status: 200,
      text: "",
    });
    await until(() => calls[0]?.cancelled === true);
    expect(calls).toHaveLength(1);
  });
});

describe("paged lists", () => {
  const list = (token: string) => ({
    kind: "PodList",
    apiVersion: "v1",
    metadata: { continue: token },
    items: [],
  });
  const GONE = { kind: "Status", code: 410, metadata: { continue: "rest/now" } };

  it("continue if the token has expired only in cluster time", async () => {
    respond = ({ request, sink }) => {
      const isGone = request.path.includes("continue=p%2F1");
      const body = isGone ? GONE : list(request.path.includes("continue=") ? "" : "p/1");
      sink.onResponse({ status: isGone ? 410 : 200, headers: {}, body, error: "" }, false);
    };
    const next = "/api/v1/pods?limit=1&continue=p%2F1";
    // This server has not issued the token yet.
    expect((await send({ path: next })).status).toBe(410);
    expect((await send({ path: "/api/v1/pods?limit=1" })).json().metadata).toEqual({ continue: "p/1" });
    expect(await send({ path: next })).toMatchObject({ status: 200 });
    expect(calls.at(-1)?.request.path).toBe("/api/v1/pods?limit=1&continue=rest%2Fnow");
  });
});

describe("watches", () => {
  const begin = ({ sink }: Call): void =>
    sink.onResponse({ status: 200, headers: {}, body: undefined, error: "" }, true);

  it("send headers immediately, then one line per event, then end", async () => {
    respond = begin;
    const response = await open({ path: "/api/v1/pods?watch=true" });
    expect(response.statusCode).toBe(200);
    const { sink } = calls[0] as Call;
    sink.onItem({ type: "ADDED", object: { a: 1 } });
    sink.onItem({ type: "DELETED", object: { a: 1 } });
    sink.onEnd("");
    let text = "";
    for await (const chunk of response) text += String(chunk);
    expect(
      text
        .trimEnd()
        .split("\n")
        .map((l) => JSON.parse(l).type),
    ).toEqual(["ADDED", "DELETED"]);
  });

  it("honour timeoutSeconds in wall time", async () => {
    respond = begin;
    const began = Date.now();
    const { text } = await send({ path: "/api/v1/pods?watch=true&timeoutSeconds=1" });
    expect([text, calls[0]?.cancelled]).toEqual(["", true]);
    expect(Date.now() - began).toBeGreaterThanOrEqual(990);
  });

  it("abort the response when the stream breaks", async () => {
    respond = begin;
    const response = await open({});
    (calls[0] as Call).sink.onEnd("connection reset by peer");
    await expect(async () => {
      for await (const _ of response);
    }).rejects.toThrow("aborted");
  });

  it("are cancelled when the client disconnects, not when the request body ends", async () => {
    respond = begin;
    const response = await open({ method: "POST", body: "{}" });
    await new Promise((r) => setTimeout(r, 50));
    expect(calls[0]?.cancelled).toBe(false);
    response.destroy();
    await until(() => calls[0]?.cancelled === true);
  });

  it("drop a client that does not read", async () => {
    respond = begin;
    const response = await open({});
    response.pause();
    const item = { type: "ADDED", object: "x".repeat(1_000_000) };
    for (let i = 0; i < 60 && !calls[0]?.cancelled; i++) {
      calls[0]?.sink.onItem(item);
      await new Promise((r) => setTimeout(r, 1));
    }
    await until(() => calls[0]?.cancelled === true);
    expect(response.complete).toBe(false);
    response.destroy();
  });

  it("end when the server closes", async () => {
    respond = begin;
    const response = await open({});
    const ended = new Promise((resolve) => response.once("close", resolve));
    response.on("error", () => {}).resume();
    await server.close();
    await ended;
    expect(calls[0]?.cancelled).toBe(true);
    port = await server.open(0);
  });
});
