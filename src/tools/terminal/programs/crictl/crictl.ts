/** crictl: inspects a node's container runtime without the API server. */
import { goFlags, tryGoFlags } from "../../../../shared/programs/go-flags";
import { own } from "../../../../shared/data/own";
import { formatMicroTime } from "../../../../shared/time/time";
import { KUBERNETES_VERSION, minorOf } from "../../../../shared/kubernetes/version";
import { durationOrProblem } from "../../../kubectl/cli/duration";
import { compileTemplate } from "../../../kubectl/print/template/execute";
import { TemplateError } from "../../../kubectl/print/template/parse";
import { toYaml } from "../../../kubectl/print/yaml";
import { parseGoDuration } from "../../../../shared/time/go-duration";
import { CriClient, criErrorText } from "../../../../kubernetes/node/runtime/cri/client";
import { logPath } from "../../../../kubernetes/node/runtime/cri/log-file";
import type { ImageRecord } from "../../../../kubernetes/node/runtime/cri/types";
import { relayLocalSession } from "../../../kubectl/commands/local-session";
import type { Task } from "../../../../machine/kernel/task";
import { MS, SECOND } from "../../../../machine/kernel/time";
import type { ShellIo } from "../../../../machine/userland/shell/shell-io";
import { all, allPods, Fatal, named, namedContainers, namedPods, type Call } from "./call";
import { create, runPod, start } from "./create";
import {
  containerDetails,
  containerLabels,
  containerRecord,
  imageRecord,
  podDetails,
  podLabels,
  podRecord,
} from "./records";
import { print, printContainers, printImages, printPods, sandboxOf } from "./tables";

/** Flags that precede the subcommand. Endpoint flags are accepted but ignored. */
const GLOBAL_FLAGS = `config,c= debug,D enable-tracing image-endpoint,i= max-retries= profile-cpu= profile-mem=
  runtime-endpoint,r= timeout,t= tracing-endpoint= tracing-sampling-rate-per-million= version,v`;
const INSPECT_FLAGS = "quiet,q output,o= template=";
const LIST_FLAGS = "quiet,q latest,l last,n= no-trunc name= namespace= state,s= label= id= output,o=";

type Command = readonly [run: (call: Call) => Task, flags: string, about: string];

const COMMANDS: Readonly<Record<string, Command>> = {
  config: [config, "set= get=", "Get and set crictl client configuration options"],
  create: [create, "with-pull", "Create a new container"],
  exec: [exec, "interactive,i tty,t sync,s timeout=", "Run a command in a running container"],
  images: [images, "quiet,q no-trunc digests output,o=", "List images"],
  info: [info, "output,o=", "Display information of the container runtime"],
  inspect: [inspect, INSPECT_FLAGS, "Display the status of one or more containers"],
  inspecti: [inspectImages, INSPECT_FLAGS, "Return the status of one or more images"],
  inspectp: [inspectPods, INSPECT_FLAGS, "Display the status of one or more pods"],
  logs: [logs, "follow,f previous,p timestamps,t tail= since=", "Fetch the logs of a container"],
  pods: [pods, LIST_FLAGS, "List pods"],
  ps: [containers, `${LIST_FLAGS} all,a pod,p= image=`, "List containers"],
  pull: [pull, "", "Pull an image from a registry"],
  rm: [remove, "force,f all,a", "Remove one or more containers"],
  rmi: [removeImages, "all,a prune,q", "Remove one or more images"],
  rmp: [removePods, "force,f all,a", "Remove one or more pods"],
  runp: [runPod, "runtime,r=", "Run a new pod"],
  start: [start, "", "Start one or more created containers"],
  stats: [stats, "all,a output,o=", "List container(s) resource usage statistics"],
  stop: [stop, "timeout,t=", "Stop one or more running containers"],
  stopp: [stopPods, "", "Stop one or more running pods"],
  version: [version, "", "Display runtime version information"],
};

const USAGE = `NAME:
   crictl - client for CRI

USAGE:
   crictl [global options] command [command options] [arguments...]

COMMANDS:
${Object.entries(COMMANDS)
  .map(([name, [, , about]]) => `   ${name.padEnd(10)} ${about}\n`)
  .join("")}`;

