/** Does it hold? */
import type { Finding, Future, Ground, Variation, What } from "../../futures/experiment";
import { isRefused } from "../../futures/living/verdict";
import { byHarm } from "../../futures/rank";
import { groupBy } from "../../shared/group-by";
import { findingText, groundText } from "../../ui/i18n/futures";
import type { Trouble } from "./readiness";
import type { Minimum } from "../input/min-replicas";
import { statusIn } from "../input/baseline";
import { fails, type FutureKind, type Harm, type WorkloadFinding } from "./findings";
import { fixFor } from "./fixes";

/** What a repository asks for. */
export interface Policy {
  readonly minimumOf: (id: string) => Minimum;
  /** "all" while one is written. */
  readonly baseline: readonly Harm[] | "all";
}

export interface Judged {
  readonly what: string;
  readonly future: Future;
  readonly holds: boolean;
  /** What follows, and why. */
  readonly sentences: readonly string[];
  readonly findings: readonly WorkloadFinding[];
}

const statusOf = (harm: Harm, { baseline }: Policy): WorkloadFinding["status"] =>
  baseline === "all" ? "known" : statusIn(baseline, harm);

export function judgedTrouble({ id, reasons }: Trouble, policy: Policy): WorkloadFinding {
  const harm: Harm = { workload: id, future: "apply", kind: "never-works", endless: true };
  return {
    ...harm,
    status: statusOf(harm, policy),
    futures: [],
    sentences: reasons,
    fix: fixFor(harm, [], false),
  };
}

function kindOf(what: What): FutureKind {
  if (what.key === "drain" || what.key === "restart" || what.key === "lose-pod") return what.key;
  return what.key === "lose" && what.zone !== undefined ? "lose-zone" : "lose";
}

/** A harm, with what there is to say of it. */
interface Told extends Omit<Harm, "future"> {
  /** None where nothing happened to it: it had too few copies before. */
  readonly finding?: Finding;
  readonly grounds: readonly Ground[];
}

function* harmsIn(
  what: What,
  future: Future,
  copies: ReadonlyMap<string, number>,
  policy: Policy,
): Generator<Told> {
  if (future.undone) yield* blocking(what, future);
  for (const [workload, ready] of copies) {
    const least = Math.min(ready, future.least[workload] ?? ready);
    const { copies: needed, isExcused } = policy.minimumOf(workload);
    const own = future.byWorkload?.[workload];
    const told = { workload, least, grounds: [], ...own };
    if (least < (isExcused ? 1 : needed))
      yield {
        ...told,
        kind: "too-few-replicas",
        endless: copiesAtEnd(ready, own?.finding) < Math.max(1, needed),
      };
    // One that has too few to the end is told once.
    if (own !== undefined && lacksRoom(own) && copiesAtEnd(ready, own.finding) >= needed)
      yield { ...told, kind: "not-replaced", endless: true };
  }
}

function copiesAtEnd(ready: number, finding: Finding | undefined): number {
  if (finding?.key === "gone-for-good") return 0;
  return finding?.key === "short-for-good" ? ready - finding.values.missing : ready;
}

/** Stands for a workload where no pod is to blame, as when the API is gone. */
const CLUSTER = "Cluster/kube-system/control-plane";

function* blocking(what: What, future: Future): Generator<Told> {
  const isRollout = what.key === "restart";
  const key = isRollout ? "halted" : future.finding.key === "refused" ? "refused" : "stuck";
  const blockers = Object.entries(future.blockers ?? {});
  if (blockers.length === 0) blockers.push([CLUSTER, future.grounds]);
  for (const [workload, grounds] of blockers)
    yield {
      workload,
      kind: isRollout ? "rollout-hangs" : "blocks-drain",
      endless: true,
      finding: { key, values: {} },
      grounds,
    };
}

export function judgedFuture(
  { what }: Variation,
  future: Future,
  copies: ReadonlyMap<string, number>,
  policy: Policy,
): Judged {
  const findings = [...harmsIn(what, future, copies, policy)].map(
    ({ finding, grounds, ...rest }): WorkloadFinding => {
      const harm = { ...rest, future: kindOf(what) };
      const { copies: needed, isExcused } = policy.minimumOf(harm.workload);
      const ready = copies.get(harm.workload) ?? 0;
      const isBelow = harm.kind === "too-few-replicas" && needed > 1;
      return {
        ...harm,
        status: isExcused && harm.least !== undefined ? "excused" : statusOf(harm, policy),
        futures: [whatText(what)],
        sentences: [
          ...(finding === undefined ? [] : sentencesOf(finding, grounds)),
          ...(isBelow ? [`It needs ${needed} working replicas, and has ${harm.least} at worst.`] : []),
        ],
        fix: fixFor(harm, grounds, ready > Math.max(1, needed)),
      };
    },
  );
  const below = findings.filter(({ kind }) => kind === "too-few-replicas");
  const fewer = [...groupBy(below, ({ workload }) => policy.minimumOf(workload).copies)].flatMap(
    ([needed, some]) => {
      const names = some.map(({ workload, least }) => `${workload.split("/").at(-1)} (${least})`);
      return needed > 1 ? `Fewer than ${needed} copies work of ${names.join(", ")}.` : [];
    },
  );
  const affected = Object.keys(future.least).map((id) => id.slice(id.indexOf("/") + 1));
  return {
    what: whatText(what),
    future,
    holds: future.finding.key !== "no-verdict" && !findings.some(fails),
    sentences: [
      ...sentencesOf(future.finding, future.grounds),
      ...fewer,
      ...(affected.length > 1 ? [`Affected: ${affected.join(", ")}.`] : []),
    ],
    findings,
  };
}

/** Who tries manifests asks for them alone, not for the cluster's helpers. */
const sentencesOf = (finding: Finding, grounds: readonly Ground[]): readonly string[] =>
  [findingText(finding), ...grounds.filter(({ key }) => key !== "helpers").map(groundText)].map(asSentence);

function whatText(what: What): string {
  switch (what.key) {
    case "lose":
      return `without ${what.zone ?? what.hosts.join(", ")}`;
    case "drain":
      return `${what.host} drained`;
    case "fill-disk":
      return `${what.host} with a full disk`;
    case "lose-pod":
      return `${what.workload.split("/").at(-1)} loses a pod`;
    case "restart":
      return `${what.workload.split("/").at(-1)} rolled out anew`;
    case "told":
      return what.text;
    case "set":
      return `${what.workload.split("/").at(-1)} with ${what.knob} ${what.value ?? "as it is"}`;
  }
}

export const asSentence = (text: string): string => (/[.!?”]$/.test(text) ? text : `${text}.`);

const lacksRoom = ({ finding, grounds }: Pick<Future, "finding" | "grounds">): boolean =>
  finding.key === "short-for-good" &&
  grounds.some((ground) => ground.key === "why" && isRefused(ground.values.reason));

/** For `sort`: what does not hold comes first, then the worst. */
export const byVerdict = (a: Judged, b: Judged): number =>
  Number(a.holds) - Number(b.holds) || byHarm(a.future, b.future);
