/** Builds the twin and the configuration that a check starts from. */
import { Cluster } from "../../../engine/lazy/whole";
import { DUMP_REQUEST, type Twin, type StubBehavior } from "../../../shared/contracts/twin";
import type { ClusterConfig } from "../../../cluster/commands";
import { twinConfig } from "../../../cluster/twin/twin-config";
import { registerTwin } from "../../../cluster/twin/twins";
import { textIn } from "../../../shared/data/record";
import type { DumpObject } from "../../../engine/twin/reading/objects";
import { readDump } from "../../../engine/twin/reading/read-dump";
import { twinOf } from "../../../engine/twin/read-twin";
import { reportFault } from "../../../app/worker/report-fault";
import { runShell } from "./run-shell";

/** Returns a twin, because a twin carries stubs into saved sessions. @param managed omit the masters' Nodes */
export async function emptyCluster(config: ClusterConfig, managed: boolean): Promise<Twin> {
  const cluster = new Cluster({ ...config, workload: "none", traffic: 0 }, { onFault: reportFault });
  cluster.boot();
  const { code, out, err } = runShell(cluster, "dump", `kubectl ${DUMP_REQUEST.join(" ")}`);
  if (code !== 0) throw new Error(err);
  const bytes = new TextEncoder().encode(out);
  const dump = await readDump([{ path: "cluster.json", bytes: () => bytes }]);
  const objects = managed ? withoutMasters(cluster, dump.objects) : dump.objects;
  const twin = twinOf({ ...dump, objects }, "try");
  return { ...twin, machines: twin.machines.map((machine) => ({ ...machine, bare: true })) };
}

/** Managed clusters do not expose the Nodes and pods of their control plane. */
function withoutMasters({ machines }: Cluster, objects: readonly DumpObject[]): readonly DumpObject[] {
  const masters = new Set(machines.masters.map(({ name }) => name));
  return objects.filter(
    ({ def, name, object }) => !masters.has(def.kind === "Node" ? name : textIn(object["spec"], "nodeName")),
  );
}

/** The configuration that boots the twin with these stubs. */
export function configOf(twin: Twin, deeds: readonly StubBehavior[], seed: number): ClusterConfig {
  const stubbed: Twin = { ...twin, deeds: [...twin.deeds, ...deeds] };
  const hash = registerTwin(stubbed);
  if (!hash.ok) throw new Error(hash.error);
  return { ...twinConfig(stubbed, hash.value), seed };
}
