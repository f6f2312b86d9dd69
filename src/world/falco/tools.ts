/** Falco: reports suspicious container activity, as a service on each machine or as a command. */
import { CriClient } from "../kit/containerd";
import {
  Future,
  SECOND,
  Signal,
  within,
  type Micros,
  type Process,
  type Program,
  type Task,
} from "../kit/kernel";
import { watchSyscalls, type Syscall } from "../kit/runtime";
import { isRecord, resolvePath } from "../kit/shared";
import {
  diskFiles,
  reportToolError,
  options,
  programs,
  type Files,
  type ShellIo,
  type Tool,
} from "../kit/shell";
import { FIELD_NAMES, fieldOf, formatOutput, type FalcoEvent } from "./event";
import { FALCO } from "./files";
import { readRules, type Rule } from "./rules";
import { service } from "./units";

const CONFIGURATION = "/etc/falco/falco.yaml";
const VERSION = "0.42.1";

interface Settings {
  readonly rulesFiles: readonly string[];
  readonly isJson: boolean;
  readonly toOutput: boolean;
  readonly file: string | undefined;
}

function settingsOf(files: Files): Settings {
  const read = programs.get().yaml.read(files.read(CONFIGURATION) ?? "");
  const found = read.ok && isRecord(read.value) ? read.value : {};
  const part = (name: string): Readonly<Record<string, unknown>> => {
    const value = found[name];
    return isRecord(value) ? value : {};
  };
  const names = found["rules_files"] ?? found["rules_file"];
  const { enabled, filename } = part("file_output");
  return {
    rulesFiles: Array.isArray(names) ? names.map(String) : [],
    isJson: found["json_output"] === true,
    toOutput: part("stdout_output")["enabled"] !== false || part("syslog_output")["enabled"] === true,
    file: enabled === true && typeof filename === "string" ? resolvePath("/", filename) : undefined,
  };
}

function lineOf(seen: FalcoEvent, { name, output, priority }: Rule, isJson: boolean): string {
  const text = `${fieldOf(seen, "evt.time")}: ${priority} ${formatOutput(seen, output)}`;
  if (!isJson) return text;
  return JSON.stringify({ output: text, priority, rule: name, source: "syscall", hostname: "" });
}

/** Concatenates the configuration and rule files, for change detection. */
const stateOf = (files: Files, { rulesFiles }: Settings): string =>
  [CONFIGURATION, ...rulesFiles].map((path) => files.read(path) ?? "").join("\0");

type LineWriter = (line: string) => void;

/** Holds the rules and settings, and reloads them when their files change. */
class RuleEngine {
  readonly #files: Files;
  readonly #cri: CriClient;
  readonly #own: readonly string[] | undefined;
  readonly #writeLine: LineWriter;
  /** The programs started in each container. */
  readonly #running = new Map<string, readonly Syscall[]>();
  #settings: Settings;
  #state: string;
  #rules: readonly Rule[] = [];

  constructor(process: Process, files: Files, own: readonly string[] | undefined, say: LineWriter) {
    this.#files = files;
    this.#cri = new CriClient(process);
    this.#own = own;
    this.#writeLine = say;
    this.#settings = settingsOf(this.#files);
    this.#state = stateOf(this.#files, this.#settings);
  }

  get sources(): readonly string[] {
    return this.#own ?? this.#settings.rulesFiles;
  }

