/** agnhost, the multi-purpose binary used in Kubernetes tests and tutorials. */
import { plain } from "../kit/responses";
import { formatTime, klogLine, parseGoDuration } from "../kit/api";
import { alpine, behaviorWith, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { Future, MS, SECOND, type Task } from "../kit/kernel";
import { isOpen } from "../kit/probes";
import {
  behave,
  MIB,
  type ProgramResponse,
  type ProgramRequest,
  type Behaviour,
  type Call,
  type Executable,
} from "../kit/runtime";
import { own } from "../kit/shared";
import { convertKinds } from "./crd-converter";
import { sampleApiServer } from "./sample-apiserver/server";

const portFlag = (words: readonly string[], name: string, defaultValue: number): number =>
  Number(flagOf(words, name) ?? defaultValue) || defaultValue;

const hostname = ({ context }: Call): string => context.sandbox.name;

function serves(
  call: Call,
  ports: readonly number[],
  handleRequest: (asked: ProgramRequest) => ProgramResponse,
  more: Partial<Behaviour> = {},
): Task<number> {
  const serving = { ports, latency: [300, 2 * MS], cpuPerRequest: 300, handleRequest } as const;
  return behave(behaviorWith({ startup: 50 * MS, memoryBytes: 10 * MIB, serving, ...more }), call);
}

/** An HTTP server with diagnostic endpoints for tests. */
function* netexec(call: Call): Task<number> {
  const port = portFlag(call.words, "http-port", 8080);
  const udp = portFlag(call.words, "udp-port", 8081);
  const { process } = call;
  const logFormat = {
    start: () => [
      klogLine(process.wallTime, "I", "log.go:195", `Started HTTP server on port ${port}`),
      klogLine(process.wallTime, "I", "log.go:195", `Started UDP server on port  ${udp}`),
    ],
    access: ({ method, path }: ProgramRequest) => {
      const at = process.now;
      return () => klogLine(at, "I", "log.go:195", `${method} ${path}`);
    },
  };
  const answer = (asked: ProgramRequest): ProgramResponse => {
    const { path, query } = asked;
    switch (path) {
      case "/":
        return plain(`NOW: ${formatTime(process.wallTime).slice(0, 19).replace("T", " ")} +0000 UTC`);
      case "/hostname":
      case "/hostName":
        return plain(hostname(call));
      case "/echo":
        return plain(query.msg ?? "");
      case "/clientip":
        return plain(`${asked.ip}:${40_000 + (process.now % 20_000)}`);
      case "/header":
        return plain(asked.headers[(query.key ?? "").toLowerCase()] ?? "");
      case "/redirect":
        return { status: Number(query.code) || 302, headers: { location: query.location ?? "/" }, body: "" };
      case "/healthz":
        return plain("");
      case "/exit":
        // Exits without responding.
        return process.exit(Number(query.code) || 0, Number(query.code) > 0 ? "Error" : "Completed");
      default:
        return plain("404 page not found\n", 404);
    }
  };
  return yield* serves(call, [port], answer, { logFormat });
}

/** Reports healthy for ten seconds, then unhealthy. */
export function* liveness(call: Call): Task<number> {
  const begun = call.process.now;
  return yield* serves(call, [8080], ({ path }) => {
    if (path !== "/healthz") return plain("404 page not found\n", 404);
    const seconds = (call.process.now - begun) / SECOND;
    return seconds > 10 ? plain(`error: ${seconds}`, 500) : plain("ok");
  });
}

export function* serveHostname(call: Call): Task<number> {
  const port = portFlag(call.words, "port", 9376);
  return yield* serves(call, [port], () => plain(hostname(call)));
}

/** Serves the value of each `SERVE_PORT_N` variable on port N. */
function* porter(call: Call): Task<number> {
  const texts = new Map<number, string>();
  for (const [name, value] of call.variables) {
    const port = Number(/^SERVE_(?:TLS_)?PORT_(\d+)$/.exec(name)?.[1]);
    if (port > 0) texts.set(port, value);
  }
  return yield* serves(call, [...texts.keys()], ({ port }) => plain(texts.get(port) ?? ""));
}

/** Serves the container's files over HTTP. */
export function* testWebserver(call: Call): Task<number> {
  const port = portFlag(call.words, "port", 80);
  return yield* serves(call, [port], ({ path }) => {
    const text = path === "/" ? undefined : call.files.read(path);
    if (text !== undefined) return plain(text);
    const names = call.files.list(path);
    if (names === undefined) return plain("404 page not found\n", 404);
    const links = names.map((name) => `<a href="${name}">${name}</a>\n`).join("");
    return {
      status: 200,
      headers: { "content-type": "text/html; charset=utf-8" },
      body: `<pre>\n${links}</pre>\n`,
    };
  });
}

/** Waits for the stop signal. */
export function* pause(call: Call): Task<number> {
  call.out("Paused\n");
  return yield* behave(behaviorWith({ memoryBytes: MIB, cpuMilli: 0 }), call);
}

/** Prints its arguments. */
function* entrypointTester(call: Call): Task<number> {
  call.out(`[${["/agnhost", ...call.words].join(" ")}]\n`);
  return 0;
}

function* connect(call: Call): Task<number> {
  const [target = ""] = call.words.slice(1);
  const [host = "", port = "80"] = target.split(":");
  if (yield* isOpen(call, host, Number(port))) return 0;
  call.err("TIMEOUT\n");
  return 1;
}

/** Prints the requested number of lines at intervals, then waits. */
function* logsGenerator(call: Call): Task<number> {
  const total = Number(flagOf(call.words, "log-lines-total") ?? 1);
  const duration = Math.max(0, parseGoDuration(flagOf(call.words, "run-duration") ?? "") ?? SECOND);
  for (let line = 0; line < total; line++) {
    const at = call.process.now;
    const number = line;
    call.context.log(() =>
      klogLine(
        at,
        "I",
        "logs_generator.go:76",
        `${number} GET /api/v1/namespaces/default/pods/p${number} 200`,
      ),
    );
    yield Math.max(1 * MS, Math.round(duration / total));
  }
  yield* new Future<void>(call.process.kernel);
  return 0;
}

const COMMANDS: Readonly<Record<string, Executable>> = {
  netexec,
  liveness,
  porter,
  pause,
  connect,
  "crd-conversion-webhook": (call) => convertKinds(call, (name) => flagOf(call.words, name)),
  "serve-hostname": serveHostname,
  "test-webserver": testWebserver,
  "entrypoint-tester": entrypointTester,
  "logs-generator": logsGenerator,
};

const agnhost: Executable = function* (call) {
  const [, name = "", ...rest] = call.words;
  const command = own(COMMANDS, name);
  if (command !== undefined) return yield* command({ ...call, words: [name, ...rest] });
  call.err(`Error: unknown command "${name}" for "app"\nRun 'app --help' for usage.\n`);
  return 1;
};

/** An image that contains a single agnhost subcommand. */
const single = (names: string, tags: string, program: Executable): Entry => ({
  names,
  tags,
  base: [],
  size: 2 * MIB,
  tools: "none",
  entrypoint: ["/server"],
  programs: { server: program },
});

export const IMAGES: readonly Entry[] = [
  {
    names: "registry.k8s.io/e2e-test-images/agnhost gcr.io/k8s-staging-e2e-test-images/agnhost",
    tags: "2.1-70",
    base: [alpine],
    size: 49 * MIB,
    tools: "teaching",
    entrypoint: ["/agnhost"],
    cmd: ["pause"],
    files: {
      "/etc/passwd": "root:x:0:0:root:/root:/bin/sh\nuser-defined-in-image:x:1000:1000::/home:/bin/sh\n",
      "/etc/group":
        "root:x:0:\nuser-defined-in-image:x:1000:\ngroup-defined-in-image:x:50000:user-defined-in-image\n",
    },
    programs: { agnhost },
  },
  single("registry.k8s.io/e2e-test-images/sample-apiserver", "*", (call) =>
    sampleApiServer(call, (name) => flagOf(call.words, name)),
  ),
  single("registry.k8s.io/liveness registry.k8s.io/e2e-test-images/liveness", "*", liveness),
  single("registry.k8s.io/serve_hostname registry.k8s.io/e2e-test-images/serve-hostname", "*", serveHostname),
  single("registry.k8s.io/test-webserver registry.k8s.io/e2e-test-images/test-webserver", "*", testWebserver),
  single("kubernetes/pause gke.gcr.io/pause rancher/mirrored-pause rancher/pause", "*", pause),
];
