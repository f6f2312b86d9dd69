import type { ApiObject, PersistentVolumeClaim } from "../../kubernetes/api/types";
import { makeSentence, type Sentence } from "./sentence";

/** The VolumeAttachment fields that captions use. */
type Attachment = ApiObject & {
  readonly spec: { readonly nodeName: string; readonly source: { readonly persistentVolumeName?: string } };
  readonly status?: { readonly attached?: boolean };
};

export function claimChange(
  prev: PersistentVolumeClaim | undefined,
  next: PersistentVolumeClaim | undefined,
): Sentence | undefined {
  const claim = next ?? prev;
  if (claim === undefined) return undefined;
  const { namespace, name } = claim.metadata;
  const claims = [name];
  const about = [`Volume/${namespace}/${name}`];
  if (next === undefined) return makeSentence("claims-gone", { claims }, 1, about);
  const size = next.spec.resources?.requests?.["storage"] ?? "";
  if (prev === undefined) return makeSentence("claims-made", { claims, size }, 1, about);
  const phase = next.status.phase ?? "";
  if (prev.status.phase === phase) return undefined;
  if (phase === "Bound") return makeSentence("claims-bound", { claims, size }, 1, about);
  return phase === "Lost" ? makeSentence("claims-lost", { claims }, 2, about) : undefined;
}

/** `claims` holds the volume's name until its claim is resolved. */
export function attachmentChange(
  prev: ApiObject | undefined,
  next: ApiObject | undefined,
): Sentence | undefined {
  const attachment = (next ?? prev) as Attachment | undefined;
  const isAttached = (of: ApiObject | undefined): boolean =>
    (of as Attachment | undefined)?.status?.attached === true;
  if (attachment === undefined || isAttached(prev) === isAttached(next)) return undefined;
  const { nodeName: host, source } = attachment.spec;
  const claims = [source.persistentVolumeName ?? ""];
  return makeSentence(isAttached(next) ? "volumes-attached" : "volumes-detached", { claims, host }, 1, [
    host,
  ]);
}