  /** @returns an error message if the rules are invalid */
  load(): string | undefined {
    const read = readRules(this.#files, this.sources);
    if (!read.ok) return read.error;
    this.#rules = read.value;
    return undefined;
  }

  refresh(): void {
    if (stateOf(this.#files, this.#settings) === this.#state) return;
    this.#settings = settingsOf(this.#files);
    this.#state = stateOf(this.#files, this.#settings);
    const wrong = this.load();
    if (wrong !== undefined) this.#writeLine(wrong);
  }

  /** Attributes a syscall to the newest running program, or else to the container's main process. */
  see(syscall: Syscall, now: Micros): FalcoEvent {
    const { sandbox, container } = syscall;
    const key = `${sandbox.podUid} ${container.name}`;
    const others = (this.#running.get(key) ?? []).filter(({ isOver }) => isOver?.() === false);
    const all = syscall.kind === "start" ? [...others, syscall] : others;
    this.#running.set(key, all);
    const { command = [...container.command, ...container.args].join(" "), tty = false } = all.at(-1) ?? {};
    return { syscall, now, id: "container", command, tty };
  }

  /** Reports the first matching rule. */
  *evaluate(seen: FalcoEvent): Task {
    const { sandbox, container } = seen.syscall;
    const rule = this.#rules.find(({ holds }) => holds((name) => fieldOf(seen, name)));
    if (rule === undefined) return;
    const pods = yield* this.#cri.call("ListPodSandbox", { podUids: [sandbox.podUid] });
    const known = pods.ok ? pods.value[0]?.containers : undefined;
    const { id = "" } =
      known?.find(({ name, attempt }) => name === container.name && attempt === container.attempt) ?? {};
    const { isJson, toOutput, file } = this.#settings;
    const line = lineOf({ ...seen, id }, rule, isJson);
    if (toOutput) this.#writeLine(line);
    if (file !== undefined) this.#files.write(file, `${this.#files.read(file) ?? ""}${line}\n`);
  }
}

/** Watches events until terminated or timed out. @returns an error message if the rules are invalid */
function* watch(
  process: Process,
  files: Files,
  say: LineWriter,
  own?: readonly string[],
  time?: Micros,
  asked?: Future<void>,
): Task<string | undefined> {
  const judge = new RuleEngine(process, files, own, say);
  const wrong = judge.load();
  if (wrong !== undefined) return wrong;
  say(`Falco version: ${VERSION} (x86_64)`);
  for (const path of judge.sources) say(`Loading rules from: ${path}`);
  say("Starting health webserver with threadiness 2, listening on 0.0.0.0:8765");
  say("Enabled event sources: syscall");
  const arrived = new Signal(process.kernel);
  const waiting: FalcoEvent[] = [];
  const stop = watchSyscalls(process.host, (syscall) => {
    // Report one open event for repeated writes to a file.
    const isAgain = ({ syscall: one, now }: FalcoEvent): boolean =>
      now === process.now &&
      one.container === syscall.container &&
      one.kind === syscall.kind &&
      one.path === syscall.path;
    if (syscall.kind === "write" && waiting.slice(-2).some(isAgain)) return;
    waiting.push(judge.see(syscall, process.now));
    arrived.notify();
  });
  const end = time === undefined ? Infinity : process.now + time;
  asked?.addWaiter({ settled: () => arrived.notify() });
  try {
    while (process.now < end && asked?.settled !== true) {
      if (waiting.length === 0 && time === undefined) yield* arrived.wait();
      else if (waiting.length === 0) yield* within(arrived.wait(), end - process.now);
      judge.refresh();
      for (const seen of waiting.splice(0)) yield* judge.evaluate(seen);
    }
  } finally {
    stop();
  }
  return undefined;
}

/** The systemd service. */
export const falcoService: Program = function* falcoService(process) {
  process.memoryBytes = 60 * 1024 * 1024;
  const wrong = yield* watch(process, diskFiles(process.host.disk), (line) => process.print(line));
  if (wrong === undefined) return;
  process.print(`Error: ${wrong}`);
  process.exit(1, "Error");
};

/** `falco`, `falco -M 45 -r my-rules.yaml`, `falco -L` */
export function* falco(io: ShellIo): Task<number> {
  if (io.args.includes("--list")) return yield* sysdig({ ...io, args: ["-l"] });
  const given = options(io.args, {
    flags: "UAbh",
    values: "rMcoV",
    optional: "L",
    long: { version: "v", unbuffered: "U" },
  });
  if (given.problem !== undefined && !io.args.includes("--version"))
    return reportToolError(io, given.problem);
  if (io.args.includes("--version")) {
    io.out(`Falco version: ${VERSION}\n`);
    return 0;
  }
  const own = given.all("r").map((name) => resolvePath(io.cwd, name));
  const names = own.length > 0 ? own : settingsOf(io.files).rulesFiles;
  const checked = given.value("V");
  if (given.has("L") || checked !== undefined) {
    const rules = readRules(
      io.files,
      checked === undefined ? names : [...names, resolvePath(io.cwd, checked)],
    );
    if (!rules.ok) io.err(`Error: ${rules.error}\n`);
    else if (checked !== undefined) io.out(`${checked}: Ok\n`);
    else for (const { name } of rules.value) io.out(`${name}\n`);
    return rules.ok ? 0 : 1;
  }
  const time = given.value("M");
  const seconds = time === undefined ? undefined : (Number(time) || 0) * SECOND;
  const rules = own.length > 0 ? own : undefined;
  const asked = new Future<void>(io.process.kernel);
  if (io.child !== undefined)
    io.child.onSignal = (signal) => {
      if (signal === "TERM") asked.resolve();
      return signal === "TERM";
    };
  const wrong = yield* watch(io.process, io.files, (line) => io.out(`${line}\n`), rules, seconds, asked);
  if (wrong !== undefined) io.err(`Error: ${wrong}\n`);
  return wrong === undefined ? 0 : 1;
}

const DEFAULT_FORMAT = "%evt.time %container.name %proc.name %evt.dir %evt.type %fd.name";

/** `sysdig -M 30 -p '%evt.time,%proc.name' container.name=web`: prints Falco's events, filtered by one rule. */
export function* sysdig(io: ShellIo): Task<number> {
  const given = options(io.args, {
    flags: "lA",
    values: "Mp",
    long: { list: "l", print: "p", unbuffered: "A" },
  });
  if (given.problem !== undefined) return reportToolError(io, given.problem);
  if (given.has("l")) {
    for (const name of FIELD_NAMES) io.out(`${name}\n`);
    return 0;
  }
  const format = given.value("p") ?? "c";
  const output = /^c(?:ontainer)?$/.test(format) ? DEFAULT_FORMAT : format.replace(/^\*/, "");
  const condition = given.rest.join(" ") || "evt.dir = <";
  const rules = JSON.stringify([{ rule: "filter", desc: "filter", condition, output, priority: "NOTICE" }]);
  const files = { ...io.files, read: (path: string) => (path === CONFIGURATION ? "" : rules) };
  const say = (line: string): void => io.out(line.replace(/^(?:\S+: Notice (.*)|.*)$/s, "$1\n").trimStart());
  const time = given.has("M") ? (Number(given.value("M")) || 0) * SECOND : undefined;
  const wrong = yield* watch(io.process, files, say, ["filter"], time);
  return wrong === undefined ? 0 : reportToolError(io, wrong);
}

service.provide({ program: falcoService, files: FALCO });

export const TOOLS: Readonly<Record<string, Tool>> = {
  falco: { run: falco, on: ["master", "worker"] },
  sysdig: { run: sysdig },
};
