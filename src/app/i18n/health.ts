/** Formats the cluster's counts. Scripts read this format in `data-health` and `scene().health.sentence`. */
import type { HealthView, TrafficView } from "../../scene/model/health";
import { isTrafficFailing } from "../../shared/contracts/traffic";
import { afterFirst } from "../../shared/text/path";
import { text } from "./text";

type ClusterHealth = Readonly<{ health: HealthView; traffic: TrafficView }>;
type Messages = typeof text.health;

/** Scripts match these phrases, so they do not follow the page's wording. */
const SCRIPT_WRITES = {
  "no-quorum": "no majority: nothing is saved",
  "no-space": "etcd is full: nothing is saved",
  "no-api": "no API server answers",
};

/** With `truth`, includes actual state that the cluster has not noticed. */
export function healthSentence({ health, traffic }: ClusterHealth, truth: boolean, messages = text): string {
  const { health: words } = messages;
  const { nodesReady, nodesTotal, nodesReallyDown, faults = [] } = health;
  return [
    controlPlaneText(health, { ...words, writes: { ...words.writes, ...SCRIPT_WRITES } }),
    truth && nodesReallyDown > 0
      ? words.reallyDown(nodesReady, nodesReallyDown)
      : words.nodes(nodesReady, nodesTotal),
    words.pods(health.podsReady, health.podsWanted),
    ...Object.entries(words.faults).flatMap(([name, label]) =>
      truth && faults.some(({ fault }) => fault === name) ? label : [],
    ),
    ...(isTrafficFailing(traffic)
      ? [words.problems.requests({ policies: traffic.shutOutBy.map(afterFirst) })]
      : []),
  ].join(" · ");
}

/** The etcd members that are up, and whether writes succeed. */
export function controlPlaneText(
  { etcdUp, etcdTotal, etcdClusters: count, writes, writeTime = 0 }: HealthView,
  words: Messages,
): string {
  const isSlow = writes === "ok" && writeTime > 0;
  const state = isSlow ? words.problems["slow-writes"]({ micros: writeTime }) : words.writes[writes];
  return `${words.etcd(etcdUp, etcdTotal)} · ${count ? `${words.problems["etcd-split"]({ count })} · ` : ""}${state}`;
}
