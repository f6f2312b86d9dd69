/** The random generator from "Kubernetes Patterns", with configurable health, readiness and startup delay. */
import { json, newId, plain } from "../kit/responses";
import { formatTime } from "../kit/api";
import { debian, behaviorWith, type Entry } from "../kit/entry";
import { MS, SECOND, type Process } from "../kit/kernel";
import {
  behave,
  MIB,
  takeMemory,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { at, isRecord, readJson } from "../kit/shared";
import { hello } from "../kit/web-app";

const READY = "/tmp/random-generator-ready";
const POST_START = "/tmp/postStart-done";

const ids = new WeakMap<Process, string>();
const sick = new WeakSet<Process>();

function idOf(process: Process): string {
  const id = ids.get(process) ?? newId(process, "random generator");
  ids.set(process, id);
  return id;
}

const random = ({ kernel }: Process): number =>
  kernel.rng("random generator").below(4_294_967_296) - 2_147_483_648;

/** Reads a setting from the environment or the Spring properties file. */
function setting({ variables, files }: Call, name: string): string | undefined {
  const text = files.read(variables.get("SPRING_CONFIG_LOCATION") ?? "/application.properties") ?? "";
  const line = text.split("\n").find((one) => one.startsWith(`${name}=`));
  return variables.get(name.toUpperCase().replaceAll(".", "_")) ?? line?.slice(name.length + 1).trim();
}

const lineOf = (process: Process, value: number): string =>
  `${formatTime(process.wallTime).slice(11, 19)}.000,${idOf(process)},${1000 + (Math.abs(value) % 9000)},${value}\n`;

function handleRequest(asked: ProgramRequest, call: Call): ProgramResponse {
  const { process, files } = call;
  const log = setting(call, "log.file");
  switch (asked.path) {
    case "/": {
      const value = random(process);
      if (log !== undefined) files.write(log, (files.read(log) ?? "") + lineOf(process, value));
      const pattern = call.variables.get("PATTERN");
      const version = versionOf(call.context, "1.0");
      const said = json({ random: value, ...(pattern && { pattern }), id: idOf(process), version });
      const url = setting(call, "log.url");
      const cpu = Math.min(Number(asked.query["burn"] ?? 0) || 0, 10_000) * 0.1 * MS;
      const body = JSON.stringify({ id: idOf(process), duration: cpu, random: value });
      const passes = { url: url ?? "", method: "POST", headers: {}, body, read: () => said };
      return { ...said, cpu, ...(url && { passes, otherwise: () => said }) };
    }
    case "/actuator/health":
      return sick.has(process) ? json({ status: "DOWN" }, 503) : json({ status: "UP" });
    case "/toggle-live":
      if (!sick.delete(process)) sick.add(process);
      return plain("");
    case "/toggle-ready":
      if (!files.remove(READY)) files.write(READY, "");
      return plain("");
    case "/memory-eater":
      takeMemory(process, call.context, process.memoryBytes + (Number(asked.query["mb"]) || 0) * MIB);
      return plain("");
    case "/info":
      return json({
        "memory.used": 60,
        "memory.max": 240,
        "cpu.procs": 2,
        id: idOf(process),
        version: versionOf(call.context, "1.0"),
        env: Object.fromEntries(call.variables),
      });
    case "/logs":
    case "/tmp/logs":
      return plain(log === undefined ? "" : (files.read(log) ?? ""));
    case "/shutdown":
      call.out("SHUTDOWN NOW\n");
      process.after(100 * MS, end, process);
      return plain("");
    default:
      return json({ status: 404, error: "Not Found", path: asked.path }, 404);
  }
}

const end = (process: Process): void => process.kill({ code: 0, reason: "Completed" });

/** `java RandomRunner /logs/random.log 10000 30`: writes 10,000 numbers every 30 seconds. */
const runner: Executable = function* (call) {
  const { process, files, words } = call;
  const [file = "-", count = "10000", pause = "0"] = words.slice(words.indexOf("RandomRunner") + 1);
  for (;;) {
    call.out(`Starting to create ${count} random numbers\n`);
    yield 1 * SECOND;
    const text = Array.from({ length: Number(count) || 0 }, () => lineOf(process, random(process))).join("");
    if (file === "-") call.out(text);
    else if (!file.endsWith("/random")) files.write(file, (files.read(file) ?? "") + text);
    call.out("Finished after 1000 ms\n");
    if (Number(pause) === 0) return 0;
    yield Number(pause) * SECOND;
  }
};

const java: Executable = function* (call) {
  if (call.words.includes("RandomRunner")) return yield* runner(call);
  const { files, variables } = call;
  if (variables.get("WAIT_FOR_POST_START") === "true") {
    for (let waited = 0; !files.isFile(POST_START) && waited < 60; waited++) yield 1 * SECOND;
    call.out(`postStart Message: ${files.read(POST_START) ?? ""}`);
  }
  const startup = 3 * SECOND + (Number(variables.get("DELAY_STARTUP") ?? 0) || 0) * SECOND;
  const ports = [Number(setting(call, "server.port") ?? 8080) || 8080];
  const start = (): readonly string[] => {
    files.write(READY, "");
    return [
      "Started RandomGeneratorApplication in 2.9 seconds (process running for 3.1)",
      "=== Max Heap Memory:  240 MB",
    ];
  };
  const logFormat = {
    start,
    stop: () => [">>>> SHUTDOWN HOOK called. Possibly because of a SIGTERM from Kubernetes"],
  };
  const serving = { ports, latency: [1 * MS, 4 * MS], cpuPerRequest: 1 * MS, handleRequest } as const;
  const onTerm = { kind: "drain", code: 143 } as const;
  return yield* behave(behaviorWith({ startup, memoryBytes: 90 * MIB, serving, logFormat, onTerm }), call);
};

/** A sidecar that derives metrics from the shared log. */
const exporter = (_: ProgramRequest, { files, variables }: Call): ProgramResponse => {
  const lines = (files.read(variables.get("LOG_FILE") ?? "") ?? "").split("\n").length - 1;
  return plain(`# TYPE random_total counter\nrandom_total ${lines}\n`);
};

export const IMAGES: readonly Entry[] = [
  {
    names: "k8spatterns/random-generator",
    tags: "*",
    base: [debian],
    size: 180 * MIB,
    tools: "debian with curl",
    more: ["dig", "nslookup", "ps"],
    entrypoint: ["java"],
    cmd: ["-jar", "app.jar"],
    programs: { java },
  },
  hello("k8spatterns/random-generator-exporter", "*", { port: 9889, handleRequest: exporter }),
  hello("k8spatterns/random-generator-log-ambassador", "*", {
    port: 9009,
    handleRequest: ({ request }, call) => {
      const body = isRecord(request) ? request["body"] : undefined;
      const told = typeof body === "string" ? readJson(body) : body;
      const [id, duration, random] = ["id", "duration", "random"].map((name) => String(at(told, name)));
      call.out(
        `Message received for processing:\n>>> ID: ${id} -- Duration: ${duration} -- Random: ${random}\n`,
      );
      return plain("");
    },
  }),
  hello("k8spatterns/mini-http-server", "*", {
    port: 8080,
    handleRequest: (_, { variables }) => plain(`${variables.get("MESSAGE") ?? "Hello"}\n`),
  }),
];
