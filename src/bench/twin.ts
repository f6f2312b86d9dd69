import { Cluster } from "../late/whole";
import { configOfTwin } from "../server/twin/config";
import { DEFAULT_CLUSTER } from "../sim/cluster/default-cluster";
import { keepTwin } from "../sim/cluster/twin/twins";
import { twinConfig } from "../sim/cluster/twin/twin-config";
import { madeUpCluster, type Size } from "../twin/made-up";
import { readTwin } from "../twin/read-twin";
import { MINUTE } from "../sim/kernel/time";
import type { ClusterConfig } from "../sim/cluster/commands";
import { type Measurement, spent } from "./measure";

async function madeUp(size: Size): Promise<ClusterConfig> {
  const text = JSON.stringify({ apiVersion: "v1", kind: "List", items: madeUpCluster(size) });
  const bytes = new TextEncoder().encode(text);
  const twin = await readTwin([{ path: "cluster.json", bytes: () => bytes }], "made up");
  const hash = keepTwin(twin);
  if (!hash.ok) throw new Error(hash.error);
  return twinConfig(twin, hash.value);
}

/** Measures the CPU time to read a dump, boot its twin, and run it for ten minutes. */
async function lived(name: string, read: () => Promise<ClusterConfig>): Promise<Measurement[]> {
  const begun = spent();
  const config = await read();
  const isRead = spent();
  const cluster = new Cluster(config);
  cluster.boot();
  const stands = spent();
  cluster.kernel.runUntil(cluster.kernel.now + 10 * MINUTE);
  return [
    { name: `${name}.read_ms`, value: isRead - begun, unit: "ms" },
    { name: `${name}.boot_ms`, value: stands - isRead, unit: "ms" },
    { name: `${name}.ten_minutes_ms`, value: spent() - stands, unit: "ms" },
  ];
}

export const twinCase = (name: string, size: Size) => ({ name, run: () => lived(name, () => madeUp(size)) });

/** @param place file or folder of a real cluster's dump */
export const givenTwinCase = (place: string): Promise<Measurement[]> =>
  lived("twin", () => configOfTwin(place, DEFAULT_CLUSTER));
