import { firstPart } from "../../../../../shared/text/path";
import type { EtcdView, Scene } from "../../../../worker/protocol/protocol";
import type { Highlighted } from "../../../core/settings/ui-store";

/** The object that a step writes, if the etcd member on `host` has it. */
export function stepEntryOn(
  host: string,
  caption: Highlighted | undefined,
  hosts: Scene["hosts"],
): EtcdView["newest"] {
  const member = hosts[host]?.etcd;
  if (!caption || !member) return undefined;
  const { about, path = [], wrote } = caption;
  const writer = firstPart(path.at(-1) ?? "");
  const isHighlighted = writer === host || about.includes(`${host}/etcd`);
  if (!wrote) return isHighlighted && caption.key === undefined ? caption.stored : undefined;
  // A deleted object has no revision.
  const isStored =
    hosts[host]?.etcdData?.isCurrent === true || member.revision >= (wrote.revision || Infinity);
  return isHighlighted || isStored ? wrote.object : undefined;
}