export function* crictl(io: ShellIo): Task<number> {
  const first = goFlags(io.args, GLOBAL_FLAGS, { oneDash: true, stopsAtFirstArgument: true });
  const [verb = "", ...args] = first.rest;
  const command = own(COMMANDS, /^im(?:g|age)$/.test(verb) ? "images" : verb);
  if (verb === "" && first.has("version")) {
    io.out(`crictl version v${minorOf(KUBERNETES_VERSION)}.0\n`);
    return 0;
  }
  if (command === undefined || io.args.includes("--help")) {
    io.out(USAGE);
    return verb === "" || command !== undefined ? 0 : 1;
  }
  const [run, flags] = command;
  const style = { oneDash: true, stopsAtFirstArgument: verb === "exec" };
  const parsed = tryGoFlags(args, `${flags} runtime-endpoint,r=`, style);
  const cri = new CriClient(io.process);
  const request: Call["callRuntime"] = function* ask(method, params) {
    const response = yield* cri.call(method, params);
    if (response.ok) return response.value;
    const away = response.error.code === "Unavailable" ? "validate service connection: " : "";
    throw new Fatal(away + criErrorText(response.error));
  };
  try {
    if (parsed.problem !== undefined) throw new Fatal(parsed.problem);
    yield* validateConnection(io, cri, first.value("timeout"));
    yield* run({ io, cri, flags: parsed, callRuntime: request });
    return 0;
  } catch (e) {
    if (e instanceof Ended) return e.code;
    if (!(e instanceof Fatal || e instanceof TemplateError)) throw e;
    const seconds = Math.floor((io.process.now - io.process.startedAt) / SECOND);
    io.err(`FATA[${String(seconds).padStart(4, "0")}] ${e.message}\n`);
    return 1;
  }
}

/** Real crictl always validates the connection first. This does so only if the runtime is frozen. */
function* validateConnection(io: ShellIo, cri: CriClient, flag = ""): Task {
  if (io.process.host.processes.get("containerd")?.frozen !== true) return;
  const written = /^timeout: *(\d+)/m.exec(io.files.read("/etc/crictl.yaml") ?? "")?.[1];
  const timeout = Math.max(0, parseGoDuration(flag) ?? 0) || (Number(written) || 2) * SECOND;
  const response = yield* cri.call("Status", {}, { timeout });
  const what = 'validate CRI v1 runtime API for endpoint "unix:///run/containerd/containerd.sock"';
  if (!response.ok) throw new Fatal(`validate service connection: ${what}: ${criErrorText(response.error)}`);
}

/** Carries the exit code of a command that was run in a container. */
class Ended extends Error {
  readonly code: number;

  constructor(code: number) {
    super();
    this.code = code;
  }
}

/** Prints JSON, YAML or template output if requested. @returns whether it printed */
function written({ io, flags }: Call, value: () => object, defaultFormat = "table"): boolean {
  const format = flags.value("output") ?? defaultFormat;
  if (format === "table") return false;
  const json = JSON.stringify(value(), null, 2);
  if (format === "json") io.out(`${json}\n`);
  else if (format === "yaml") io.out(toYaml(JSON.parse(json)));
  else if (format === "go-template")
    io.out(`${compileTemplate(flags.value("template") ?? "", true)(JSON.parse(json))}\n`);
  else throw new Fatal(`unsupported output format "${format}"`);
  return true;
}

const isLike = (text: string, wanted: string | undefined): boolean =>
  text.toLowerCase().includes((wanted ?? "").replace(/^\^|\$$/g, "").toLowerCase());

/** The number of most recent items requested, or Infinity for all. */
function limitOf({ flags }: Call): number {
  const last = flags.value("last") ?? "0";
  if (!/^[-+]?\d+$/.test(last)) throw new Fatal(`invalid value "${last}" for flag -n: parse error`);
  return Number(last) > 0 ? Number(last) : flags.has("latest") ? 1 : Infinity;
}

function* containers(call: Call): Task {
  const { io, flags } = call;
  const state = flags.value("state");
  const found = (yield* all(call)).filter(
    ({ pod, container: c }) =>
      (flags.has("all") || limitOf(call) < Infinity || state !== undefined || c.state === "RUNNING") &&
      isLike(c.state, state) &&
      isLike(c.name, flags.value("name")) &&
      isLike(c.image, flags.value("image")) &&
      isLike(pod.sandboxes[0]?.config.namespace ?? "", flags.value("namespace")) &&
      flags.all("label").every((pair) => hasLabel(containerLabels({ pod, container: c }), pair)) &&
      c.id.startsWith(flags.value("id") ?? "") &&
      c.sandboxId.startsWith(flags.value("pod") ?? ""),
  );
  const shown = found.slice(0, limitOf(call));
  if (written(call, () => ({ containers: shown.map(containerRecord) }))) return;
  if (flags.has("quiet")) for (const { container } of shown) io.out(`${container.id}\n`);
  else printContainers(io, shown);
}

/** Matches a label filter: `key=value` or just `key`. */
function hasLabel(labels: Readonly<Record<string, string>>, pair: string): boolean {
  const [key = "", value] = pair.split(/=(.*)/s);
  return value === undefined ? labels[key] !== undefined : labels[key] === value;
}

