/** Manifests on a cluster, and what comes of both. */
import { Cluster } from "../../late/whole";
import type { Past } from "../../futures/living/live";
import { isHelper, Watch } from "../../futures/living/watch";
import { SceneBuilder } from "../../scene/scene-builder";
import { twinFaultsOf } from "../../scene/twin-check";
import type { TwinFault } from "../../scene/twin-faults";
import type { Pod } from "../../sim/api/types";
import type { Scene } from "../../scene/types";
import type { TwinDeed } from "../../shared/twin";
import { err, ok, type Result } from "../../shared/result";
import type { ClusterConfig } from "../../sim/cluster/commands";
import { reportFault } from "../../worker/report-fault";
import type { Fields } from "../../twin/reading/objects";
import { applyManifests } from "./apply";
import { waitUntilReady, type StartupFailure } from "../evaluation/readiness";
import { idleOf, budgetsWithoutPods } from "../evaluation/idle-workloads";
import { containerKey, lackingIn } from "./stubs";
import { idOf, listOf, objectsIn, type Manifest } from "../input/manifests";
import { selfLabelled } from "../evaluation/self-labelled";
import { faultLines } from "../evaluation/twin-check";
import { runShell } from "./run-shell";

/** How things stand when the futures part. */
export interface Deployed {
  readonly past: Past;
  /** What does not work, and never will. */
  readonly troubles: readonly StartupFailure[];
  /** Working copies of each workload that is judged. */
  readonly copies: ReadonlyMap<string, number>;
  /** Is this workload judged? */
  readonly isTried: (id: string) => boolean;
  /** Workloads that keep no pod here. */
  readonly idle: readonly string[];
  /** What leads to pods by a label that their program would set. */
  readonly unlabelled: readonly string[];
  /** There are manifests, and none of them has a pod here. */
  readonly isEmpty: boolean;
  /** What failed the twin's self-check. */
  readonly faults: readonly TwinFault[];
  /** Of these, the workloads that were to be judged: with any, there is no verdict. */
  readonly unjudged: readonly string[];
  /** Workloads of a twin that had no working copy in its dump either. */
  readonly down: readonly string[];
  readonly scene: Scene;
  /** Containers that need what is missing here only. */
  readonly lacking: ReadonlySet<string>;
}

/**
 * @param excused what is not judged
 * @returns in `Err` what the API server refuses, in its words, or why the control plane does not work
 */
export function deploy(
  config: ClusterConfig,
  manifests: readonly Manifest[],
  first: readonly Fields[],
  stubs: readonly TwinDeed[],
  excused: ReadonlySet<string>,
): Result<Deployed, string> {
  const cluster = new Cluster(config, { onFault: reportFault });
  cluster.boot();
  const atBoot = twinFaultsOf(cluster);
  if (atBoot.some(({ key }) => key === "no-leader"))
    return err([...faultLines(atBoot), "No verdict: the control plane does not work."].join("\n"));
  const made = applyManifests(cluster, "made-up", first.length > 0 ? [listOf("made-up.json", first)] : []);
  if (first.length > 0) cluster.kernel.runUntil(cluster.kernel.now + 2_000_000);
  const done = applyManifests(cluster, "apply", manifests);
  // What is wrong with the first comes from the manifests: it is best told of them.
  if (!done.ok) return done;
  if (!made.ok) return made;
  const all = [...new Set(objectsIn(manifests).map(idOf))].filter((id) => !excused.has(id));
  const unlabelled = selfLabelled(cluster, all);
  const ids = all.filter((id) => !unlabelled.includes(id));
  const unknown = new Set(
    stubs.map(({ namespace, container, image }) => containerKey(namespace, container, image)),
  );
  const isUnknown = ({ metadata, spec }: Pod): boolean =>
    spec.containers.some(
      ({ name, image, ports = [] }) =>
        ports.length === 0 && unknown.has(containerKey(metadata.namespace, name, image)),
    );
  let troubles = waitUntilReady(cluster, ids, isUnknown);
  // Nobody waits for the night: what is scheduled is done once, as soon as all else works.
  const cronJobRuns = troubles.length > 0 ? new Map<string, string>() : onceEach(cluster, ids);
  if (cronJobRuns.size > 0)
    troubles = waitUntilReady(cluster, [...cronJobRuns.keys()], isUnknown).map(({ id, reasons }) => ({
      id: cronJobRuns.get(id) ?? id,
      reasons,
    }));
  troubles = [...troubles, ...budgetsWithoutPods(cluster.recorded, ids)];
  const isTried = (id: string): boolean => (manifests.length === 0 ? !isHelper(id) : ids.includes(id));
  const faults = twinFaultsOf(cluster);
  const unjudged = faults.map(({ id }) => id).filter((id) => manifests.length === 0 || isTried(id));
  const works = (id: string): boolean => isTried(id) && !troubles.some((trouble) => trouble.id === id);
  const watch = new Watch(cluster);
  const copies = [...watch.workloads].flatMap(([id, [look]]) =>
    look !== undefined && look.ready > 0 && works(id) ? [[id, look.ready] as const] : [],
  );
  const { idle, isEmpty } = idleOf(cluster.recorded, ids);
  return ok({
    past: { history: cluster.history, time: cluster.kernel.now },
    troubles,
    copies: new Map(copies),
    isTried,
    unlabelled,
    faults,
    unjudged,
    down: watch.down.filter((id) => manifests.length === 0 && isTried(id) && !unjudged.includes(id)),
    idle: idle.filter((id) => !troubles.some((trouble) => trouble.id === id)),
    isEmpty: isEmpty && manifests.length > 0,
    scene: new SceneBuilder(cluster).snapshot(),
    lacking: new Set(lackingIn(cluster)),
  });
}

/** Makes a Job of each CronJob. @returns the CronJobs by the ids of their Jobs */
function onceEach(cluster: Cluster, ids: readonly string[]): ReadonlyMap<string, string> {
  const jobs = new Map<string, string>();
  for (const id of ids) {
    const [kind, namespace = "", name = ""] = id.split("/");
    if (kind !== "CronJob") continue;
    const job = `once-${jobs.size + 1}`;
    const { code } = runShell(
      cluster,
      job,
      `kubectl create job ${job} --from=cronjob/${name} -n ${namespace}`,
    );
    // A quota may have no room for it: that is told where it lacks pods.
    if (code === 0) jobs.set(`Job/${namespace}/${job}`, id);
  }
  return jobs;
}
