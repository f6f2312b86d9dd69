/**
 * Adds the broken links and diagnoses of the displayed scene to the reasons of Why. The scene is recorded, so this
 * also works in the past, where the worker no longer knows which ports were open.
 */
import { isOfEtcdData } from "../../../../shared/contracts/etcd-data";
import type { Problem, DiagnosisValues } from "../../../../scene/model/problems";
import type { Reason, ReasonKey, Why } from "../../../../scene/why/reasons";
import type { Scene } from "../../../worker/protocol/protocol";

type Entity = Readonly<{ kind: string; id: string }>;

const MAX_LINKS = 3;

/** The worker's reasons that a link repeats, or that would mislead beside it. */
const REPLACED: { readonly [Key in Problem["key"]]?: readonly ReasonKey[] } = {
  "closed-port": ["serves"],
  "wrong-protocol": ["serves"],
  "broken-alias": ["external-name"],
  "unknown-port-name": ["port-not-found"],
  "no-controller": ["no-class", "unknown-class", "no-controller"],
  "broken-backend": ["broken-backend"],
  "volume-mismatch": ["unbound"],
  "claim-blocked": ["claim-blocked"],
  "no-scale-target": ["names-missing"],
};

/** All of the worker's reasons that give a link away. */
const REVEALING: ReadonlySet<ReasonKey> = new Set<ReasonKey>([
  ...Object.values(REPLACED).flat(),
  "selects-none",
  "matches-none",
  "service-elsewhere",
  "leads-nowhere",
  "in-its-words",
  "no-claim",
  "not-made",
  "cannot-start",
]);

/** The ids that an entity has as the end of a link. */
function idsOf({ kind, id }: Entity, { pods, services, workloads, volumes }: Scene): readonly string[] {
  const claimsOf = (uids: readonly string[]): string[] =>
    Object.values(volumes).flatMap(({ pod, namespace, name }) =>
      uids.includes(pod) ? `PersistentVolumeClaim/${namespace}/${name}` : [],
    );
  if (kind === "workload") return [id, ...claimsOf(workloads[id]?.pods ?? [])];
  if (kind === "pod") return [pods[id]?.workload ?? "", ...claimsOf([id])];
  if (kind !== "service") return [];
  const { backends } = services[id] ?? {};
  return backends ? [id, ...backends.map((backend) => `Service/${backend}`)] : [`Service/${id}`];
}

function linksOf(entity: Entity, links: readonly Problem[], scene: Scene): readonly Problem[] {
  if (entity.kind === "host")
    return entity.id === "users" ? links.filter(({ failsUsers }) => failsUsers) : [];
  const ids = idsOf(entity, scene);
  const isSubject = ({ subject }: Problem): boolean =>
    subject.kind === entity.kind && subject.id === entity.id;
  const concerns = ({ key, link }: Problem): boolean =>
    ids.includes(link?.from ?? "")
      ? // Another pod of the workload waits.
        key !== "pods" || entity.kind !== "pod" || scene.pods[entity.id]?.blocker !== undefined
      : entity.kind !== "pod" && ids[0] === link?.to;
  return [...links.filter(isSubject), ...links.filter((one) => !isSubject(one) && concerns(one))];
}

/** The worker's reasons that say the same as a diagnosis under another key. */
const SAID_BY: { readonly [Key in keyof DiagnosisValues]?: ReasonKey } = {
  "bad-image": "no-image",
  "probe-silent": "probe",
  "no-node-label": "needs-label",
  "volume-in-use": "attached-elsewhere",
  "grant-gap": "forbidden",
  "no-binding": "forbidden",
};

/** A problem of pods names only the first of them. */
function isAbout({ kind, id }: Entity, { key, subject, failsUsers }: Problem, { pods }: Scene): boolean {
  if (subject.id === id || (id === "users" && failsUsers)) return true;
  const first = pods[subject.id];
  const workload = first?.workload ?? subject.id;
  if (kind === "workload") return id === workload;
  const pod = pods[id];
  if (pod?.workload !== workload || key === "create-failed") return false;
  return first === undefined || (pod.look === first.look && pod.revision === first.revision);
}