function* pods(call: Call): Task {
  const { io, flags } = call;
  const state = flags.value("state")?.toUpperCase();
  const found = (yield* allPods(call)).filter(
    (sandbox) =>
      isLike(sandbox.config.name, flags.value("name")) &&
      isLike(sandbox.config.namespace, flags.value("namespace")) &&
      sandbox.id.startsWith(flags.value("id") ?? "") &&
      (state === undefined || sandbox.state === state) &&
      flags.all("label").every((pair) => hasLabel(podLabels(sandbox), pair)),
  );
  const shown = found.slice(0, limitOf(call));
  if (written(call, () => ({ items: shown.map(podRecord) }))) return;
  if (flags.has("quiet")) for (const { id } of shown) io.out(`${id}\n`);
  else printPods(io, shown);
}

function* inspect(call: Call): Task {
  const known = yield* call.callRuntime("ContainerDetails", {});
  for (const one of yield* namedContainers(call)) {
    const details = known.find(({ id }) => id === one.container.id);
    written(call, () => containerDetails(one, details, (path) => call.io.files.read(path)), "json");
  }
}

function* inspectPods(call: Call): Task {
  for (const one of yield* namedPods(call)) written(call, () => podDetails(one), "json");
}

function* logs(call: Call): Task {
  const { io, flags } = call;
  const [found] = yield* namedContainers(call);
  const config = found && sandboxOf(found)?.config;
  if (found === undefined || config === undefined) return;
  const { name, attempt } = found.container;
  const path = logPath(config, name, attempt - (flags.has("previous") ? 1 : 0));
  const lines = (): readonly string[] => (io.files.read(path) ?? "").split("\n").slice(0, -1);
  // Each CRI log line starts with a timestamp, a stream name and a tag.
  const show = (line: string): void =>
    io.out(
      `${flags.has("timestamps") ? line.replace(/^(\S+) \S+ \S+/, "$1") : line.replace(/^(?:\S+ ){3}/, "")}\n`,
    );
  const tail = flags.value("tail");
  const age = durationOrProblem(flags.value("since") ?? "");
  const since =
    typeof age === "string" ? (flags.value("since") ?? "") : formatMicroTime(io.process.wallTime - age);
  let shown = lines();
  for (const line of tail === undefined ? shown : shown.slice(-Number(tail) || shown.length))
    if (line >= since) show(line);
  while (flags.has("follow")) {
    yield 100 * MS;
    const now = lines();
    const last = shown.at(-1);
    for (const line of last === undefined ? now : now.slice(now.lastIndexOf(last) + 1)) show(line);
    shown = now;
  }
}

function* exec(call: Call): Task {
  const { io, cri, flags } = call;
  const [id = "", ...command] = flags.rest;
  const [found] = named(
    { ...call, flags: { ...flags, rest: id === "" ? [] : [id] } },
    yield* all(call),
    ({ container }) => container.id,
    "container",
  );
  if (found === undefined) return;
  if (command.length === 0) throw new Fatal("exec: no command specified");
  const session = { stdin: flags.has("interactive"), tty: flags.has("tty") && !io.input.piped };
  const exchange = cri.session({ method: "Exec", containerId: found.container.id, command, ...session });
  const code = yield* relayLocalSession(io, exchange, session);
  if (code !== 0) throw new Ended(code);
}

function* stop(call: Call): Task {
  const timeout = (Number(call.flags.value("timeout")) || 0) * SECOND;
  for (const { container } of yield* namedContainers(call)) {
    yield* call.callRuntime("StopContainer", { containerId: container.id, timeout });
    call.io.out(`${container.id}\n`);
  }
}

function* remove(call: Call): Task {
  const { io, flags, callRuntime } = call;
  for (const { container } of flags.has("all") ? yield* all(call) : yield* namedContainers(call)) {
    const containerId = container.id;
    if (container.state === "RUNNING") {
      if (!flags.has("force")) throw new Fatal(`container "${containerId}" is running, please stop it first`);
      yield* callRuntime("StopContainer", { containerId, timeout: 0 });
    }
    yield* callRuntime("RemoveContainer", { containerId });
    io.out(`${containerId}\n`);
  }
}

function* stopPods(call: Call): Task {
  for (const { id } of yield* namedPods(call)) {
    yield* call.callRuntime("StopPodSandbox", { sandboxId: id });
    call.io.out(`Stopped sandbox ${id}\n`);
  }
}

