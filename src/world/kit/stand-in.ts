/** A stand-in for an unmodeled program: fits its pod's limits, listens on the declared ports and stays healthy. */
import { behaviorWith } from "./entry";
import { ANY_PORT, MS, SECOND, type Task } from "./kernel";
import { grpcHealthProbe } from "./probes";
import {
  argvOf,
  behave,
  containersOn,
  doesNothing,
  expectedFiles,
  expectedPorts,
  imageOf,
  isExpectedToEnd,
  MIB,
  PLAIN,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type ContainerConfig,
  type Serving,
} from "./runtime";
import { resolvePath } from "./shared";
import { FileError, type Folders } from "./shell";

const PROGRAM = behaviorWith({
  standsIn: true,
  startup: 500 * MS,
  memoryBytes: 24 * MIB,
  logFormat: PLAIN,
});

/** The default memory usage, capped at half the container's limit. */
function fitting({ resources: { memoryLimit } }: ContainerConfig): number {
  return Math.min(PROGRAM.memoryBytes, memoryLimit === 0 ? Infinity : Math.floor(memoryLimit / 2));
}

/** Creates a file if it is missing, ignoring filesystem errors. */
function make(files: Folders, path: string): void {
  try {
    if (!files.isFile(path)) files.write(path, "");
  } catch (e) {
    if (!(e instanceof FileError)) throw e;
  }
}

/** Delays before inspecting the pod's other containers, which have started by then unless a pull is slow. */
const LOOKS_AFTER = [2 * SECOND, 30 * SECOND];

/** Creates the log files that sidecars `tail` on shared volumes. */
function* makeLogs(call: Call): Task {
  const { host, sandbox, container } = call.context;
  for (const pause of LOOKS_AFTER) {
    yield pause;
    for (const { sandbox: of, config } of containersOn(host)) {
      if (of.config !== sandbox || config === container) continue;
      const line = [...config.command, ...config.args].join(" ");
      const path = /\btail\s[^;&|/]*(\/[\w./-]+)(?![\w*$])/.exec(line)?.[1] ?? "";
      const theirs = config.mounts.find(({ containerPath }) =>
        path.startsWith(resolvePath("/", containerPath) + "/"),
      );
      const ours = container.mounts.find(({ hostPath }) => hostPath === theirs?.hostPath);
      if (theirs !== undefined && ours !== undefined)
        make(call.files, resolvePath(ours.containerPath, `./${path.slice(theirs.containerPath.length)}`));
    }
  }
}

/** The duration of a program that runs to completion. */
const RUN = 2 * SECOND;

const ENTRY = "app";
const SHELL = /^(?:\/(?:usr\/)?bin\/)?(?:ba|a)?sh$/;
/** Commands commonly used to debug a container or keep it running. */
const BY_HAND = /^(?:\/(?:usr\/)?bin\/)?(?:(?:ba|a)?sh|curl|dig|nc|nslookup|ping|sleep|wget)$/;

/** Known requirements of an unmodeled program. These are fixed rather than adapted to the pod. */
export interface Facts {
  readonly ports?: readonly number[];
  /** The minimum memory required. */
  readonly memoryBytes?: number;
}

/** Runs under any program name. An exec succeeds immediately and identifies itself as a stand-in. */
export function standIn(call: Call, answer?: Serving["handleRequest"], facts?: Facts): Task<number> {
  // Most images have a command but no entrypoint, so `kubectl run -it NAME --image=… -- bash` replaces it.
  const [own, ...words] = call.words;
  return own === ENTRY && BY_HAND.test(words[0] ?? "") ? call.run(words) : standInThat(call, answer, facts);
}

/** Paths that are clearly intended not to exist, as in lessons on probes. */
const NO_PAGE = /does[-_/]?not[-_/]?exist|non-?exist|no-?such|not-?found|\b(?:wrong|invalid|404)\b/i;

export const standInResponse = (
  { path }: ProgramRequest,
  { context: { sandbox, container } }: Call,
): ProgramResponse =>
  NO_PAGE.test(path)
    ? { status: 404, body: "404 page not found\n" }
    : { status: 200, body: `${sandbox.name} ${container.image}\n` };

/** Runs a stand-in with an optional custom request handler. */
export function* standInThat(call: Call, answer?: Serving["handleRequest"], facts: Facts = {}): Task<number> {
  const { isMain, container, forkedFrom } = call.context;
  // In `migrate && exec serve`, the first stand-in never returns. It stands for both, so it needs the stop signal.
  if (forkedFrom !== undefined) return yield* standInThat({ ...call, context: forkedFrom }, answer, facts);
  // Commands typed into the container's interactive shell must return immediately.
  const isTyped = call.isTerminal && SHELL.test(argvOf(container, imageOf(container)).at(-1) ?? "");
  if (!isMain || isTyped) return yield* doesNothing(call);
  const { memoryBytes = fitting(container) } = facts;
  const program = { ...PROGRAM, memoryBytes };
  if (isExpectedToEnd(container))
    return yield* behave({ ...program, startup: 0, ends: { after: RUN, code: 0 } }, call);
  for (const path of expectedFiles(container)) make(call.files, path);
  if (container.mounts.some(({ readOnly }) => readOnly !== true)) call.process.spawn("logs", makeLogs(call));
  const { exposes = [] } = imageOf(container) ?? {};
  const named = facts.ports ?? [...new Set([...(expectedPorts(container) ?? []), ...exposes])];
  // A Service may target a port that the pod does not declare.
  const isAlone = !call.context.sandbox.hostNetwork && expectedPorts(container) === undefined;
  const ports = isAlone && named.length === 0 ? [ANY_PORT] : named;
  if (ports.length === 0) return yield* behave(program, call);
  const serving = {
    ports,
    latency: [1 * MS, 4 * MS],
    cpuPerRequest: 1 * MS,
    handleRequest: answer ?? standInResponse,
  } as const;
  return yield* behave({ ...program, serving }, call);
}

/** Defaults for an unmodeled image. */
export const UNKNOWN = {
  tools: "teaching",
  entrypoint: [ENTRY],
  anything: standIn,
  programs: { grpc_health_probe: grpcHealthProbe },
} as const;
