/** DockerCoins from container.training: workers get bytes from `rng`, hash them with `hasher`, and count in Redis. */
import { bodyOf, html, JSON_TYPE, newId, plain } from "../kit/responses";
import { utf8 } from "../kit/api";
import { alpine, type Entry } from "../kit/entry";
import { sheet } from "../kit/forms";
import { MS, SECOND, type Micros, type Process, type Task } from "../kit/kernel";
import { FLASK } from "../kit/log-formats";
import {
  MIB,
  namesOf,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
} from "../kit/runtime";
import { jsonOrText, sha256 } from "../kit/shared";
import { CONNECT_TIMEOUT, fetchUrl, unixTime } from "../kit/shell";
import { hello } from "../kit/web-app";
import { queryRedis, command } from "../redis/images";

/** The processing delay in each of the three services. */
const PAUSE = 100 * MS;
/** The course uses v0.2 to demonstrate a bad release: its worker sleeps eleven times as long. */
const SLOW_PAUSE = 11 * PAUSE;
const MAX_BYTES = 4096;

/** rng handles requests serially, which is the bottleneck that students must find. */
const busyUntil = new WeakMap<Process, Micros>();

function rng({ path }: ProgramRequest, { process, context }: Call): ProgramResponse {
  if (path !== "/" && !/^\/\d+$/.test(path)) return html("<h1>Not Found</h1>\n", 404);
  const done = Math.max(process.now, busyUntil.get(process) ?? 0) + (path === "/" ? 0 : PAUSE);
  busyUntil.set(process, done);
  const bytes = "".padEnd(Math.min(Number(path.slice(1)), MAX_BYTES), newId(process, "rng"));
  return {
    ...plain(path === "/" ? `RNG running on ${context.sandbox.name}\n` : bytes),
    wait: done - process.now,
  };
}

const hasher = (asked: ProgramRequest, { context }: Call): ProgramResponse =>
  asked.method === "POST"
    ? { ...plain(sha256(utf8(bodyOf(asked)))), wait: PAUSE }
    : plain(`HASHER running on ${context.sandbox.name}\n`);

/** The last minute's samples of the hash counter. The real webui collects them in the browser. */
const readings = new WeakMap<Process, readonly (readonly [at: Micros, hashes: number])[]>();
const STEP = 10 * SECOND;

function* watch(call: Call): Task {
  const { process } = call;
  for (; ; yield STEP) {
    const hashes = Number(yield* queryRedis(call, "redis", ["GET", "hashes"]));
    const before = readings.get(process)?.slice(-6) ?? [];
    readings.set(process, Number.isNaN(hashes) ? [] : [...before, [process.now, hashes]]);
  }
}

function speeds(process: Process): string {
  const all = readings.get(process) ?? [];
  const found = all.slice(1).map(([at, hashes], i) => {
    const [since = 0, before = 0] = all[i] ?? [];
    return (Math.max(0, hashes - before) * SECOND) / (at - since);
  });
  const now = found.at(-1);
  if (now === undefined) return "<p>No speed yet: that takes two answers of redis, 10 seconds apart.</p>";
  const bars = found.map((one) => `${"#".repeat(Math.min(60, Math.round(one)))} ${one.toFixed(1)}`);
  return `<p>Current mining speed: ~${now.toFixed(1)} hashes/second</p>\n<pre>${bars.join("\n")}</pre>`;
}

function webui({ path }: ProgramRequest, { process }: Call): ProgramResponse {
  if (path === "/")
    return { ...plain("Found. Redirecting to /index.html", 302), headers: { location: "/index.html" } };
  if (path === "/index.html")
    return sheet("DockerCoin Miner WebUI", `${speeds(process)}\n<a href="index.html">Refresh</a>`);
  if (path !== "/json") return plain(`Cannot GET ${path}\n`, 404);
  const read = (reply: string): ProgramResponse => ({
    status: 200,
    headers: JSON_TYPE,
    body: JSON.stringify({ hashes: jsonOrText(reply), now: unixTime(process.wallTime) }),
  });
  return { status: 200, body: "", passes: { ...command("redis", ["GET", "hashes"]), read } };
}

/** Runs until a service fails to respond. @returns that service */
function* mine(call: Call): Task<string> {
  const { process, context } = call;
  const names = namesOf(call);
  function* callService(host: string, path: string, body?: string): Task<string | undefined> {
    const request = {
      url: { scheme: "http", host, port: 80, path },
      ...(body && { method: "POST", body }),
    } as const;
    const outcome = yield* fetchUrl(process, request, { names, timeout: CONNECT_TIMEOUT });
    return outcome.ok ? outcome.body : undefined;
  }
  const pause = versionOf(context, "0.1").endsWith("0.2") ? SLOW_PAUSE : PAUSE;
  for (let [done, due] = [0, 0]; ; done++) {
    if (process.now > due) {
      call.err(`INFO:__main__:${done} units of work done, updating hash counter\n`);
      if ((yield* queryRedis(call, "redis", ["INCRBY", "hashes", String(done)])) === undefined)
        return "redis:6379";
      [done, due] = [0, process.now + SECOND];
    }
    yield pause;
    const bytes = yield* callService("rng", "/32");
    if (bytes === undefined) return "rng:80";
    const hash = yield* callService("hasher", "/", bytes);
    if (hash === undefined) return "hasher:80";
    if (hash.startsWith("0")) call.err(`INFO:__main__:Coin found: ${hash.slice(0, 8)}...\n`);
  }
}

function* worker(call: Call): Task<number> {
  for (;;) {
    const silent = yield* mine(call);
    call.err(
      `ERROR:__main__:In work loop:\nConnectionError: Error connecting to ${silent}.\n` +
        "ERROR:__main__:Waiting 10s and restarting.\n",
    );
    yield 10 * SECOND;
  }
}

const WEBUI = hello("dockercoins/webui", "*", { port: 80, size: 50, handleRequest: webui });
const watching = Object.entries(WEBUI.programs ?? {}).map(([name, serve]): [string, typeof serve] => [
  name,
  typeof serve === "function" ? (call) => (call.process.spawn("speed", watch(call)), serve(call)) : serve,
]);

export const IMAGES: readonly Entry[] = [
  {
    // Broken on purpose.
    ...hello("dockercoins/rng", "=v0.2", { port: 80, size: 50, handleRequest: rng }),
    entrypoint: ["sh", "-c", "echo 'rng.py: this version does not start' >&2; exit 1"],
  },
  hello("dockercoins/rng", "*", { port: 80, size: 50, handleRequest: rng, more: { logFormat: FLASK } }),
  hello("dockercoins/hasher", "*", { port: 80, size: 50, tools: "alpine with curl", handleRequest: hasher }),
  { ...WEBUI, programs: Object.fromEntries(watching) },
  {
    names: "dockercoins/worker",
    // v0.3 is omitted on purpose: the course uses it to demonstrate a missing image.
    tags: "=latest v0.1 v0.2",
    base: [alpine],
    size: 50 * MIB,
    tools: "alpine",
    entrypoint: [],
    cmd: ["python", "worker.py"],
    programs: { python: worker },
  },
];
