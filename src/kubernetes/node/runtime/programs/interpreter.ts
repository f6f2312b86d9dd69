import { Future } from "../../../../machine/kernel/future";
import { TIMED_OUT, within, type Task } from "../../../../machine/kernel/task";
import { MS } from "../../../../machine/kernel/time";
import type { Behaviour } from "./behaviour";
import type { Call } from "./call";
import { callsOf, configure } from "./configure";
import { RequestServer } from "./server";
import { leakMemory, shareOf, takeMemory } from "./usage";

/** The polling period while draining. */
const DRAIN_POLL = 5 * MS;
/** The time that a signal handler takes. */
const TERM_MOMENT = 10 * MS;

/** Runs a declarative program, and returns its exit code. */
export function* behave(declared: Behaviour, call: Call): Task<number> {
  const { process, context } = call;
  const printLines = (lines: readonly string[] = []): void => lines.forEach((line) => call.out(`${line}\n`));
  if (declared.versionText !== undefined && call.words.includes("-v")) {
    printLines([declared.versionText]);
    return 0;
  }
  const behaviour = configure(declared, call.variables);
  const { logFormat, serving } = behaviour;
  process.cpuMilli = shareOf(context, behaviour.cpuMilli);
  takeMemory(process, context, behaviour.memoryBytes);
  if (behaviour.leak > 0) process.spawn("leak", leakMemory(process, context, behaviour.leak));
  if (behaviour.startup > 0) {
    const term = yield* within(context.term, behaviour.startup);
    if (term !== TIMED_OUT) return yield* onTerm(call, behaviour, undefined);
  }
  let server: RequestServer | undefined;
  if (serving !== undefined) {
    server = new RequestServer(call, behaviour, serving, callsOf(behaviour, call.variables));
    const error = server.open();
    if (error !== undefined) {
      printLines([error]);
      return 1;
    }
  }
  const standsIn = behaviour.standsIn === true;
  process.view = (server ?? { standsIn }) satisfies ProgramView;
  process.changed();
  printLines(logFormat.start?.(call, serving?.ports ?? []));
  if (behaviour.ends === undefined) yield* context.term;
  else if ((yield* within(context.term, behaviour.ends.after)) === TIMED_OUT) {
    const { code } = behaviour.ends;
    if (logFormat.end !== undefined) printLines([logFormat.end(code)]);
    return code;
  }
  return yield* onTerm(call, behaviour, server);
}

/** A program's observable state. */
export interface ProgramView {
  /** Whether this is a stand-in for an unknown program. */
  readonly standsIn: boolean;
  /** Whether the program is known to serve only TCP. */
  readonly onlyTcp?: boolean;
}

function* onTerm(call: Call, behaviour: Behaviour, server: RequestServer | undefined): Task<number> {
  const { process } = call;
  const { onTerm: action, logFormat } = behaviour;
  if (action.kind === "ignore") {
    yield* new Future<void>(process.kernel);
    return 0;
  }
  for (const line of logFormat.stop?.(process.wallTime) ?? []) call.out(`${line}\n`);
  yield TERM_MOMENT;
  if (action.kind === "drain") {
    while ((server?.inFlight ?? 0) > 0) yield DRAIN_POLL;
  }
  return action.code;
}
