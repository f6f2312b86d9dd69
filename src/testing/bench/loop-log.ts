/** Benchmarks the log behind the Loops view: its cost during the reference hour, and a query among 1,000 pods. */
import { Session, type Profiler } from "node:inspector/promises";
import { Cluster } from "../../engine/lazy/whole";
import { SECOND } from "../../machine/kernel/time";
import { updateArchive } from "../../scene/inspection/archive";
import { loopsOf } from "../../scene/loops/loops";
import { config, createDeployment, untilReady } from "./drive";
import { hour, HOUR } from "./hour";
import { heapMb, measureCost, type Measurement } from "./measure";

/** The names of the functions that only report. Others share some of them, so the measured share is an upper bound. */
const REPORTERS = /^#?(?:measure|report(?:Loop|Pods?|Error)?|openLoop|processChanged)$/;

function reportersShare({ nodes }: Profiler.Profile): number {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const hits = (id: number, isCounted: boolean): number => {
    const { callFrame, hitCount = 0, children = [] } = byId.get(id) ?? {};
    const counts = isCounted || REPORTERS.test(callFrame?.functionName ?? "");
    return children.reduce((sum, child) => sum + hits(child, counts), counts ? hitCount : 0);
  };
  const root = nodes[0]?.id ?? 0;
  return hits(root, false) / hits(root, true);
}

export async function loopLogHourCase(): Promise<Measurement[]> {
  const { history } = hour();
  const session = new Session();
  session.connect();
  await session.post("Profiler.enable");
  await session.post("Profiler.start");
  const { loopLog } = Cluster.replay(history, HOUR, { rounds: true });
  const share = reportersShare((await session.post("Profiler.stop")).profile);
  session.disconnect();
  const before = heapMb();
  for (const runs of loopLog?.runs.values() ?? []) for (const { series } of runs) series.clear();
  loopLog?.runs.clear();
  return [
    { name: "loop-log.hour.cpu_pct", value: 100 * share, unit: "%" },
    { name: "loop-log.hour.memory_mb", value: before - heapMb(), unit: "MB" },
    { name: "loop-log.hour.entries", value: loopLog?.size ?? 0, unit: "entries" },
  ];
}

export function loopLogQueryCase(): Measurement[] {
  const cluster = new Cluster(config({ workers: 50 }), { rounds: true });
  cluster.boot();
  createDeployment(cluster, "web", 1000);
  untilReady(cluster, "web", 1000);
  cluster.kernel.runUntil(cluster.kernel.now + 5 * SECOND);
  updateArchive(cluster);
  const query = (): number =>
    measureCost(() => loopsOf(cluster, { workload: "Deployment/default/web" })).cpuMs;
  const first = query();
  const later = Array.from({ length: 21 }, query).sort((a, b) => a - b);
  return [
    { name: "loop-log.query.first_ms", value: first, unit: "ms" },
    { name: "loop-log.query.median_ms", value: later[10] ?? 0, unit: "ms" },
    { name: "loop-log.query.entries", value: cluster.loopLog?.size ?? 0, unit: "entries" },
  ];
}
