import type { Recorded } from "../../cluster/recorded";
import { controllerOf } from "../../kubernetes/api/objects/meta";
import type { ReplicaSet } from "../../kubernetes/api/types";
import { attachedViews, workloadSettingsOf } from "./workload-settings";
import type { PodView } from "../model/pods";
import type { WorkloadView } from "../model/workloads";
import type { ClusterVersions } from "../versions/cluster-versions";
import { bareSetView, cronJobView, daemonSetView, deploymentView, jobView } from "./workload-view";
import { progressOf } from "./workload-progress";
import { isUnusedAddon } from "./unused-addon";
import { isAddOn } from "./add-on";
import { isProxy } from "./machine-part";

/** Builds the ledger: one row per workload. ReplicaSets get a row only if they have no controller. */
export function workloadViews(
  recorded: Recorded,
  pods: ReadonlyMap<string, PodView>,
  usersService: string,
  now: number,
  versions?: ClusterVersions,
): WorkloadView[] {
  const podsOf = new Map<string, PodView[]>();
  for (const p of pods.values()) {
    if (p.workload === "") continue;
    const list = podsOf.get(p.workload);
    if (list === undefined) podsOf.set(p.workload, [p]);
    else list.push(p);
  }
  const setsOf = new Map<string, ReplicaSet[]>();
  const rows: WorkloadView[] = [];
  const alone: ReplicaSet[] = [];
  for (const s of recorded.replicaSets.values()) {
    const owner = controllerOf(s);
    if (owner === undefined) alone.push(s);
    else setsOf.set(owner.uid, [...(setsOf.get(owner.uid) ?? []), s]);
  }
  for (const d of recorded.deployments.values()) {
    const own = podsOf.get(idOf("Deployment", d));
    const state = progressOf(recorded, d);
    const view = deploymentView(d, setsOf.get(d.metadata.uid) ?? [], own ?? [], state.rolling);
    const unused = view.system && isUnusedAddon(recorded, view.name);
    rows.push({
      ...view,
      ...state,
      ...(unused && { unused }),
      ...attachedViews(recorded, d, "Deployment"),
      given: workloadSettingsOf(recorded, d, usersService, own),
    });
  }
  const setRow = (kind: string, set: Parameters<typeof bareSetView>[1]): WorkloadView => ({
    ...bareSetView(kind, set, podsOf.get(idOf(kind, set)) ?? []),
    ...progressOf(recorded, set),
    ...attachedViews(recorded, set, kind),
  });
  for (const s of alone) rows.push(setRow("ReplicaSet", s));
  for (const c of recorded.replicationControllers.values()) rows.push(setRow("ReplicationController", c));
  for (const s of recorded.statefulSets.values()) {
    const given = workloadSettingsOf(recorded, s, usersService, podsOf.get(idOf("StatefulSet", s)));
    rows.push({ ...setRow("StatefulSet", s), given });
  }
  for (const s of recorded.daemonSets.values()) {
    if (isProxy(s.metadata.namespace, s.spec.template.spec)) continue;
    rows.push({ ...daemonSetView(s, podsOf.get(idOf("DaemonSet", s)) ?? []), ...progressOf(recorded, s) });
  }
  for (const j of recorded.jobs.values())
    rows.push({ ...jobView(j, podsOf.get(idOf("Job", j)) ?? []), ...progressOf(recorded, j) });
  for (const c of recorded.cronJobs.values())
    rows.push({ ...cronJobView(c, now), ...progressOf(recorded, c) });
  return rows.map((row) => ({
    ...row,
    ...versions?.ofWorkload(row.id),
    ...(isAddOn(row) && { isAddOn: true }),
  }));
}

function idOf(kind: string, { metadata }: { metadata: { namespace: string; name: string } }): string {
  return `${kind}/${metadata.namespace}/${metadata.name}`;
}
