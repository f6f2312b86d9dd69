/** Chooses the inside view that explains a caption. */
import { placeOfPath, type CaptionTopic, type InsidePlace } from "../../../../shared/contracts/components";
import type { CaptionView, Scene } from "../../../worker/protocol/protocol";

/** The next caption explains these, or their actor is down or has no inside view. */
const WITHOUT_PICTURE: ReadonlySet<CaptionView["key"]> = new Set([
  "you-cut-power",
  "you-sent",
  "backend-out",
  "backends-out",
  "backend-back",
  "leases-lost",
  "api-gone",
  "problem-remains",
  "recovered",
]);

/** Guesses which component's round caused a caption. The worker corrects this if it still has the round. */
function guessPlace({ key, path = [], about }: CaptionView, { hosts }: Scene): InsidePlace {
  const machines = about.filter((one) => hosts[one]?.node).map((host) => `${host}/kubelet`);
  const rules = key.startsWith("users-") ? ["kube-proxy"] : [];
  const [place] = [...rules, ...path, ...about, ...machines].flatMap((one) => placeOfPath(one) ?? []);
  return place ?? { component: "kube-apiserver" };
}

/** @returns null if the requests fail before they reach a node's rules */
function topicOfFailure(
  { key, name }: NonNullable<Extract<CaptionView, { key: "users-fail" }>["values"]["cause"]>,
  { pods, hosts }: Scene,
): CaptionTopic | null {
  if (key === "no-endpoints" || key === "pod-stopping") return { kind: "removed-rule" };
  const reachesRule =
    key !== "machine-down" ||
    (Object.values(pods).some((pod) => pod.node === name && !pod.system) &&
      Object.values(hosts).some(({ node, powered }) => node && powered));
  return reachesRule ? { kind: "stale-rule" } : null;
}

/** @returns undefined if the caption's own round explains it, and null if nothing does */
function topicOf({ key, values, about }: CaptionView, scene: Scene): CaptionTopic | null | undefined {
  switch (key) {
    case "power-lost":
      // Only this form of the caption says that the failure is not detected yet.
      return scene.hosts[values.host]?.node && !values.known && !values.role
        ? { kind: "heartbeat", node: values.host }
        : null;
    case "users-fail":
      return values.cause && topicOfFailure(values.cause, scene);
    case "etcd-leads":
      return values.votes > 1 ? { kind: "votes", votes: values.votes, members: values.members } : null;
    case "quorum-lost":
      return values.alive > 0 ? { kind: "no-quorum", votes: values.alive, members: values.members } : null;
    case "leases-taken":
      return { kind: "lease" };
    case "deployments-done":
    case "workloads-settled":
      return { kind: "settled", workload: about[0] ?? "", replicas: values.wants[0] ?? 0 };
    // A leader exits when it loses its Lease, and leaves nothing to draw.
    case "processes-died":
      return values.code === 1 ? null : undefined;
    default:
      return WITHOUT_PICTURE.has(key) ? null : undefined;
  }
}

/** @returns null if no picture explains the caption */
export function placeOfCaption(caption: CaptionView, scene: Scene): InsidePlace | null {
  const { id: fact, key, at, until = at } = caption;
  // Only the API server records a round for logs and exec.
  if (key === "kubelet-served") return { component: "kube-apiserver", behind: { fact, at } };
  const topic = topicOf(caption, scene);
  if (topic === null) return null;
  const behind = { fact, at: until, ...(topic && { topic }) };
  if (topic?.kind === "no-quorum") return { component: "etcd", behind };
  return topic?.kind === "heartbeat"
    ? { component: "kube-controller-manager", loop: "node-lifecycle-controller", behind }
    : { ...guessPlace(caption, scene), behind };
}
