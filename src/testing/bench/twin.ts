import { Cluster } from "../../engine/lazy/whole";
import { configOfTwin } from "../../cli/twin/config";
import { DEFAULT_CLUSTER } from "../../cluster/default-cluster";
import { registerTwin } from "../../cluster/twin/twins";
import { twinConfig } from "../../cluster/twin/twin-config";
import { syntheticClusterDump, type SyntheticClusterSize } from "../../engine/twin/synthetic-dump";
import { readTwin } from "../../engine/twin/read-twin";
import { MINUTE } from "../../machine/kernel/time";
import type { ClusterConfig } from "../../cluster/commands";
import { type Measurement, cpuTimeMs } from "./measure";

async function syntheticConfig(size: SyntheticClusterSize): Promise<ClusterConfig> {
  const text = JSON.stringify({ apiVersion: "v1", kind: "List", items: syntheticClusterDump(size) });
  const bytes = new TextEncoder().encode(text);
  const twin = await readTwin([{ path: "cluster.json", bytes: () => bytes }], "made up");
  const hash = registerTwin(twin);
  if (!hash.ok) throw new Error(hash.error);
  return twinConfig(twin, hash.value);
}

/** Measures the CPU time to read a dump, boot its twin, and run it for ten minutes. */
async function measureTwin(name: string, read: () => Promise<ClusterConfig>): Promise<Measurement[]> {
  const begun = cpuTimeMs();
  const config = await read();
  const afterRead = cpuTimeMs();
  const cluster = new Cluster(config);
  cluster.boot();
  const afterBoot = cpuTimeMs();
  cluster.kernel.runUntil(cluster.kernel.now + 10 * MINUTE);
  return [
    { name: `${name}.read_ms`, value: afterRead - begun, unit: "ms" },
    { name: `${name}.boot_ms`, value: afterBoot - afterRead, unit: "ms" },
    { name: `${name}.ten_minutes_ms`, value: cpuTimeMs() - afterBoot, unit: "ms" },
  ];
}

export const twinCase = (name: string, size: SyntheticClusterSize) => ({
  name,
  run: () => measureTwin(name, () => syntheticConfig(size)),
});

/** @param place file or folder of a real cluster's dump */
export const twinDumpCase = (place: string): Promise<Measurement[]> =>
  measureTwin("twin", () => configOfTwin(place, DEFAULT_CLUSTER));
