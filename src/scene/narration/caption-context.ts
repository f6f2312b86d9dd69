import type { CaptionView } from "../model/captions";
import { hasQuorum, type ClusterHealth } from "./cluster-health";

/** Adds the deleting controller to a pod deletion caption. */
export function withDeleter(caption: CaptionView): CaptionView {
  if (caption.key !== "pods-deleted" || caption.compared === undefined) return caption;
  return { ...caption, values: { ...caption.values, by: caption.compared.by } };
}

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
      (caption.values.status >= 500 || caption.values.message.startsWith("storage is"))
    )
      return { ...caption, about, values: { ...caption.values, noMajority: true } };
    if (caption?.key === "you-sent") return { ...caption, values: { ...caption.values, noMajority: true } };
    if (caption?.key === "you-typed" && /\b(?:k|kubectl|helm) /.test(caption.values.line))
      return { ...caption, values: { ...caption.values, noMajority: true } };
  }
  if (caption?.key !== "etcd-leads") return caption;
  const { mastersUp } = health;
  const others = mastersUp.map((host) => `${host}/etcd`).filter((id) => !caption.about.includes(id));
  return { ...caption, about: [...caption.about, ...others] };
}
