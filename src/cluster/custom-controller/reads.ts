/** `k8s.get` and `k8s.list`, which read only the cache. */
import { own } from "../../shared/data/own";
import { compareText } from "../../shared/text/compare";
import { joinKey } from "../../kubernetes/api/objects/meta";
import type { ResourceDefinition } from "../../kubernetes/api/resource";
import type { ApiObject } from "../../kubernetes/api/types";
import type { Informer } from "../../kubernetes/client/informer";
import { ArgumentError, optionsArgument, ownerArgument, recordArgument, textArgument } from "./arguments";
import type { Caches } from "./watches";

interface Read {
  readonly def: ResourceDefinition;
  readonly namespace: string;
  readonly name: string;
  readonly objects: readonly ApiObject[];
}

const ALL_NAMESPACES = "*";

function cacheOf(caches: Caches, argument: unknown): Informer<ApiObject> {
  const kind = textArgument(argument, 'a kind such as "Pod"');
  const cache = caches.get(kind);
  if (cache) return cache;
  const watched = [...caches.keys()].join(", ");
  throw new ArgumentError(`"${kind}" is not watched, only ${watched}. Add it to watch.owns or watch.reads`);
}

function namespaceOf({ namespaced }: ResourceDefinition, option: unknown, fallback: string): string {
  return namespaced ? textArgument((option === "" ? undefined : option) ?? fallback, "a namespace") : "";
}

/** @param keyNamespace "" if the reconciled kind is cluster-scoped */
export function get(caches: Caches, args: readonly unknown[], keyNamespace: string): Read {
  const cache = cacheOf(caches, args[0]);
  const name = textArgument(args[1], "a name");
  const options = optionsArgument(args[2], ["namespace"]);
  const namespace = namespaceOf(cache.def, options["namespace"], keyNamespace || "default");
  const object = cache.get(joinKey(namespace, name));
  return { def: cache.def, namespace, name, objects: object ? [object] : [] };
}

export function list(caches: Caches, args: readonly unknown[], keyNamespace: string): Read {
  const cache = cacheOf(caches, args[0]);
  const options = optionsArgument(args[1], ["namespace", "labels", "owner"]);
  const namespace = namespaceOf(cache.def, options["namespace"], keyNamespace || ALL_NAMESPACES);
  const labels = Object.entries(recordArgument(options["labels"] ?? {}, 'labels such as { app: "web" }'));
  for (const [key, value] of labels) if (value !== "") textArgument(value, `a string for the label "${key}"`);
  const owner = "owner" in options ? ownerArgument(options["owner"]).metadata.uid : undefined;
  const objects = cache
    .list()
    .filter(
      ({ metadata }) =>
        (namespace === ALL_NAMESPACES || (metadata.namespace ?? "") === namespace) &&
        labels.every(([key, value]) => own(metadata.labels, key) === value) &&
        (owner === undefined || metadata.ownerReferences?.some(({ uid }) => uid === owner) === true),
    )
    .toSorted(
      ({ metadata: a }, { metadata: b }) =>
        compareText(a.namespace ?? "", b.namespace ?? "") || compareText(a.name ?? "", b.name ?? ""),
    );
  return { def: cache.def, namespace, name: "", objects };
}

/** Adds the type, which list items lack, and drops `managedFields`, which would fill a learner's log. */
export function forGuest({ apiVersion, kind }: ResourceDefinition, object: ApiObject): object {
  return { ...object, apiVersion, kind, metadata: { ...object.metadata, managedFields: undefined } };
}
