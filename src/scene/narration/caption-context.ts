import type { CaptionView } from "../model/captions";
import { hasQuorum, type ClusterHealth } from "./cluster-health";

/** The status of an API server whose watch cache cannot start without etcd. */
const TOO_MANY_REQUESTS = 429;

/**
 * Adjusts a caption for cluster health. An election highlights all members that could take part. Without quorum,
 * process exits are demoted, and stalled or failed requests mention the lost quorum.
 */
export function withClusterHealth(
  caption: CaptionView | undefined,
  health: ClusterHealth,
): CaptionView | undefined {
  if (caption?.key === "processes-died" && caption.values.code === 1 && !hasQuorum(health))
    return { ...caption, weight: 0 };
  if (!hasQuorum(health)) {
    const about = ["workstation", ...health.masters.map((host) => `${host}/etcd`)];
    if (caption?.key === "no-answer")
      return { ...caption, about, values: { ...caption.values, noMajority: true } };
    if (
      caption?.key === "refused" &&
      (caption.values.status >= 500 || caption.values.status === TOO_MANY_REQUESTS)
    )
      return { ...caption, about, values: { ...caption.values, noMajority: true } };
    if (caption?.key === "you-sent")
      return { ...caption, weight: health.api ? 2 : 0, values: { ...caption.values, noMajority: true } };
    if (caption?.key === "you-typed" && /\b(?:k|kubectl|helm) /.test(caption.values.line))
      return { ...caption, values: { ...caption.values, noMajority: true } };
  }
  if (caption?.key !== "etcd-leads") return caption;
  const { mastersUp } = health;
  const others = mastersUp.map((host) => `${host}/etcd`).filter((id) => !caption.about.includes(id));
  return { ...caption, about: [...caption.about, ...others] };
}
