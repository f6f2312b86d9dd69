/** Runs a small user-written JavaScript, Python or Go program, if all of it is supported. */
import { NO_HTTP, plain } from "../../kit/responses";
import { behaviorWith } from "../../kit/entry";
import { MS, SECOND, TIMED_OUT, within, type Micros, type Task, type Thread } from "../../kit/kernel";
import {
  behave,
  MIB,
  PATH,
  shareOf,
  takeMore,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type OnTerm,
} from "../../kit/runtime";
import { baseName, GO_LOADER, resolvePath, goSourceOf } from "../../kit/shared";
import { FileError, labourOf } from "../../kit/shell";
import { standIn } from "../../kit/stand-in";
import { weightIn } from "./bulk";
import { goNames, readGo } from "./go";
import { nodeNames } from "./node";
import { pythonNames } from "./python";
import { readProgram } from "./statements";
import { UNSUPPORTED, bounded, fieldOf, invoke, Raised, Scope } from "./values";
import { Exit, SERVES, ProgramEnvironment } from "./environment";

export interface Source {
  readonly text: string;
  readonly path: string;
  readonly language: "JavaScript" | "Python" | "Go";
  /** True if the source is the complete program, even if it prints nothing. */
  readonly isWhole?: boolean;
  /** Set if a server loads the module and serves the named application. */
  readonly served?: { readonly name: string; readonly host: string; readonly port: number };
}

/** Maximum number of user function calls per instant of virtual time. */
const MAX_CALLS = 200;

const isFault = (e: unknown): e is FileError | Raised => e instanceof FileError || e instanceof Raised;

/** Runs user code. @returns its result, or the error that it caused */
function attempt<T>({ effort }: Scope, act: () => T): T | Error {
  Object.assign(effort, { left: MAX_CALLS, depth: 0 });
  try {
    return act();
  } catch (e) {
    if (e instanceof Exit || isFault(e)) return e;
    if (e === UNSUPPORTED) return UNSUPPORTED;
    if (e === SERVES) return SERVES;
    throw e;
  }
}

const formatError = (e: FileError | Raised): string =>
  e instanceof FileError
    ? `Error: ${e.message}: '${e.path}'\n`
    : `Traceback (most recent call last):\n${e.message}\n`;

/** @returns whether the stop signal arrived while waiting; a container's PID 1 ignores it */
function* isStoppedIn({ context }: Call, length: Micros): Task<boolean> {
  if (!context.isMain) return (yield* within(context.term, length)) !== TIMED_OUT;
  yield length;
  return false;
}

/** The runtime's baseline memory usage. */
const OWN = 10 * MIB;

/** Python's startup time. */
const PYTHON_BEGINS: Micros = 100 * MS;

/** Minimum interval between loop iterations, in seconds. */
const SHORTEST_PAUSE = 0.1;

/** The minimum number of real iterations that one simulated busy-loop iteration represents. */
const SPINS = 1000;

/** A program's resources, tracked separately because the process may be a shell that outlives the program. */
interface Run extends Call {
  bytes: number;
  readonly timers: Thread[];
}

/** Updates memory usage to the runtime's baseline plus the program's data. */
function weighIn(run: Run, bytes: number): void {
  const more = OWN + bytes - run.bytes;
  run.bytes += more;
  takeMore(run.process, run.context, more);
}

function* repeat(call: Run, scope: Scope, { first, turn }: ProgramEnvironment["turns"][number]): Task {
  const { process, context, err } = call;
  const labour = labourOf(process, { maxCpu: () => shareOf(context, Infinity) });
  const atFirst = weightIn(scope.effort.here);
  let pause: number | Error = first;
  for (; typeof pause === "number"; pause = attempt(scope, turn)) {
    const weight = weightIn(scope.effort.here);
    weighIn(call, pause === 0 ? weight + Math.max(0, weight - atFirst) * SPINS : weight);
    // A loop that never sleeps uses a full CPU.
    if (pause === 0) yield* labour(SHORTEST_PAUSE * SECOND);
    else yield Math.round(Math.min(Math.max(pause || 0, SHORTEST_PAUSE), 1e6) * SECOND);
  }
  if (pause === UNSUPPORTED) return err("what this program does from here on is not modelled\n");
  if (isFault(pause)) err(formatError(pause));
  const code = pause instanceof Exit ? pause.code : 1;
  process.exit(code, code === 0 ? "Completed" : "Error");
}

