/** The worker's query behind **Open in Files**. */
import type { Cluster } from "../../../cluster/cluster";
import { customResources } from "../../../kubernetes/api/custom/custom-resources";
import { controllerOf } from "../../../kubernetes/api/objects/meta";
import { findKind } from "../../../kubernetes/api/registry";
import type { ResourceDefinition } from "../../../kubernetes/api/resource";
import type { ApiObject, CustomResourceDefinition } from "../../../kubernetes/api/types";
import type { Micros } from "../../../machine/kernel/time";
import type { AuthoredObject } from "../../../shared/contracts/authored-object";
import { afterFirst, firstPart } from "../../../shared/text/path";
import { markOf } from "../../objects/object-node";
import { storedAt, type StoredObjects } from "../../objects/stored";
import { authoredFile } from "./authored-file";

type Entry = readonly [subject: string, object: ApiObject];

/** The views use up to three marks for one object. */
const hasMark = ([subject, object]: Entry, mark: string): boolean =>
  mark === markOf(subject, object) ||
  mark === `object:${subject}` ||
  mark === `workload:${object.kind}/${afterFirst(subject)}`;

/** Follows controllers upwards. A mirror pod's controller is its Node, which describes no pod. */
function topOwner(entries: readonly Entry[], start: Entry): Entry {
  const byUid = new Map(entries.map((entry) => [entry[1].metadata.uid, entry]));
  for (let entry = start; ;) {
    // Owner references can form a cycle.
    byUid.delete(entry[1].metadata.uid);
    const reference = controllerOf(entry[1]);
    const owner = reference && reference.kind !== "Node" ? byUid.get(reference.uid) : undefined;
    if (owner === undefined) return entry;
    entry = owner;
  }
}

export function definitionOf(
  stored: StoredObjects,
  [subject, object]: Entry,
): ResourceDefinition | undefined {
  // Only definitions are stored under this subject.
  const crd = stored.get(`customresourcedefinitions/${firstPart(subject)}`) as
    | CustomResourceDefinition
    | undefined;
  const versions = crd ? customResources(crd) : [];
  return (
    findKind(object.apiVersion, object.kind) ??
    versions.find(({ apiVersion }) => apiVersion === object.apiVersion) ??
    versions[0]
  );
}

/**
 * The file for an entity's object, or for its top controller, in the state at `at` or else now.
 * @returns null if no such object is stored at that time
 */
export function authoredAt(cluster: Cluster, mark: string, at?: Micros): AuthoredObject | null {
  const stored = storedAt(cluster, at);
  const entries = [...(stored ?? [])];
  const found = entries.find((entry) => hasMark(entry, mark));
  if (stored === undefined || found === undefined) return null;
  const top = topOwner(entries, found);
  const definition = definitionOf(stored, top);
  if (definition === undefined) return null;
  // The version in storage may no longer be served.
  const { apiVersion, kind } = definition;
  const { namespace = "", name = "" } = top[1].metadata;
  return { apiVersion, kind, namespace, name, file: authoredFile({ ...top[1], apiVersion }, definition) };
}
