/** Fuzzes the HTTP server of a booted cluster. Every response must be well-formed, and no object may change. */
import { request as httpRequest, type IncomingMessage } from "node:http";
import { connect } from "node:net";
import { fc } from "../../testing/harness/property";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { formatTime } from "../../shared/time/time";
import { Cluster } from "../../cluster/cluster";
import type { StreamCall } from "../../cluster/machines/workstation";
import type { Backend } from "./backend";
import { ClientTime } from "./client-time";
import { ApiListener } from "./api-listener";

const TOKEN = "fuzz-token";
const MAPS = "/api/v1/namespaces/default/configmaps";
const VICTIM = `${MAPS}/victim`;

let server: ApiListener;
let port: number;
let before: unknown;

interface Sent {
  readonly method: string;
  readonly path: string;
  readonly headers?: Record<string, string>;
  readonly body?: Uint8Array | string;
}

interface Got {
  readonly path: string;
  readonly status: number;
  readonly type: string;
  /** Undefined for a streaming response. */
  readonly text: string | undefined;
}

async function send({ method, path, headers, body }: Sent): Promise<Got> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    // Node does not set Content-Length for DELETE automatically.
    const length = body === undefined ? {} : { "content-length": String(Buffer.byteLength(body)) };
    const all = { authorization: `Bearer ${TOKEN}`, ...headers, ...length };
    const r = httpRequest({ host: "127.0.0.1", port, method, path, headers: all, agent: false }, resolve);
    r.on("error", reject).end(body);
  });
  const status = response.statusCode ?? 0;
  const type = response.headers["content-type"] ?? "";
  if (response.headers["content-length"] === undefined) {
    response.on("error", () => undefined).destroy();
    return { path, status, type, text: undefined };
  }
  let text = "";
  for await (const chunk of response) text += String(chunk);
  return { path, status, type, text };
}

/** Snapshots the objects that must not change. */
async function objects(): Promise<unknown> {
  const lists: unknown[] = [];
  for (const resource of ["namespaces", "configmaps", "secrets", "serviceaccounts", "services"]) {
    const { text = "" } = await send({ method: "GET", path: `/api/v1/${resource}` });
    lists.push((JSON.parse(text) as { items: unknown }).items);
  }
  return lists;
}

/** A backend that advances time only as far as each response needs. */
function inStep(cluster: Cluster): Backend {
  const { kernel } = cluster;
  return {
    now: () => kernel.now,
    stream(request, sink) {
      let answered = false;
      let call: StreamCall | undefined;
      kernel.external(() => {
        call = cluster.stream(request, {
          ...sink,
          onResponse(answer, more) {
            answered = true;
            sink.onResponse(answer, more);
          },
        });
      });
      queueMicrotask(() => {
        while (!answered) kernel.step();
      });
      return { cancel: () => kernel.external(() => call?.cancel()) };
    },
  };
}

beforeAll(async () => {
  const cluster = new Cluster({
    seed: 3,
    masters: 1,
    workers: 1,
    cloud: false,
    workload: "none",
    traffic: 0,
  });
  cluster.boot();
  // With the client clock equal to the cluster's, timestamps are not shifted.
  const clock = new ClientTime(() => Date.parse(formatTime(cluster.kernel.now)));
  server = new ApiListener(inStep(cluster), TOKEN, undefined, clock);
  port = await server.open(0);
  const body = JSON.stringify({
    kind: "ConfigMap",
    apiVersion: "v1",
    metadata: { name: "victim" },
    data: { a: "1" },
  });
  expect((await send({ method: "POST", path: MAPS, body })).status).toBe(201);
  before = await objects();
});
afterAll(() => server.close());

