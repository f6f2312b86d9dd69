import type { Scene } from "../../../worker/protocol/protocol";

/** A short text that differs if two scenes have different numbers of the user's pods on a node or in a status. */
export function outlineOf(scene: Pick<Scene, "pods"> | null): string {
  const counts = new Map<string, number>();
  for (const { system, workload, node, status } of Object.values(scene?.pods ?? {})) {
    const key = `${workload} ${node} ${status}`;
    if (!system) counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return JSON.stringify([...counts].map((entry) => entry.join(" ")).toSorted());
}
