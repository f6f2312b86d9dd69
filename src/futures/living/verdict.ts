/** Derives a finished scenario's verdict: its most severe finding, and the reasons. */
import type { Reason, ReasonKey } from "../../scene/why/reasons";
import { whyWorkload, worst as worstOf } from "../../scene/why/workload";
import { sourceOf, subjectOf } from "../../scene/source";
import type { Cluster } from "../../sim/cluster/cluster";
import { SECOND, type Micros } from "../../sim/kernel/time";
import {
  ABOUT_ANSWERS,
  FARES,
  type Fare,
  type Finding,
  type Findings,
  type Future,
  type Ground,
  type Grounds,
  type What,
} from "../experiment";
import { hasFailed, type ShellRun } from "./command-log";
import {
  drainBlockers,
  evictionRefusal,
  rollsAfterGrace,
  waitsForGrace,
  type DrainLog,
} from "./drain-blockers";
import { rolloutStateOf } from "./rollout-state";
import { hasNumber, worse, type Since, type Watch } from "./watch";

/** A workload's availability during the scenario. */
interface Course {
  readonly id: string;
  readonly looks: readonly Since[];
  readonly worst: Fare;
  /** Total time spent unavailable, failing, and in any degraded state. */
  readonly gone: Micros;
  readonly failing: Micros;
  readonly troubled: Micros;
  readonly last: Since;
  /** Peak number of missing replicas. */
  readonly missing: number;
}

/** These describe a state, not its cause. */
const NO_GROUNDS: ReadonlySet<ReasonKey> = new Set(["lacks", "as-declared", "rolling"]);

function courseOf(id: string, looks: readonly Since[], length: Micros): Course {
  const time = (is: (fare: Fare) => boolean): Micros =>
    looks.reduce((sum, { from, fare }, i) => sum + (is(fare) ? (looks[i + 1]?.from ?? length) - from : 0), 0);
  return {
    id,
    looks,
    worst: looks.reduce<Fare>((worst, { fare }) => worse(worst, fare), "declared"),
    gone: time((fare) => fare === "gone"),
    failing: time((fare) => fare === "failing"),
    troubled: time((fare) => fare !== "declared"),
    last: looks.at(-1) as Since,
    missing: Math.max(...looks.map(({ want, ready }) => want - ready)),
  };
}

/** Sorts the worst affected first. */
const byTrouble = (a: Course, b: Course): number =>
  FARES.indexOf(b.worst) - FARES.indexOf(a.worst) ||
  b.gone - a.gone ||
  b.troubled - a.troubled ||
  (a.id < b.id ? -1 : 1);

/** The inputs of a verdict. */
export interface Lived extends DrainLog {
  readonly cluster: Cluster;
  readonly what: What;
  readonly watch: Watch;
  readonly length: Micros;
}

export function verdictOf(
  lived: Lived,
): Pick<Future, "finding" | "grounds" | "undone" | "least" | "worstAt" | "byWorkload" | "blockers"> {
  const all = [...lived.watch.workloads]
    .map(([id, looks]) => courseOf(id, looks, lived.length))
    .filter(({ worst }) => worst !== "declared")
    .sort(byTrouble);
  const troubled = all.filter(({ id }) => lived.watch.isAsked(id));
  const finding = findingOf(lived, troubled);
  const [worst] = troubled;
  return {
    finding,
    grounds: [
      ...groundsOf(lived, finding, troubled),
      ...helpersIn(all.filter(({ id }) => !lived.watch.isAsked(id))),
    ],
    ...(isUndone(lived) && { undone: true, blockers: blockersOf(lived) }),
    byWorkload: Object.fromEntries(
      troubled.map((course) => [course.id, alone({ ...lived, lines: [] }, course)]),
    ),
    least: Object.fromEntries(
      troubled.map(({ id, looks }) => [
        id,
        // A ready replica may be in no Service's endpoints, and a starting one will be ready soon.
        Math.min(...looks.map(({ fare, ready }) => (fare === "gone" ? 0 : Math.max(1, ready)))),
      ]),
    ),
    worstAt: worst?.looks.find(({ fare }) => fare === worst.worst)?.from ?? haltedAt(lived),
  };
}

