/** The desired and actual attachments of a volume (`pkg/controller/volume/attachdetach/{cache,util}`). */
import { digest } from "../../api/notation/digest";
import { volumeAttachments } from "../../api/kinds/volume-attachment";
import { conditionStatus, isPodTerminal, joinKey } from "../../api/objects/meta";
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod, VolumeAttachment } from "../../api/types";
import type { Informer } from "../../client/informer";
import { podsOfClaim } from "./claims-of-pods";

const BY_VOLUME = "volume";
const BY_NODE = "node";
const OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
const SHARED: ReadonlySet<string> = new Set(["ReadOnlyMany", "ReadWriteMany"]);

/** Upstream identifies its attachments by their generated names, and ignores manually created ones. */
const isOwn = ({ metadata }: VolumeAttachment): boolean => /^csi-[\da-f]{64}$/.test(metadata.name);

export function indexAttachments(attachments: Informer<VolumeAttachment>): void {
  attachments.index(BY_VOLUME, (one) => (isOwn(one) ? [one.spec.source.persistentVolumeName ?? ""] : []));
  attachments.index(BY_NODE, (one) => (isOwn(one) ? [one.spec.nodeName] : []));
}

export function attachmentsOf(attachments: Informer<VolumeAttachment>, volume: string): VolumeAttachment[] {
  return attachments.byIndex(BY_VOLUME, volume);
}

export function attachmentsOn(attachments: Informer<VolumeAttachment>, node: string): VolumeAttachment[] {
  return attachments.byIndex(BY_NODE, node);
}

/** The pods that need a volume, by node. */
export function wantedOn(
  pods: Informer<Pod>,
  claims: Informer<PersistentVolumeClaim>,
  { metadata, spec: { claimRef } }: PersistentVolume,
): Map<string, Pod[]> {
  const wanted = new Map<string, Pod[]>();
  if (claimRef === undefined) return wanted;
  const key = joinKey(claimRef.namespace, claimRef.name ?? "");
  // The claim may have been recreated and bound to another volume.
  if (claims.get(key)?.spec.volumeName !== metadata.name) return wanted;
  for (const pod of podsOfClaim(pods, key)) {
    const node = pod.spec.nodeName ?? "";
    if (node === "" || isPodTerminal(pod)) continue;
    const others = wanted.get(node);
    if (others === undefined) wanted.set(node, [pod]);
    else others.push(pod);
  }
  return wanted;
}

/** The volume name used in node status. */
export function uniqueName({ spec: { csi } }: PersistentVolume): string {
  return `kubernetes.io/csi/${csi?.driver ?? ""}^${csi?.volumeHandle ?? ""}`;
}

/** Whether the volume forbids multi-attach. */
export function isExclusive({ spec }: PersistentVolume): boolean {
  return !(spec.accessModes ?? []).some((mode) => SHARED.has(mode));
}

export function isReady(node: Node): boolean {
  return conditionStatus(node.status.conditions, "Ready") === "True";
}

/** Whether the node has the out-of-service taint. */
export function isOutOfService({ spec }: Node): boolean {
  return (spec.taints ?? []).some(({ key }) => key === OUT_OF_SERVICE);
}

export function attachmentFor(volume: PersistentVolume, nodeName: string): VolumeAttachment {
  const { driver = "", volumeHandle = "" } = volume.spec.csi ?? {};
  const parts = [volumeHandle, driver, nodeName, volumeHandle + driver + nodeName];
  return {
    apiVersion: volumeAttachments.apiVersion,
    kind: volumeAttachments.kind,
    metadata: { name: `csi-${parts.map(digest).join("").toLowerCase()}` },
    spec: { attacher: driver, nodeName, source: { persistentVolumeName: volume.metadata.name } },
  } as VolumeAttachment;
}

/** Builds the Multi-Attach error message. */
export function multiAttachError(volume: PersistentVolume, pod: Pod, rivals: readonly Pod[]): string {
  const start = `Multi-Attach error for volume "${volume.metadata.name}" Volume is already`;
  if (rivals.length === 0)
    return `${start} exclusively attached to one node and can't be attached to another`;
  const near = rivals.filter(({ metadata }) => metadata.namespace === pod.metadata.namespace);
  const far = `${rivals.length - near.length} pod(s) in different namespaces`;
  if (near.length === 0) return `${start} used by ${far}`;
  const names = near.map(({ metadata }) => metadata.name).join(", ");
  return `${start} used by pod(s) ${names}${near.length === rivals.length ? "" : ` and ${far}`}`;
}