/** An error must be a Status whose code matches the HTTP status. */
function expectWellFormed({ path, status, type, text }: Got): void {
  // The HTTP library refuses a target that URL parsers read differently.
  if (/#|^[^?]*(?:\\|\/(?:\.|%2e){1,2}(?:[/?]|$))/i.test(path)) return expect(status).toBe(400);
  if (status < 400) {
    expect([200, 201]).toContain(status);
    return;
  }
  // A real server responds to unserved paths in plain text.
  if ([404, 405].includes(status) && type.startsWith("text/plain") && text !== "") return;
  expect(type).toBe("application/json");
  const body = JSON.parse(text ?? "") as unknown;
  expect(body).toMatchObject({ kind: "Status", apiVersion: "v1", status: "Failure", code: status });
  expect((body as { message: string }).message).not.toMatch(/undefined|\[object|is not a function|reading '/);
}

const word = fc.string({
  unit: fc.constantFrom(..."abz019-._~%=&?*+,;:@!$'()[]{}|^\\/#\"<>`".split("")),
  maxLength: 12,
});
const target = fc.oneof(
  word.map((w) => `/${w}`),
  fc
    .tuple(fc.constantFrom("/api/v1/", "/apis/apps/v1/", `${MAPS}/`, "/apis/", "/openapi/v3/"), word)
    .map((t) => t.join("")),
  fc
    .tuple(
      fc.constantFrom(VICTIM, MAPS, "/api/v1/pods", "/api/v1/nodes", "/apis/apps/v1/deployments"),
      fc.constantFrom(
        "labelSelector",
        "fieldSelector",
        "limit",
        "continue",
        "resourceVersion",
        "watch",
        "timeoutSeconds",
      ),
      fc.oneof(
        word,
        fc.constantFrom("-1", "1e99", "a in (", "a=b,!", "!!", "a notin ()", "x=y=z", "9".repeat(30)),
      ),
    )
    .map(([path, name, value]) => `${path}?${name}=${encodeURIComponent(value)}`),
);
const mediaTypes = fc.constantFrom(
  "application/json",
  "application/yaml",
  "application/vnd.kubernetes.protobuf",
  "application/merge-patch+json",
  "application/strategic-merge-patch+json",
  "application/json-patch+json",
  "application/apply-patch+yaml",
  "application/json;as=Table",
  "text/plain",
  ";",
);
const patches = fc.constantFrom(
  '[{"op":"remove","path":"/metadata"}]',
  '[{"op":"replace","path":"/metadata/name","value":"x"}]',
  '[{"op":"add","path":"/data/-/x","value":[]}]',
  '[{"op":"test","path":"","value":null}]',
  '[{"op":"copy","from":"/data","path":"/data/a"}]',
  '{"data":{"a":[1]}}',
  '{"data":[]}',
  '{"metadata":null}',
  '{"metadata":{"uid":"other"}}',
  '{"metadata":{"resourceVersion":"1"},"data":{"a":"2"}}',
  '{"kind":"Secret","data":{"a":"2"}}',
  '{"$patch":"what","data":{"a":"2"}}',
  '{"metadata":{"labels":{"-":"x"}}}',
  '{"__proto__":{"a":1},"constructor":1,"metadata":{"annotations":{"":""}}}',
);
const bytes = fc.uint8Array({ maxLength: 200 });
const body = fc.oneof(
  bytes,
  bytes.map((b) => Buffer.concat([Buffer.from("k8s\0"), b])),
  fc.json({ maxDepth: 4 }),
  fc.string({ unit: "binary", maxLength: 60 }),
  fc.constantFrom("[".repeat(300), '{"a":'.repeat(300), "a: &a [*a]", "- - - - -", "null", "0", '""'),
);
const header = fc.string({ unit: fc.constantFrom(..."abz019 ,;=/*+q.".split("")), maxLength: 40 });

describe("the HTTP server, fuzzed", () => {
  it("responds properly to arbitrary GET requests", async () => {
    await fc.assert(
      fc.property(target, header, async (path, accept) => {
        expectWellFormed(await send({ method: "GET", path, headers: { accept, "user-agent": accept } }));
      }),
      { numRuns: 250 },
    );
    expect(await objects()).toEqual(before);
  });

  it("responds properly to arbitrary bodies, and changes nothing", async () => {
    const methods = fc.constantFrom("POST", "PUT", "PATCH");
    await fc.assert(
      fc.property(methods, target, mediaTypes, body, async (method, path, type, sent) => {
        const got = await send({ method, path, headers: { "content-type": type }, body: sent });
        expectWellFormed(got);
        // A no-op patch is valid.
        if (method !== "PATCH") expect(got.status).toBeGreaterThanOrEqual(400);
      }),
      { numRuns: 300 },
    );
    expect(await objects()).toEqual(before);
  });

  it("responds properly to semantically invalid patches and objects", async () => {
    await fc.assert(
      fc.property(fc.constantFrom("PUT", "PATCH"), mediaTypes, patches, async (method, type, sent) => {
        // Use a dry run, in case the input happens to be valid.
        const path = `${VICTIM}?dryRun=All&fieldManager=fuzz`;
        expectWellFormed(await send({ method, path, headers: { "content-type": type }, body: sent }));
      }),
      { numRuns: 150 },
    );
    expect(await objects()).toEqual(before);
  });

  it.each([
    ["application/json", "0"],
    ["application/json", "[]"],
    ["application/json", '"x"'],
    ["application/json", "{"],
    ["application/json", '{"propagationPolicy":"What"}'],
    ["application/json", '{"preconditions":{"uid":"other"}}'],
    ["application/json", '{"preconditions":[]}'],
    ["application/json", '{"gracePeriodSeconds":"x"}'],
    ["application/json", '{"kind":"Pod","apiVersion":"v1"}'],
    ["application/yaml", "- a"],
    ["application/vnd.kubernetes.protobuf", "k8s\0\x0a\x01"],
    ["text/plain", "{}"],
  ])("deletes nothing for invalid options in %s: %j", async (type, options) => {
    for (const path of [VICTIM, MAPS]) {
      const headers = { "content-type": type };
      const got = await send({ method: "DELETE", path, headers, body: options });
      expectWellFormed(got);
      expect(got.status).toBeGreaterThanOrEqual(400);
    }
    expect(await objects()).toEqual(before);
  });

  it("survives bytes that are not HTTP", async () => {
    const head = `GET /api HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\nAuthorization: Bearer ${TOKEN}\r\n`;
    const starts = fc.constantFrom(
      "",
      head,
      `${head}Content-Length: 5\r\n\r\n`,
      `${head}Transfer-Encoding: chunked\r\n\r\n`,
    );
    await fc.assert(
      fc.property(starts, fc.uint8Array({ minLength: 1, maxLength: 100 }), async (start, junk) => {
        const socket = connect(port, "127.0.0.1");
        const closed = new Promise((resolve) => socket.once("close", resolve));
        socket.on("error", () => undefined).resume();
        socket.end(Buffer.concat([Buffer.from(start), junk]));
        await closed;
      }),
      { numRuns: 100 },
    );
    expect((await send({ method: "GET", path: "/version" })).status).toBe(200);
    expect(await objects()).toEqual(before);
  });
});
