import { twinFaults } from "../../scene/twin-faults";
import { Cluster, type ClusterOptions } from "../../sim/cluster/cluster";
import type { Command, History } from "../../sim/cluster/commands";
import { MINUTE, MS, SECOND, type Micros } from "../../sim/kernel/time";
import { LENGTH, type Future, type Setting, type Variation, type What } from "../experiment";
import { isAtRest, memoryInUse } from "./at-rest";
import { fateCommands } from "./fates";
import { settingCommand } from "./settings";
import { withUnjudged } from "./unjudged";
import { verdictOf } from "./verdict";
import { Watch } from "./watch";

/** How often it is looked how all fare… */
const EVERY: Micros = SECOND;
/** …and how often in the first minute, unless a machine is lost: a pod may be replaced in less than a second. */
const CLOSELY: Micros = 100 * MS;

/** What was set takes effect meanwhile: pods are replaced one after the other. */
const SETTLE: Micros = 2 * MINUTE;

/** The moment at which futures part: a history, lived until then. */
export interface Past {
  readonly history: History;
  readonly time: Micros;
}

/** A line that was typed in a future: what it complained of, and whether it has ended. */
export interface TypedLine {
  said: string;
  /** When it last said what it had not said before. */
  news: Micros;
  /** Its exit code; undefined while it runs. */
  code: number | undefined;
}

/** A future ends when all has been as declared for so long, and nothing is waited for. */
const REST: Micros = 30 * SECOND;
/** Others have lasting pressure, or are whatever a lesson says. */
const MAY_REST: ReadonlySet<What["key"]> = new Set(["lose", "drain", "lose-pod", "restart"]);

export interface LifeOptions extends ClusterOptions {
  /** Called at each look. The strip until then is made only for those who ask. */
  readonly onProgress?: (lived: Micros, strip: () => Future["strip"]) => void;
}

/** Lives one future from its very beginning, a stretch at a time: whoever runs it can do other things between. */
export function* liveFuture(
  { history, time }: Past,
  variation: Variation,
  length: Micros = variation.length ?? LENGTH,
  options?: LifeOptions,
): Generator<Cluster, Future, undefined> {
  const cluster = yield* Cluster.relive(history, time, options);
  return yield* liveOn(cluster, cluster.kernel.now, variation, length, options);
}

/** Lives a future from where a cluster stands. @param past when the futures parted */
export function* liveOn(
  cluster: Cluster,
  past: Micros,
  variation: Variation,
  length: Micros,
  options?: LifeOptions,
): Generator<Cluster, Future, undefined> {
  const { kernel } = cluster;
  if (variation.first !== undefined) yield* set(cluster, variation.first);
  const { what } = variation;
  const watch = new Watch(cluster, variation.only, what);
  const faults = twinFaults.get()(cluster);
  const begun = kernel.now;
  const lines: TypedLine[] = [];
  const steps = [...variation.steps].sort((a, b) => a.after - b.after);
  const isClose = what.key !== "lose";
  let restsFrom: Micros | undefined;
  let [memory, busyAt] = [0, 0];
  for (let now = 0; now < length && restsFrom === undefined;) {
    for (let step = steps[0]; step !== undefined && step.after <= now; step = steps[0]) {
      steps.shift();
      const commands = "command" in step ? [step.command] : fateCommands(cluster, step.befalls, step.fate);
      for (const command of commands) carryOut(cluster, command, lines);
    }
    const next = isClose && now < MINUTE ? CLOSELY : EVERY;
    now = Math.min(now + next, length, steps[0]?.after ?? length);
    kernel.runUntil(begun + now);
    watch.look();
    options?.onProgress?.(now, () => watch.strip());
    const before = memory;
    memory = memoryInUse(cluster);
    if (memory > before || steps.length > 0 || lines.some(({ code }) => code === undefined)) busyAt = now;
    const isQuiet = now - Math.max(busyAt, watch.wellSince ?? now) >= REST;
    if (isQuiet && MAY_REST.has(what.key) && isAtRest(cluster)) restsFrom = now;
    yield cluster;
  }
  const verdict = {
    strip: watch.strip(),
    ...verdictOf({ cluster, what, watch, lines, length: restsFrom ?? length }),
  };
  return {
    id: variation.id,
    begins: begun - past,
    length,
    ...(restsFrom !== undefined && { restsFrom }),
    ...verdict,
    ...withUnjudged(verdict, watch, faults, variation.only),
    entries: [...cluster.history.entries],
    hash: cluster.hash(),
  };
}

/** Sets a number, and lets it take effect. A future without it would be told as one with it. */
function* set(cluster: Cluster, setting: Setting): Generator<Cluster, void, undefined> {
  const { kernel, recorded } = cluster;
  recorded.refresh();
  const command = settingCommand(cluster, setting);
  let status = 0;
  if (command !== undefined)
    cluster.onAnswer(carryOut(cluster, command, []), (answer) => ({ status } = answer));
  for (let passed = 0; passed < SETTLE; passed += EVERY) {
    kernel.runUntil(kernel.now + EVERY);
    yield cluster;
  }
  if (status < 200 || status >= 300)
    throw new Error(`${setting.knob} of ${setting.workload} cannot be set: HTTP ${status}`);
}

/** @returns the name by which an answer can be waited for */
function carryOut(cluster: Cluster, given: Command, lines: TypedLine[]): string {
  // Whoever asks in a future that was entered has asked before: no name comes twice.
  const name = `what-if-${cluster.history.entries.length + 1}`;
  const command =
    "id" in given ? { ...given, id: name, ...("session" in given && { session: name }) } : given;
  if (command.type === "shell") {
    const { kernel } = cluster;
    const line: TypedLine = { said: "", news: kernel.now, code: undefined };
    const heard = new Set<string>();
    lines.push(line);
    cluster.machines.terminals.listen(command.id, {
      output: (stream, text) => {
        if (stream === "err") line.said += text;
        if (!heard.has(text)) line.news = kernel.now;
        heard.add(text);
      },
      edit: () => undefined,
      exit: (code) => void (line.code = code),
    });
  }
  const done = cluster.apply(command);
  if (!done.ok) throw new Error(done.error);
  return name;
}
