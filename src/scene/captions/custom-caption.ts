/** Captions the user's writes to custom objects, and the writes of the user's controller. */
import { USER_CONTROLLER } from "../../shared/contracts/components";
import { firstPart } from "../../shared/text/path";
import type { ObjectFact } from "../../kubernetes/apiserver/storage/stored-value";
import type { Fact } from "../../machine/kernel/trace";
import { makeSentence, type Sentence } from "./sentence";

/** Returns caption values to spread, or undefined if the writer is not the user's controller. */
export const byController = ({ user }: ObjectFact): { readonly byController: true } | undefined =>
  user === `system:serviceaccount:default:${USER_CONTROLLER}` ? { byController: true } : undefined;

export function customCaption({ subject, data }: Fact<"object">): Sentence | undefined {
  const { prev, next, type, user } = data;
  const object = next ?? prev;
  const resource = firstPart(subject);
  const writer = byController(data);
  // Pods have captions of their own. Only the subjects of custom resources include a group.
  const isCaptioned = writer ? resource !== "pods" : resource.includes(".") && !user.startsWith("system:");
  if (!object || !isCaptioned || type === "status") return undefined;
  const { name = "", uid = "" } = object.metadata;
  const isDeleted = !prev?.metadata.deletionTimestamp && (!next || next.metadata.deletionTimestamp);
  const change = isDeleted ? "deleted" : prev ? "changed" : "created";
  return makeSentence("objects-written", { kind: object.kind, names: [name], change, ...writer }, 2, [uid]);
}
