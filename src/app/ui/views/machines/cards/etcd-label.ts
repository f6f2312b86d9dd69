import { firstPart } from "../../../../../shared/text/path";
import type { EtcdView } from "../../../../worker/protocol/protocol";
import type { Highlighted } from "../../../core/settings/ui-store";

/** The object that the etcd member on `host` names if a caption's write highlights it. */
export function highlightedWrite(host: string, caption: Highlighted | undefined): EtcdView["newest"] {
  if (!caption) return undefined;
  const isHighlighted =
    firstPart(caption.path?.at(-1) ?? "") === host || caption.about.includes(`${host}/etcd`);
  const stored = caption.key === undefined ? caption.stored : undefined;
  return isHighlighted ? (caption.wrote?.object ?? stored) : undefined;
}
