/** Decides whether the user's files are a cluster dump or manifests to apply. */
import { isRecord } from "../../shared/data/record";
import type { DumpObject } from "./reading/objects";

export type InputKind = "cluster" | "manifests" | "in doubt";

/** A dump has Nodes and pods bound to them. Input with only one of the two is ambiguous, and the user must choose. */
export function classifyInput(objects: readonly DumpObject[]): InputKind {
  const nodes = new Set(objects.flatMap(({ def, name }) => (def.kind === "Node" ? [name] : [])));
  const placed = objects.filter(({ def, object: { spec } }) => {
    return def.kind === "Pod" && isRecord(spec) && typeof spec["nodeName"] === "string";
  });
  if (placed.some(({ object: { spec } }) => isRecord(spec) && nodes.has(String(spec["nodeName"]))))
    return "cluster";
  return nodes.size === 0 && placed.length === 0 ? "manifests" : "in doubt";
}