/** Adds what the worker's reasons lack: the cause, or only its field. The cause precedes a quoted message. */
function withDiagnosis(reasons: readonly Reason[], problem: Problem): readonly Reason[] {
  const { key, diagnosis, check } = problem;
  if (key === "failing-call") return [...linesOf(problem).slice(0, diagnosis ? 2 : 1), ...reasons];
  if (diagnosis === undefined || diagnosis.key === "reported") return withField(reasons, problem);
  const [first] = reasons;
  const isQuoted = first !== undefined && "message" in first.values && first.values.message !== "";
  const cause: Reason = { key: "diagnosis", values: { problem, isFieldOnly: false } };
  const same = reasons.findIndex((one) => one.key === diagnosis.key);
  if (same > 0 && isQuoted) return [cause, ...reasons.toSpliced(same, 1)];
  if (same >= 0) return check ? reasons.with(same, cause) : reasons;
  if (reasons.some((one) => one.key === SAID_BY[diagnosis.key])) return withField(reasons, problem, 2);
  return reasons.toSpliced(isQuoted || (check && first?.key === "crashes") ? 0 : 1, 0, cause);
}

const withField = (reasons: readonly Reason[], problem: Problem, index = 1): readonly Reason[] =>
  problem.diagnosis && problem.check
    ? reasons.toSpliced(index, 0, { key: "diagnosis", values: { problem, isFieldOnly: true } })
    : reasons;

const linesOf = (problem: Problem): Reason[] => [
  { key: "broken-link", values: { problem } },
  { key: "link-detail", values: { problem } },
];

/** These name a cause, or its cure, even if no link is broken. */
const CAUSES: ReadonlySet<ReasonKey> = new Set(["obstacle", "drain-blocked", "drain-waits"]);

/** These would call a failing component fine, or stopped on purpose. */
const UNTRUE_OF_FAILURE: ReadonlySet<ReasonKey> = new Set(["not-started", "stands-by", "runs", "leads"]);

/** The problem is the headline, and its diagnosis follows. A machine's Why has those of its components. */
function withComponents(why: Why, entity: Entity, problems: readonly Problem[]): Why {
  const own = problems.filter(
    ({ diagnosis, subject }) =>
      diagnosis?.key === "component" && [subject.id, diagnosis.values.host].includes(entity.id),
  );
  if (own.length === 0) return why;
  const isKept = ({ key }: Reason): boolean => !UNTRUE_OF_FAILURE.has(key);
  const really = why.really.filter(
    (one) => isKept(one) && (entity.kind === "host" || one.key !== "process-down"),
  );
  const lines = own.flatMap((problem): Reason[] => [
    { key: "broken-link", values: { problem } },
    { key: "diagnosis", values: { problem } },
  ]);
  return { ...why, really: [...lines, ...really], reasons: why.reasons.filter(isKept) };
}

/** True if the entity is one of the processes that a problem of etcd's data is about. */
const hasPart = ({ key, values, subject }: Problem, { id }: Entity): boolean =>
  key === "stale-cache"
    ? values.processes.includes(id)
    : id === subject.id || (key === "etcd-split" && id.endsWith("/etcd"));

/** @param conceals true while an incident or a question is open */
export function withLinks(
  why: Why,
  entity: Entity,
  problems: readonly Problem[],
  scene: Scene,
  conceals: boolean,
): Why {
  const links = linksOf(
    entity,
    problems.filter(({ link }) => link),
    scene,
  ).slice(0, MAX_LINKS);
  if (conceals) {
    const isShown = ({ key }: Reason): boolean =>
      !CAUSES.has(key) && (links.length === 0 || !REVEALING.has(key));
    return {
      ...why,
      really: why.really.filter(({ key }) => !CAUSES.has(key)),
      reasons: why.reasons.filter(isShown),
    };
  }
  const { follows } = problems.find((problem) => problem.follows && isAbout(entity, problem, scene)) ?? {};
  const ofData = problems.find((problem) => isOfEtcdData(problem) && hasPart(problem, entity));
  if (ofData) return { ...why, reasons: linesOf(ofData), from: [] };
  // The worker's reasons take the records for true, and so would blame the entity.
  if (follows && isOfEtcdData(follows))
    return { ...why, really: [], reasons: linesOf(follows), from: [], follows };
  const replaced = new Set(links.flatMap(({ key }) => REPLACED[key] ?? []));
  const reasons = problems
    .filter(
      (problem) => !problem.link && problem.diagnosis?.key !== "component" && isAbout(entity, problem, scene),
    )
    .slice(0, MAX_LINKS)
    .reduce(
      withDiagnosis,
      why.reasons.filter(({ key }) => !replaced.has(key)),
    );
  const linked = {
    ...why,
    reasons: [...links.flatMap(linesOf), ...reasons],
    ...(follows && follows.subject.id !== entity.id && { follows }),
  };
  return withComponents(linked, entity, problems);
}
