/** kuard from "Kubernetes: Up and Running": controllable probes, a key generation workload and a queue. */
import { bodyOf, html, json, deferredResponse, plain } from "../kit/responses";
import { formatTime } from "../kit/api";
import { certificateFrom } from "../kit/certificates";
import { alpine, behaviorWith, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { MS, SECOND, type Process, type Task } from "../kit/kernel";
import { slashed } from "../kit/log-formats";
import {
  behave,
  MIB,
  recordsOf,
  takeMemory,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type DnsType,
  type Executable,
} from "../kit/runtime";
import { escapeMarkup, readJson, textIn } from "../kit/shared";
import { candidates, fetchUrl, parseUrl, queryNameServers } from "../kit/shell";
import { findPage } from "../kit/site";
import { kuardPage } from "./kuard-page";

interface Message {
  readonly kind: "message";
  readonly id: string;
  readonly body: string;
  readonly creationTimestamp: string;
}

interface Queue {
  readonly messages: Message[];
  enqueued: number;
  dequeued: number;
  drained: number;
}

/** The in-memory state of a kuard process. */
interface State {
  /** The remaining failures for each probe. A negative count fails indefinitely. */
  readonly failing: Map<string, number>;
  /** Each probe's recent requests, newest first. */
  readonly history: Map<string, readonly { id: number; when: string; code: number }[]>;
  readonly queues: Map<string, Queue>;
}
const states = new WeakMap<Process, State>();

function stateOf(process: Process): State {
  const known = states.get(process) ?? { failing: new Map(), history: new Map(), queues: new Map() };
  states.set(process, known);
  return known;
}

const MEMORY = 14 * MIB;
/** The number of requests retained per probe. */
const HISTORY = 20;
const NOTHING: ProgramResponse = { status: 200, body: "" };
const MISSING = plain("404 page not found\n", 404);
const COLOURS: Readonly<Record<string, string>> = {
  latest: "blue",
  "1": "blue",
  "2": "green",
  "3": "purple",
};

const word = (process: Process, length: number, letters: string): string => {
  const rng = process.kernel.rng("kuard");
  return Array.from({ length }, () => letters.charAt(rng.below(letters.length))).join("");
};

function probeApi({ failing, history }: State, name: string, asked: ProgramRequest): ProgramResponse {
  if (asked.method === "PUT") {
    const wanted = /"failNext"\s*:\s*(-?\d+)/i.exec(bodyOf(asked))?.[1];
    if (wanted === undefined) return plain("invalid request\n", 400);
    failing.set(name, Number(wanted));
  }
  return json({
    probePath: `/${name}`,
    failNext: failing.get(name) ?? 0,
    history: history.get(name) ?? [],
  });
}

function probe({ failing, history }: State, name: string, { now }: Process): ProgramResponse {
  const left = failing.get(name) ?? 0;
  const code = left === 0 ? 200 : 500;
  const before = history.get(name) ?? [];
  const latest = { id: (before[0]?.id ?? 0) + 1, when: formatTime(now), code };
  history.set(name, [latest, ...before.slice(0, HISTORY - 1)]);
  if (left <= 0) return plain(left === 0 ? "ok" : "fail, permanent", code);
  failing.set(name, left - 1);
  return plain(`fail, ${left - 1} left`, code);
}

/** Allocates and frees memory, to demonstrate limits. */
function memory({ method, path, query }: ProgramRequest, { process, context }: Call): ProgramResponse {
  if (path === "/mem/api")
    return json({ memStats: { Alloc: process.memoryBytes, Sys: process.memoryBytes } });
  if (method !== "POST") return plain("Method Not Allowed\n", 405);
  const { size = "" } = query;
  if (path.endsWith("/clear")) takeMemory(process, context, MEMORY);
  else if (/^\d+$/.test(size)) takeMemory(process, context, process.memoryBytes + Number(size));
  else return plain(size === "" ? "size not specified\n" : "bad size param\n", 400);
  return NOTHING;
}

const TYPES: readonly DnsType[] = ["A", "AAAA", "CNAME", "PTR", "SRV"];

/** Queries the pod's name server with each search domain until one resolves. */
function* lookUp(wanted: unknown, { process, context }: Call): Task<ProgramResponse> {
  const type = TYPES.find((one) => one === textIn(wanted, "type").toUpperCase());
  if (type === undefined) return plain(`Unknown DNS type: ${textIn(wanted, "type")}\n`, 400);
  const { dns } = context.sandbox;
  let result = "";
  for (const name of candidates(textIn(wanted, "name").toLowerCase(), { ...dns, ndots: Infinity })) {
    const said = yield* queryNameServers(process, { name, type }, dns.servers, process.now + 2 * SECOND);
    if (said === undefined) return plain(`read udp ${dns.servers[0]}:53: i/o timeout\n`, 400);
    const records = recordsOf(said, name).filter(({ isExtra }) => isExtra !== true);
    const lines = records.map((one) => `${one.name}.\t30\tIN\t${one.type}\t${one.data}\n`).join("");
    result = `;; opcode: QUERY, status: ${said.code}\n\n;; QUESTION SECTION:\n;${name}.\tIN\t ${type}\n`;
    if (lines !== "") return json({ result: `${result}\n;; ANSWER SECTION:\n${lines}` });
  }
  return json({ result });
}

/** The in-memory work queue that other kuard instances consume. */
function memq({ queues }: State, asked: ProgramRequest, process: Process): ProgramResponse {
  const { method, path } = asked;
  if (path.endsWith("/stats"))
    return json({
      kind: "stats",
      queues: [...queues].map(([name, { messages, ...counts }]) => ({
        name,
        depth: messages.length,
        ...counts,
      })),
    });
  const [, name = "", verb = ""] = /\/queues\/([^/]+)(?:\/(\w+))?$/.exec(path) ?? [];
  const queue = queues.get(name);
  if (method === "PUT") {
    if (queue !== undefined) return plain("already exists\n", 400);
    queues.set(name, { messages: [], enqueued: 0, dequeued: 0, drained: 0 });
    return NOTHING;
  }
  if (queue === undefined) return plain("does not exist\n", 400);
  if (method === "DELETE") {
    queues.delete(name);
    return NOTHING;
  }
  if (verb === "enqueue") {
    const id = word(process, 32, "0123456789abcdef");
    const creationTimestamp = formatTime(process.wallTime);
    const message: Message = { kind: "message", id, body: bodyOf(asked), creationTimestamp };
    queue.messages.push(message);
    queue.enqueued++;
    return json(message);
  }
  if (verb === "drain") {
    queue.drained += queue.messages.length;
    queue.messages.length = 0;
    return NOTHING;
  }
  const first = queue.messages.shift();
  if (first === undefined) return { status: 204, body: "" };
  queue.dequeued++;
  return json(first);
}

function handleRequest(asked: ProgramRequest, call: Call): ProgramResponse {
  // All pages are also served under /a, /b and /c, to demonstrate Ingress path routing.
  const path = asked.path.replace(/^\/[abc](?=\/)/, "");
  const state = stateOf(call.process);
  const [, name, api] = /^\/(healthy|ready)(\/api)?$/.exec(path) ?? [];
  if (name !== undefined)
    return api === undefined ? probe(state, name, call.process) : probeApi(state, name, asked);
  if (path.startsWith("/mem/api")) return memory({ ...asked, path }, call);
  if (path === "/dns/api" && asked.method === "POST")
    return deferredResponse(() => lookUp(readJson(bodyOf(asked)), call));
  if (path.startsWith("/memq/server/")) return memq(state, { ...asked, path }, call.process);
  if (path === "/env/api") return json({ commandLine: call.words, env: Object.fromEntries(call.variables) });
  if (path.startsWith("/fs/")) {
    const found = findPage(call.files, "/", path.slice(3), []);
    if (found.kind === "page") return plain(found.text);
    if (found.kind !== "folder") return MISSING;
    const names = (call.files.list(found.path) ?? []).map(escapeMarkup);
    return html(`<pre>\n${names.map((one) => `<a href="${one}">${one}</a>\n`).join("")}</pre>\n`);
  }
  if (path !== "/" && !path.startsWith("/-/")) return MISSING;
  const head =
    `<h1>Kubernetes Up and Running</h1>\n<p>Demo application version ${versionOf(call)}</p>\n` +
    `<p>Served on ${call.context.sandbox.name}, ${call.process.ip}</p>\n`;
  return deferredResponse(() => kuardPage({ ...asked, path }, head, (inner) => handleRequest(inner, call)));
}

function versionOf({ context: { container } }: Call): string {
  const tag = /:([\w.-]+)$/.exec(container.image)?.[1] ?? "latest";
  return `v0.10.0-${COLOURS[tag] ?? tag}`;
}

/** Generates a fixed number of keys or works through a queue, then optionally exits. */
function* generate(call: Call): Task {
  const { process, words } = call;
  const logLine = (text: string): void => call.out(`${slashed(process.wallTime)} ${text}\n`);
  const number = (name: string): number => Number(flagOf(words, `keygen-${name}`) ?? 0) || 0;
  const ends = words.some((one) => /^--keygen-exit-on-complete(?:=true)?$/.test(one));
  const key = function* (): Task<string> {
    yield 1 * SECOND + process.kernel.rng("kuard").below(3 * SECOND);
    const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    return `SHA256:${word(process, 43, letters)}`;
  };
  const finish = (): void => {
    const code = number("exit-code");
    if (ends) process.exit(code, code === 0 ? "Completed" : "Error");
  };
  const server = flagOf(words, "keygen-memq-server") ?? "";
  const queue = flagOf(words, "keygen-memq-queue") ?? "";
  yield 1 * MS;
  if (server === "" || queue === "") {
    const wanted = number("num-to-gen");
    const time = number("time-to-run") * SECOND;
    const end = time === 0 ? Infinity : process.now + time;
    logLine("(ID 0) Workload starting");
    for (let made = 0; process.now < end && (wanted === 0 || made < wanted);) {
      const text = yield* key();
      logLine(`(ID 0 ${++made}/${wanted === 0 ? "Inf" : wanted}) Item done: ${text}`);
    }
    logLine("(ID 0) Workload exiting");
    return finish();
  }
  logLine("MemQ Worker starting");
  const url = parseUrl(`${server}/queues/${queue}/dequeue`);
  const names = { hosts: () => call.files.read("/etc/hosts"), dns: call.context.sandbox.dns };
  for (;;) {
    const taken =
      url === undefined
        ? undefined
        : yield* fetchUrl(process, { url, method: "POST" }, { names, timeout: 10 * SECOND });
    if (taken?.ok === true && taken.status === 200 && readJson(taken.body) !== undefined)
      logLine(`Item done: ${yield* key()}`);
    else if (taken?.ok === true && taken.status < 300) {
      finish();
      logLine("Queue is empty. Retrying after 1s.");
      yield 1 * SECOND;
    } else {
      const why = taken?.ok === true ? `HTTP Error: ${taken.status}` : `Post "${server}": no answer`;
      logLine(`Error talking to server: ${why}. Retrying after 1s.`);
      yield 1 * SECOND;
    }
  }
}

const kuard: Executable = function* (call) {
  const generates = call.words.some((one) => /^--keygen-enable(?:=true)?$/.test(one));
  const portOf = (flag: string, usual: number): number =>
    Number(/:(\d+)$/.exec(flagOf(call.words, flag) ?? "")?.[1] ?? usual);
  const port = portOf("address", 8080);
  const folder = flagOf(call.words, "tls-dir") ?? "/tls";
  const proof = call.files.isFile(`${folder}/kuard.key`) ? call.files.read(`${folder}/kuard.crt`) : undefined;
  const secure = portOf("tls-address", 8443);
  const start = ({ process }: Call): readonly string[] => {
    const stars = "*".repeat(70);
    const lines = [
      `Starting kuard version: ${versionOf(call)}`,
      stars,
      "* WARNING: This server may expose sensitive",
      "* and secret information. Be careful.",
      stars,
      proof === undefined ? "Could not find certificates to serve TLS" : `Serving HTTPS on :${secure}`,
      `Serving on HTTP on :${port}`,
    ];
    if (generates) process.spawn("keygen", generate(call));
    return lines.map((line) => `${slashed(process.wallTime)} ${line}`);
  };
  const access =
    ({ ip, method, text }: ProgramRequest, { at }: { readonly at: number }) =>
    () =>
      `${slashed(at)} ${ip}:${40_000 + (text.length % 1000)} ${method} ${text}`;
  const serving = {
    ports: proof === undefined ? [port] : [port, secure],
    addresses: [flagOf(call.words, "address"), flagOf(call.words, "tls-address")],
    onlyTcp: true,
    latency: [300, 2 * MS],
    cpuPerRequest: 500,
    handleRequest,
    certificate: (at: number) => (at === secure ? certificateFrom(proof ?? "") : undefined),
  } as const;
  const onTerm = { kind: "exit", code: 2 } as const;
  const cpuMilli = generates ? 900 : 1;
  const logFormat = { start, access };
  const startup = 200 * MS;
  return yield* behave(
    behaviorWith({ startup, memoryBytes: MEMORY, cpuMilli, serving, logFormat, onTerm }),
    call,
  );
};

export const IMAGES: readonly Entry[] = [
  {
    names: ["", "-amd64", "-arm64", "-arm"].map((end) => `gcr.io/kuar-demo/kuard${end}`).join(" "),
    tags: "=latest blue green purple 1 2 3",
    base: [alpine],
    size: 8 * MIB,
    tools: "alpine",
    user: "65534",
    entrypoint: ["/kuard"],
    programs: { kuard },
  },
];
