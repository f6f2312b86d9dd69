/** Chooses the one field that stands for a write. */
import type { ApiObject } from "../../kubernetes/api/types";
import type { ObjectFact } from "../../kubernetes/apiserver/storage/stored-value";
import type { TokenLabel } from "../../shared/contracts/flights";
import { at, listIn, textIn } from "../../shared/data/record";
import { shortPodName } from "../pod-name";

const conditionOf = (object: unknown, type: string): string =>
  textIn(
    listIn(at(object, "status.conditions")).find((one) => textIn(one, "type") === type),
    "status",
  );

const firstOf = (object: unknown, path: string): unknown => listIn(at(object, path))[0];

function tagOf(object: unknown): string {
  const image = textIn(firstOf(object, "spec.template.spec.containers"), "image");
  return /:([^:/@]+)$/.exec(image)?.[1]?.slice(0, 12) ?? "";
}

const readyEndpoints = (object: unknown): number =>
  listIn(at(object, "endpoints")).filter((one) => at(one, "conditions.ready") !== false).length;

const numberOrFlag = (value: unknown): string =>
  typeof value === "number" || typeof value === "boolean" ? `${value}` : "";

/** The first of these that a write changes, to a value that is not empty, is its label. */
const FIELDS: readonly (readonly [field: string, read: (object: ApiObject) => string])[] = [
  ["node", (object) => (object.kind === "Pod" ? textIn(at(object, "spec"), "nodeName") : "")],
  ["replicas", (object) => numberOrFlag(at(object, "spec.replicas"))],
  ["image", tagOf],
  ["endpoints", (object) => (object.kind === "EndpointSlice" ? `${readyEndpoints(object)}` : "")],
  [
    "unschedulable",
    (object) => (object.kind === "Node" ? `${at(object, "spec.unschedulable") === true}` : ""),
  ],
  ["ready", (object) => conditionOf(object, "Ready")],
];

export const nameLabel = (kind: string, name: string): TokenLabel => ({
  key: "name",
  name: kind === "Pod" ? shortPodName(name) : kind,
});

export function writeLabel({ prev, next }: ObjectFact): TokenLabel | undefined {
  const object = next ?? prev;
  if (!object) return undefined;
  const { kind, metadata } = object;
  const name = kind === "Pod" ? shortPodName(metadata.name ?? "") : kind;
  if (!next || (metadata.deletionTimestamp && !prev?.metadata.deletionTimestamp))
    return { key: "delete", name };
  if (!prev) return { key: "create", name: kind };
  for (const [field, read] of FIELDS) {
    const value = read(next);
    if (value !== "" && value !== read(prev)) return { key: "field", field, value };
  }
  return { key: "name", name };
}
