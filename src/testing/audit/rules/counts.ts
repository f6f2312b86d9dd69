/** A count of reported state equals what kubectl prints, and a count of actual state equals the processes. */
import { isDeleting, isPodReady, isPodTerminal } from "../../../kubernetes/api/objects/meta";
import type { Card, Picture } from "../picture";
import {
  countAt,
  hasCondition,
  isRunning,
  listAt,
  objectsOfKind,
  podsOf,
  replicasOf,
} from "../truth/objects";
import type { Truth } from "../truth/truth";
import type { Disagreement } from "./rule";

type Count = readonly [key: string, shown: number | undefined, actual: number | undefined];

function workloadCounts({ scene, cards, applications }: Picture, id: string, truth: Truth): Count[] {
  const [view, object] = [scene.workloads[id], truth.objects.get(id)];
  // kubectl prints no number of pods for a CronJob.
  if (view === undefined || object === undefined || object.kind === "CronJob") return [];
  const { actual = [], reported = [] } = cards.find(({ workload }) => workload === id) ?? {};
  const row = (rows: typeof actual, name: string): number | undefined =>
    rows.find((one) => one.name === name)?.count;
  const pods = podsOf(truth, id);
  const active = pods.filter((pod) => !isDeleting(pod) && !isPodTerminal(pod));
  const replicas = replicasOf(object);
  const responding = pods.filter((pod) => isRunning(truth, pod, true)).length;
  const drawn = applications
    .flatMap(({ drawing }) => drawing.tiers)
    .flatMap(({ workload }) => (workload?.id === id ? workload : []));
  return [
    ["want", view.want, replicas?.desired],
    ["believedReady", view.believedReady, replicas?.ready],
    ["succeeded", view.succeeded, countAt(object, "status.succeeded")],
    ["reallyReady", view.reallyReady, responding],
    ["card-created", row(reported, "created"), active.length],
    ["card-scheduled", row(reported, "scheduled"), active.filter(({ spec }) => spec.nodeName).length],
    ["card-running", row(actual, "running"), active.filter((pod) => isRunning(truth, pod)).length],
    ["card-ready", row(reported, "ready"), active.filter(isPodReady).length],
    ["card-ready", row(actual, "ready"), active.filter(isPodReady).length],
    ...drawn.flatMap(({ lines, responding: shown }): Count[] => [
      ...lines.map((line): Count => ["application-ready", Number.parseInt(line), replicas?.ready]),
      ["application-responding", shown, responding],
    ]),
  ];
}

/** The number that a reader finds before a word. A card omits counts of 0. */
const numberBefore = (word: string, line: string): number =>
  Number(new RegExp(`(\\d+) ${word}`).exec(line)?.[1] ?? 0);

function jobCardCounts({ workload, summary }: Card, truth: Truth): Count[] {
  const object = truth.objects.get(workload);
  if (summary === undefined || object === undefined) return [];
  const { actual, reported } = summary;
  if (object.kind === "CronJob")
    return [["card-active-jobs", numberBefore("active", actual), listAt(object, "status.active").length]];
  const active = podsOf(truth, workload).filter((pod) => !isDeleting(pod) && !isPodTerminal(pod));
  const running = active.filter(({ metadata }) => truth.containers.some(({ uid }) => uid === metadata.uid));
  const reportedRunning = active.filter(({ status }) =>
    status.containerStatuses?.some(({ state }) => state?.running),
  );
  return [
    ["job-done", numberBefore("done", actual), countAt(object, "status.succeeded")],
    ["job-failed", numberBefore("failed", actual), countAt(object, "status.failed")],
    ["job-running", numberBefore("running", actual), running.length],
    ["job-not-running", numberBefore("not running", actual), active.length - running.length],
    ["job-reported-running", numberBefore("running", reported), reportedRunning.length],
  ];
}

function* compare(subject: string, counts: readonly Count[]): Iterable<Disagreement> {
  for (const [key, shown, actual] of counts)
    if (shown !== undefined && actual !== undefined && shown !== actual)
      yield { key, shown: `${key} of ${subject} is ${shown}`, actual: `it is ${actual}` };
}

export function* countRule(picture: Picture, truth: Truth): Iterable<Disagreement> {
  const { health, workloads } = picture.scene;
  const nodes = objectsOfKind(truth, "Node");
  yield* compare("the cluster", [
    ["nodesTotal", health.nodesTotal, nodes.length],
    ["nodesReady", health.nodesReady, nodes.filter((node) => hasCondition(node, "Ready")).length],
  ]);
  for (const { id, system } of Object.values(workloads))
    if (!system) yield* compare(id, workloadCounts(picture, id, truth));
  for (const card of picture.cards) yield* compare(card.workload, jobCardCounts(card, truth));
}
