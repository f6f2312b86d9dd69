/** Formats the control plane's state for screen readers. */
import type { HealthView } from "../../scene/model/health";
import { text } from "./text";

/** The etcd members that are up, and whether writes succeed. */
export function controlPlaneText({
  etcdUp,
  etcdTotal,
  etcdClusters: count,
  writes,
  writeTime = 0,
}: HealthView): string {
  const words = text.health;
  const isSlow = writes === "ok" && writeTime > 0;
  const state = isSlow ? words.problems["slow-writes"]({ micros: writeTime }) : words.writes[writes];
  return `${words.etcd(etcdUp, etcdTotal)} · ${count ? `${words.problems["etcd-split"]({ count })} · ` : ""}${state}`;
}