const drainsOn = (lived: Lived): boolean =>
  lived.what.key === "drain" &&
  lived.lines.some(({ code }) => code === undefined) &&
  waitsForGrace(lived.cluster, lived.what.host, lived);

function isUndone(lived: Lived): boolean {
  const { cluster, what, lines, length } = lived;
  if (drainsOn(lived)) return false;
  // The only shell commands in knob scenarios are drains.
  if (what.key === "drain" || what.key === "set") return lines.some(({ code }) => code !== 0);
  if (what.key !== "restart") return false;
  // A slow rollout keeps reporting progress. `rollout status` fails once a Deployment exceeds its progress deadline.
  const isHalted = ({ progressAt, code }: ShellRun): boolean =>
    code === undefined ? cluster.kernel.now - progressAt >= length / 2 : code !== 0;
  return lines.some(isHalted) && !rollsAfterGrace(cluster, what.workload);
}

function alone(lived: Lived, course: Course): Pick<Future, "finding" | "grounds"> {
  const finding = findingOf(lived, [course]);
  return { finding, grounds: groundsOf(lived, finding, [course]) };
}

function blockersOf(lived: Lived): NonNullable<Future["blockers"]> {
  const { cluster, what } = lived;
  if (what.key === "restart") return { [what.workload]: why(reasonFor(cluster, what.workload)) };
  return what.key === "drain" ? drainBlockers(cluster, what.host, lived) : {};
}

/** Time after the last progress until the blocker is visible. */
const SEEN = 5 * SECOND;

/** The time at which a command stalled without affecting availability; 0 if none did. */
function haltedAt(lived: Lived): Micros {
  const begun = lived.cluster.kernel.now - lived.length;
  const halted = Math.max(...lived.lines.map(({ progressAt }) => progressAt)) - begun + SEEN;
  return isUndone(lived) ? Math.min(halted, lived.length) : 0;
}

const longest = (courses: readonly Course[], time: (course: Course) => Micros): Micros =>
  Math.max(0, ...courses.map(time));

function findingOf(lived: Lived, troubled: readonly Course[]): Finding {
  const named = (is: (course: Course) => boolean): { some: readonly Course[]; names: readonly string[] } => {
    const some = troubled.filter(is);
    return { some, names: some.map(({ id }) => id) };
  };
  const missing = (some: readonly Course[]): number => Math.max(...some.map((course) => course.missing));
  const [worst] = troubled;
  const isAboutAnswers = lived.what.key === "set" && ABOUT_ANSWERS.has(lived.what.knob);
  if (isAboutAnswers && worst !== undefined && worst.failing > 0)
    return { key: "fails", values: { names: [worst.id], ...unanswered(worst, lived.length) } };
  const lost = named(({ last }) => last.fare === "gone");
  if (lost.names.length > 0)
    return { key: "gone-for-good", values: { names: lost.names, after: lived.length } };
  if (isUndone(lived)) {
    const goesOn = lived.lines.some(({ code }) => code === undefined);
    return { key: lived.what.key === "restart" ? "halted" : goesOn ? "stuck" : "refused", values: {} };
  }
  const gone = named((course) => course.gone > 0);
  if (gone.names.length > 0)
    return { key: "gone", values: { names: gone.names, time: longest(gone.some, (one) => one.gone) } };
  const short = named(({ last }) => last.fare !== "declared");
  if (short.names.length > 0) {
    const still = Math.max(1, ...short.some.map(({ last }) => last.want - last.ready));
    return { key: "short-for-good", values: { names: short.names, missing: still, after: lived.length } };
  }
  const { some, names } = named(() => true);
  if (names.length > 0) {
    const time = longest(some, (one) => one.troubled);
    return { key: "short", values: { names, missing: missing(some), time } };
  }
  const frozen = frozenOf(lived);
  return frozen === undefined ? { key: "nothing", values: {} } : { key: "frozen", values: frozen };
}

