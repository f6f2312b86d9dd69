import { Cluster } from "../../engine/lazy/whole";
import type { Command, HttpRequestSpec } from "../../cluster/commands";
import { MINUTE, SECOND } from "../../machine/kernel/time";
import { config, createDeployment, scaleDeployment } from "./drive";
import { measureCost, type Measurement } from "./measure";

export const HOUR = 3600 * SECOND;

/** The twelve user actions of the reference hour, one every five minutes. */
const ACTIONS: readonly ((session: Cluster) => void)[] = [
  (s) => createDeployment(s, "shop", 6),
  (s) => createDeployment(s, "blog", 3),
  (s) => scaleDeployment(s, "shop", 12),
  (s) => send(s, { method: "DELETE", path: `/api/v1/namespaces/default/pods/${podOf(s, "shop")}` }),
  (s) => act(s, { type: "crash-container", namespace: "default", pod: podOf(s, "blog") }),
  (s) => act(s, { type: "power-off", host: "worker-2" }),
  (s) => act(s, { type: "power-on", host: "worker-2" }),
  (s) => act(s, { type: "cut", a: "worker-1", b: "*", direction: "both" }),
  (s) => act(s, { type: "heal", a: "worker-1", b: "*" }),
  (s) => act(s, { type: "crash-process", host: "master-1", process: "etcd" }),
  (s) => scaleDeployment(s, "shop", 2),
  (s) => send(s, { method: "DELETE", path: "/apis/apps/v1/namespaces/default/deployments/blog" }),
];

function act(session: Cluster, command: Command): void {
  const done = session.apply(command);
  if (!done.ok) throw new Error(done.error);
}

function send(session: Cluster, request: HttpRequestSpec): void {
  act(session, { type: "http", id: `hour-${session.kernel.now}`, request });
}

/** The first pod of a Deployment, by name. */
function podOf(session: Cluster, deployment: string): string {
  session.recorded.refresh();
  const names = [...session.recorded.pods.values()].map((pod) => pod.metadata.name);
  return names.filter((name) => name.startsWith(`${deployment}-`)).toSorted()[0] ?? "none";
}

/** The reference hour: 3 masters, 3 workers, the opening workload and twelve actions. */
export function hour(): Cluster {
  const session = new Cluster(config({ workload: "web" }));
  session.boot();
  for (const [i, action] of ACTIONS.entries()) {
    session.kernel.runUntil((i + 1) * 5 * MINUTE - 2 * MINUTE);
    action(session);
  }
  session.kernel.runUntil(HOUR);
  return session;
}

/** Replays the reference hour, recording rounds as the page does. */
export function hourCase(): Measurement[] {
  const session = hour();
  let replayed: Cluster | undefined;
  const { cpuMs } = measureCost(() => {
    replayed = Cluster.replay(session.history, HOUR, { rounds: true });
  });
  if (replayed?.hash() !== session.hash()) throw new Error("the replay has a different hash");
  return [{ name: "replay.hour_ms", value: cpuMs, unit: "ms" }];
}
