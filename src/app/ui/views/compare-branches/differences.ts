/** Computes the table of differences between two branches at the same instant. */
import { baseName } from "../../../../shared/text/path";
import { menuMessages } from "../../../i18n/menus";
import { text } from "../../../i18n/text";
import type { MutableScene } from "../../core/scene/indexed-scene";

export interface Difference {
  readonly what: string;
  readonly here: string;
  readonly there: string;
}

type Row = readonly [what: string, of: (scene: MutableScene) => string];

function leaderOf({ hosts }: MutableScene, process: string): string {
  for (const { id, processes } of Object.values(hosts))
    if (processes.some(({ name, role, alive }) => name === process && alive && role === "leading")) return id;
  return menuMessages().compare.nobody;
}

/** A deposed etcd leader may not know it yet, so use the highest term. */
function etcdOf({ hosts }: MutableScene): string {
  const leaders = Object.values(hosts).filter(({ etcd, powered }) => powered && etcd?.role === "leader");
  const [newest] = leaders.toSorted((a, b) => (b.etcd?.term ?? 0) - (a.etcd?.term ?? 0));
  return newest?.etcd
    ? menuMessages().compare.term(newest.id, newest.etcd.term)
    : menuMessages().compare.nobody;
}

function replicasOf({ workloads }: MutableScene, id: string): string {
  const workload = workloads[id];
  return workload && !workload.cron
    ? menuMessages().compare.replicas(workload.believedReady, workload.reallyReady, workload.want)
    : menuMessages().compare.none;
}

export function differences(here: MutableScene, there: MutableScene): readonly Difference[] {
  const ids = new Set([...Object.keys(here.workloads), ...Object.keys(there.workloads)]);
  const rows: readonly Row[] = [
    [menuMessages().compare.writes, ({ health }) => text.health.writes[health.writes]],
    [menuMessages().compare.nodes, ({ health }) => `${health.nodesReady}/${health.nodesTotal}`],
    ...[...ids].map((id): Row => [baseName(id), (scene) => replicasOf(scene, id)]),
    [menuMessages().compare.etcd, etcdOf],
    [menuMessages().compare.scheduler, (scene) => leaderOf(scene, "kube-scheduler")],
    [menuMessages().compare.controllers, (scene) => leaderOf(scene, "kube-controller-manager")],
    [
      menuMessages().compare.users,
      ({ traffic }) =>
        traffic.okShare < 0 ? menuMessages().compare.none : `${Math.round(traffic.okShare * 100)} %`,
    ],
  ];
  return rows
    .map(([what, of]) => ({ what, here: of(here), there: of(there) }))
    .filter((row) => row.here !== row.there);
}