/** The time during which the cluster could not be changed; undefined if it always could. */
function frozenOf({ watch, length }: Lived): { readonly time?: Micros } | undefined {
  const turns = watch.frozen;
  if (!turns.some(({ is }) => is)) return undefined;
  if (turns.at(-1)?.is === true) return {};
  return {
    time: turns.reduce((sum, { from, is }, i) => sum + (is ? (turns[i + 1]?.from ?? length) - from : 0), 0),
  };
}

function groundsOf(lived: Lived, finding: Finding, troubled: readonly Course[]): readonly Ground[] {
  const grounds = [...mainGrounds(lived, finding, troubled)];
  const told = "names" in finding.values ? finding.values.names.length : 0;
  const count = troubled.length - told;
  if (count > 0) grounds.push({ key: "others", values: { count } });
  if (
    lived.what.key === "restart" &&
    finding.key !== "halted" &&
    lived.lines.some(({ code }) => code === undefined)
  )
    grounds.push({ key: "rolls-on", values: { length: lived.length } });
  const partition =
    lived.what.key === "restart" ? rolloutStateOf(lived.cluster, lived.what.workload).partition : 0;
  if (partition > 0) grounds.push({ key: "partition", values: { partition } });
  if (lived.what.key === "drain" && drainsOn(lived))
    grounds.push(
      { key: "drains-on", values: { length: lived.length } },
      ...why(lingering(lived.cluster, lived.what.host)),
    );
  const frozen = finding.key === "frozen" ? undefined : frozenOf(lived);
  if (frozen !== undefined) grounds.push({ key: "frozen", values: frozen });
  return grounds;
}

function* mainGrounds(lived: Lived, { key }: Finding, troubled: readonly Course[]): Generator<Ground> {
  const { cluster, what, watch, length } = lived;
  const [worst] = troubled;
  const copies = worst?.looks[0]?.ready ?? 0;
  switch (key) {
    case "gone":
      // No machine was lost: the scenario itself hit all replicas at once.
      if (what.key === "set" && what.fate !== "lost") return;
      if (what.key === "restart") yield { key: "ended-first", values: { copies } };
      else if (copies === 1) yield { key: "one-copy", values: {} };
      else if (worst !== undefined && wereTogether(watch.hostsOf(worst.id), what))
        yield { key: "together", values: { copies } };
      else yield* why(worst && reasonFor(cluster, worst.id));
      return;
    case "gone-for-good":
    case "short-for-good": {
      const lacking = key === "short-for-good" ? troubled.filter(({ last }) => last.fare !== "declared") : [];
      const refused = lacking.map(({ id }) => reasonFor(cluster, id)).find((one) => one && isRefused(one));
      const reason = refused ?? (worst && reasonFor(cluster, worst.id));
      if (refused !== undefined) yield { key: "why", values: { reason: refused } };
      else if (worst?.id.startsWith("Pod/")) yield { key: "unkept", values: {} };
      else if (worst && !hasNumber(worst.id)) yield { key: "unled", values: {} };
      else yield* why(reason);
      return;
    }
    case "short": {
      const fails = failuresOf(troubled);
      if (fails !== undefined) yield { key: "fails", values: fails };
      return;
    }
    case "fails":
      if (what.key === "set" && what.fate === "rushed") yield* growth(watch, what.workload);
      else yield { key: "back", values: backOf(worst, length) };
      return;
    case "stuck":
    case "refused": {
      const text = drainError(lived);
      if (text) yield { key: "said", values: { text } };
      else if (what.key === "drain") yield* why(lingering(cluster, what.host));
      return;
    }
    case "halted":
      if (what.key === "restart") yield* why(reasonFor(cluster, what.workload));
      return;
    default:
      if (what.key === "set" && what.fate === "rushed") yield* growth(watch, what.workload);
      if (
        what.key === "lose" &&
        key === "nothing" &&
        !what.hosts.some((host) => watch.hostsOf().includes(host))
      ) {
        const isMaster = what.hosts.some((name) => cluster.kernel.network.hosts.get(name)?.kind === "master");
        yield { key: isMaster ? "other-masters" : "everywhere", values: {} };
      }
  }
}

