/** Compares a process's informer caches with the writes to etcd. */
import { firstPart } from "../../shared/text/path";
import { compileFieldSelector } from "../../kubernetes/api/requests/field-selector";
import { parseLabelSelector } from "../../kubernetes/api/requests/selector";
import type { ApiObject } from "../../kubernetes/api/types";
import { objectKey } from "../../kubernetes/api/objects/meta";
import { introspectionOf, type InspectedInformer } from "../../kubernetes/client/introspection";
import type { Cluster } from "../../cluster/cluster";
import type { Process } from "../../machine/kernel/process";
import { SECOND } from "../../machine/kernel/time";
import type { StaleCache } from "./round-types";

/** More recent writes may still be in flight. */
const DELIVERY_GRACE = SECOND;
/** Older facts no longer hold their objects. */
const MAX_FACTS = 4000;

function hasMissed(informer: InspectedInformer, object: ApiObject, isDeleted: boolean): boolean {
  const { def, options, resourceVersion } = informer;
  const { namespace = object.metadata.namespace, fieldSelector = "", labelSelector = "" } = options;
  if (resourceVersion === "" || namespace !== object.metadata.namespace) return false;
  if (isDeleted) return informer.get(objectKey(object))?.metadata.uid === object.metadata.uid;
  return (
    Number(object.metadata.resourceVersion) > Number(resourceVersion) &&
    compileFieldSelector(def, fieldSelector).matches(object) &&
    parseLabelSelector(labelSelector).matches(object.metadata.labels)
  );
}

export function staleCacheOf({ kernel: { trace, now } }: Cluster, process: Process): StaleCache | undefined {
  const informers = new Map<string, InspectedInformer[]>();
  for (const informer of introspectionOf(process)?.informers ?? [])
    if (!informers.get(informer.def.resource)?.push(informer))
      informers.set(informer.def.resource, [informer]);
  let stale: StaleCache | undefined;
  for (const { kind, subject, at, data } of trace.factsAfter(trace.lastFact - MAX_FACTS)) {
    // A restore invalidates earlier revisions.
    if (kind === "etcd-restored") stale = undefined;
    if (kind !== "object" || at > now - DELIVERY_GRACE || at < process.startedAt) continue;
    const object = data.next ?? data.prev;
    const isMissed =
      object &&
      informers.get(firstPart(subject))?.some((one) => hasMissed(one, object, data.type === "delete"));
    if (isMissed) stale = { since: stale?.since ?? at, missed: (stale?.missed ?? 0) + 1 };
  }
  return stale;
}
