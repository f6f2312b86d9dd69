/** Describes the election that a caption reports. Elections are not rounds, so the trace supplies their instant. */
import type { Cluster } from "../../cluster/cluster";
import type { Host } from "../../machine/kernel/host";
import type { Fact } from "../../machine/kernel/trace";
import { isProcessRunning } from "../narration/cluster-health";
import type { ElectionView, InsideQuery } from "./types";

/** A process's next start or end tells its state before these facts. */
function wasRunning(host: Host, name: string, later: readonly Fact[]): boolean {
  const next = later.find(({ kind, subject }) =>
    kind === "power-off"
      ? subject === host.name
      : (kind === "process-start" || kind === "process-exit") && subject === `${host.name}/${name}`,
  );
  return next ? next.kind !== "process-start" : isProcessRunning(host, name);
}

export function electionOf(
  { kernel }: Cluster,
  { behind, component }: InsideQuery,
): ElectionView | undefined {
  if (!behind) return undefined;
  const { topic, fact, at } = behind;
  if (topic?.kind !== "votes" && topic?.kind !== "no-quorum" && topic?.kind !== "lease") return undefined;
  const later = kernel.trace.factsAfter(Math.floor(fact)).filter((one) => one.at > at);
  const instances = [...kernel.network.hosts.values()]
    .filter(({ kind }) => kind === "master")
    .map((host) => ({ host: host.name, isRunning: wasRunning(host, component, later) }));
  return { ...topic, instances };
}