const why = (reason: Reason | undefined): readonly Ground[] =>
  reason === undefined ? [] : [{ key: "why", values: { reason } }];

/** True if all replicas ran on the removed machines. */
function wereTogether(hosts: readonly string[], what: What): boolean {
  if (what.key === "lose") return hosts.every((host) => what.hosts.includes(host));
  return hosts.length === 1 && (!("host" in what) || hosts[0] === what.host);
}

/** Explains why a terminating pod is still on the machine. */
function lingering(cluster: Cluster, host: string): Reason | undefined {
  const source = sourceOf(cluster, undefined);
  const told = source
    ?.pods()
    .filter(({ metadata, spec }) => spec.nodeName === host && metadata.deletionTimestamp !== undefined);
  return source && told && worstOf(source, told).reasons[0];
}

/** Why an eviction is still refused, or else kubectl's final error. */
function drainError(lived: Lived): string | undefined {
  const { cluster, lines } = lived;
  const refusals = [...cluster.recorded.pods.values()].flatMap(
    (pod) => evictionRefusal(cluster, pod, lived) ?? [],
  );
  return refusals[0] ?? lines.find(hasFailed)?.lastError;
}

/** True if a replacement pod cannot be created or scheduled. */
export const isRefused = ({ key }: Reason): boolean =>
  key === "too-big" || key === "not-made" || key === "fits-nowhere";

/** Outages of system workloads are secondary notes, since few clients use them. */
function* helpersIn(all: readonly Course[]): Generator<Ground> {
  const helpers = all.filter(({ worst }) => worst === "gone");
  if (helpers.length === 0) return;
  const stays = helpers.some(({ last }) => last.fare === "gone");
  const names = helpers.map(({ id }) => id);
  yield {
    key: "helpers",
    values: { names, ...(!stays && { time: longest(helpers, ({ gone }) => gone) }) },
  };
}

/** Requests keep going to dead pods until the cluster detects the failure. */
function failuresOf(troubled: readonly Course[]): Grounds["fails"] | undefined {
  const [worst] = troubled.toSorted((a, b) => b.failing - a.failing);
  const look = worst?.looks.find(({ fare }) => fare === "failing");
  return worst && look && { time: worst.failing, every: Math.round(look.endpoints / look.dead) };
}

/** The duration and share of failed requests. */
function unanswered(
  { looks, failing, gone, last }: Course,
  length: Micros,
): Omit<Findings["fails"], "names"> {
  const time = failing + gone;
  const lost = looks.reduce((sum, { from, fare, dead, endpoints }, i) => {
    const part = fare === "gone" ? 1 : fare === "failing" ? dead / endpoints : 0;
    return sum + part * ((looks[i + 1]?.from ?? length) - from);
  }, 0);
  const goesOn = last.fare === "gone" || last.fare === "failing";
  return { time, every: Math.round(time / lost), ...(goesOn && { after: length }) };
}

/** The change in replica count caused by an autoscaler. */
function* growth(watch: Watch, workload: string): Generator<Ground> {
  const ready = (watch.workloads.get(workload) ?? []).map((look) => look.ready);
  yield { key: "grown", values: { from: ready[0] ?? 0, to: Math.max(...ready) } };
}

/** The time at which the workload fully recovered. */
const backOf = (course: Course | undefined, length: Micros): Grounds["back"] => ({
  length,
  ...(course?.last.fare === "declared" && { time: course.last.from }),
});

/** The workload's current blocker. */
function reasonFor(cluster: Cluster, id: string): Reason | undefined {
  const [kind = "", namespace = "", name = ""] = id.split("/");
  const source = sourceOf(cluster, undefined);
  const keeper = source?.get(subjectOf(kind, namespace, name));
  if (source === undefined || keeper === undefined) return undefined;
  return whyWorkload(source, keeper).reasons.find(({ key }) => !NO_GROUNDS.has(key));
}