function* removePods(call: Call): Task {
  const { io, flags, callRuntime } = call;
  for (const { id, state } of flags.has("all") ? yield* allPods(call) : yield* namedPods(call)) {
    if (state === "READY") {
      if (!flags.has("force")) throw new Fatal(`sandbox "${id}" is running, please stop it first`);
      yield* callRuntime("StopPodSandbox", { sandboxId: id });
    }
    yield* callRuntime("RemovePodSandbox", { sandboxId: id });
    io.out(`Removed sandbox ${id}\n`);
  }
}

function* images(call: Call): Task {
  const { io, flags, callRuntime } = call;
  const name = flags.rest.find((word) => word !== "ls" && word !== "list");
  const found = (yield* callRuntime("ListImages", {})).filter((image) => isNamed(image, name));
  if (written(call, () => ({ images: found.map(imageRecord) }))) return;
  if (flags.has("quiet")) for (const { id } of found) io.out(`${id.replace(/^.*@/, "")}\n`);
  else printImages(io, found);
}

/** Matches an image by name (`nginx`), name and tag (`nginx:1.28`), or ID prefix. */
function isNamed({ reference, id }: ImageRecord, name: string | undefined): boolean {
  if (name === undefined) return true;
  const short = reference.replace(/^docker\.io\/(?:library\/)?/, "");
  return (
    [reference, short].some((one) => one === name || one.startsWith(`${name}:`)) || id.includes(`:${name}`)
  );
}

function* pull({ io, flags, callRuntime }: Call): Task {
  const [image] = flags.rest;
  if (image === undefined) throw new Fatal("image name cannot be empty");
  const { id } = yield* callRuntime("PullImage", { image, podUid: "" });
  io.out(`Image is up to date for ${id}\n`);
}

function* inspectImages(call: Call): Task {
  const there = yield* call.callRuntime("ListImages", {});
  for (const name of call.flags.rest) {
    const found = there.find((image) => isNamed(image, name));
    if (found === undefined) throw new Fatal(`no such image "${name}" present`);
    written(call, () => ({ status: imageRecord(found) }), "json");
  }
}

function* removeImages(call: Call): Task {
  const { io, flags, callRuntime } = call;
  const there = yield* callRuntime("ListImages", {});
  const used = new Set((yield* all(call)).map(({ container }) => container.imageId));
  const chosen = there.filter(({ id }) => flags.has("all") || (flags.has("prune") && !used.has(id)));
  for (const name of [...flags.rest, ...chosen.map(({ reference }) => reference)]) {
    const found = there.filter((image) => isNamed(image, name));
    if (found.length === 0) throw new Fatal(`no such image ${name}`);
    for (const { reference } of found) {
      yield* callRuntime("RemoveImage", { image: reference });
      io.out(`Deleted: ${reference}\n`);
    }
  }
}

function* stats({ io, callRuntime }: Call): Task {
  const rows = (yield* callRuntime("ContainerStats", {})).map(({ id, name, cpuMilli, memoryBytes }) => [
    id.slice(0, 13),
    name,
    (cpuMilli / 10).toFixed(2),
    `${(memoryBytes / 1e6).toPrecision(4)}MB`,
  ]);
  print(io, [["CONTAINER", "NAME", "CPU %", "MEM"], ...rows]);
}

function* info({ io, callRuntime }: Call): Task {
  const { runtime, network } = yield* callRuntime("Status", {});
  const conditions = [
    ["RuntimeReady", runtime],
    ["NetworkReady", network],
  ] as const;
  const status = {
    conditions: conditions.map(([type, { ready, reason, message }]) => ({
      message,
      reason,
      status: ready,
      type,
    })),
  };
  io.out(`${JSON.stringify({ status }, null, 2)}\n`);
}

/** `crictl config --set NAME=VALUE`, `crictl config NAME VALUE`, `crictl config --get NAME` */
function* config({ io, flags }: Call): Task {
  const path = "/etc/crictl.yaml";
  const pairs = (text: string): [string, string][] =>
    Array.from(text.matchAll(/^([\w-]+)[:= ] *(.*)$/gm), ([, name = "", value = ""]) => [name, value]);
  const assignments = [...flags.all("set").flatMap((list) => list.split(",")), flags.rest.join(" ")];
  const settings = new Map([...pairs(io.files.read(path) ?? ""), ...pairs(assignments.join("\n"))]);
  const requestedKey = flags.value("get");
  if (requestedKey !== undefined) io.out(`${settings.get(requestedKey) ?? ""}\n`);
  else io.files.write(path, Array.from(settings, ([name, value]) => `${name}: ${value}\n`).join(""));
}

function* version({ io, callRuntime }: Call): Task {
  yield* callRuntime("Status", {});
  io.out("Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v2.2.0\nRuntimeApiVersion:  v1\n");
}