/** @param weight the program's memory usage when it started serving */
function createHandler(
  call: Run,
  scope: Scope,
  world: ProgramEnvironment,
  weight: number,
): (asked: ProgramRequest) => ProgramResponse {
  const { server } = world;
  return (asked) => {
    if (server === undefined) return NO_HTTP;
    const made = attempt(scope, () => server.handleRequest(asked));
    const now = weightIn(scope.effort.here);
    if (Math.abs(now - weight) > MIB) weighIn(call, now);
    if (!(made instanceof Error)) return made;
    if (isFault(made)) call.err(formatError(made));
    else if (made instanceof Exit) call.process.exit(made.code, made.code === 0 ? "Completed" : "Error");
    else return plain(`${world.hostname}: what this program answers here is not modelled\n`);
    return plain("Internal Server Error\n", 500);
  };
}

/** Runs a program, falling back to a stand-in if it is unsupported. */
export function* runOwn(call: Call, source: Source): Task<number> {
  const run: Run = { ...call, bytes: 0, timers: [] };
  try {
    return yield* interpret(run, source);
  } finally {
    for (const timer of run.timers) timer.cancel();
    takeMore(run.process, run.context, -run.bytes);
  }
}

function* interpret(call: Run, { text, path, language, isWhole = false, served }: Source): Task<number> {
  const [isPython, isGo] = [language === "Python", language === "Go"];
  let said = "";
  const world = new ProgramEnvironment(call, (more) => (said = bounded(said + more)));
  const scope = new Scope();
  const pauses = isPython ? [{ said, length: PYTHON_BEGINS, weight: 0 }] : [];
  world.pause = (length) => {
    pauses.push({ said, length, weight: weightIn(scope.effort.here) });
    said = "";
    world.ahead += length;
  };
  const piped = isPython && call.input.piped && /\bstdin\b/.test(text) ? yield* call.input.rest() : "";
  const input = piped.match(/[^\n]*\n|[^\n]+/g) ?? [];
  const names = isPython
    ? pythonNames(world, served ? "app" : "__main__", input)
    : isGo
      ? goNames(world)
      : nodeNames(world, resolvePath(path, ".."));
  for (const [name, value] of names.fields) scope.names.set(name, value);
  const outcome = attempt(scope, () => {
    (isGo ? readGo(text) : readProgram(text, isPython))(scope);
    if (served) invoke(fieldOf(scope.get(served.name), "run", true), [served.host, served.port]);
    for (const then of world.soon) invoke(then, []);
  });
  const { server, turns } = world;
  const stays = server !== undefined || turns.length > 0;
  // A file with no output or effect may be a placeholder for an application, so run a stand-in.
  const isIdle = outcome === undefined && !stays && said === "" && world.ahead === 0;
  if (outcome === UNSUPPORTED || (isIdle && !isWhole)) return yield* standIn(call);
  world.pause = undefined;
  world.ahead = 0;
  for (const pause of pauses) {
    weighIn(call, pause.weight);
    if (pause.said !== "") call.out(pause.said);
    if (yield* isStoppedIn(call, pause.length)) return 143;
  }
  const weight = weightIn(scope.effort.here);
  if (weight > MIB) weighIn(call, weight);
  call.out(said);
  world.out = call.out;
  if (isFault(outcome)) call.err(formatError(outcome));
  if (outcome instanceof Exit) return outcome.code;
  if (isFault(outcome) || !stays) return Number(outcome !== undefined);
  for (const one of turns) call.timers.push(call.process.spawn("timer", repeat(call, scope, one)));
  // A container's PID 1 receives the stop signal only if it has a handler.
  const handlesTerm = world.onTerm !== undefined || served !== undefined || !call.context.isMain;
  const onTerm: OnTerm = isGo
    ? { kind: "exit", code: 2 }
    : handlesTerm
      ? { kind: "drain", code: 0 }
      : { kind: "ignore" };
  const stop = (): readonly string[] => (attempt(scope, () => invoke(world.onTerm, [])), []);
  const serving = {
    ports: server === undefined ? [] : [server.port],
    addresses: [server?.address],
    onlyTcp: true,
    latency: [300, 2 * MS],
    cpuPerRequest: 500,
    handleRequest: createHandler(call, scope, world, weight),
  } as const;
  call.bytes = 20 * MIB + weight;
  return yield* behave(
    behaviorWith({ startup: 200 * MS, memoryBytes: call.bytes, serving, onTerm, logFormat: { stop } }),
    call,
  );
}

/** Runs an unknown command as a user-compiled program, or else as a stand-in. */
export function compiled(call: Call): Task<number> {
  const name = call.words[baseName(call.words[0] ?? "") === baseName(GO_LOADER) ? 1 : 0] ?? "";
  const folders = [call.cwd, ...(name.includes("/") ? [] : `${PATH}:/go/bin:/`.split(":"))];
  for (const path of folders.map((folder) => resolvePath(folder, name))) {
    const text = call.files.isFile(path) ? goSourceOf(call.files.read(path)) : undefined;
    if (text !== undefined) return runOwn(call, { text, path, language: "Go" });
  }
  return standIn(call);
}
