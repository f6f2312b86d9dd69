/** What manifests name and do not bring, as it lives elsewhere: it is made up, so that they can run. */
import { at, isRecord, textIn } from "../../shared/record";
import type { Twin } from "../../shared/twin";
import { configMaps } from "../../sim/api/kinds/config-map";
import { secrets } from "../../sim/api/kinds/secret";
import { serviceAccounts } from "../../sim/api/kinds/service-account";
import { formatTime } from "../../sim/api/notation/time";
import { editDistance } from "../../shared/edit-distance";
import type { StoredObject } from "../../sim/api/types";
import { ObjectsFound, type Fields } from "../../twin/reading/objects";
import { Cluster } from "../../twin/repair/cluster";
import { makeNamed } from "../../twin/repair/named";
import { served } from "../../twin/repair/served";
import { awaitedBudgets } from "../evaluation/idle-workloads";
import { definitionsFor } from "./generated-crds";
import { disksFor } from "./generated-volumes";
import { idOf } from "../input/manifests";
import { operated } from "../evaluation/operators";

export interface Generated {
  /** To be applied before the manifests. Some of it they bring themselves, and need it early. */
  readonly first: readonly Fields[];
  /** What nobody has brought, as `Secret/default/db`. */
  readonly told: readonly string[];
  /** What leads to pods of an operator, by id, with the custom object that stands for them. */
  readonly operated: ReadonlyMap<string, string>;
  /** What is not judged: those, and budgets whose pods need not be there. */
  readonly excused: ReadonlySet<string>;
}

/** What others may need as soon as they come. */
const EARLY: ReadonlySet<unknown> = new Set(["Namespace", "CustomResourceDefinition"]);

export function generateMissing(manifests: readonly Fields[], twin: Twin): Generated {
  const brought = new Set([...manifests, ...twin.objects].map(idOf));
  const own = storedOf(manifests);
  const cluster = new Cluster([...storedOf(twin.objects), ...own]);
  const idle = idleIn(manifests, own);
  const named = [
    ...(makeNamed(cluster).put ?? []).map(asWritten),
    ...placesOf(manifests),
    ...disksFor(cluster),
  ];
  const made = [...new Map(named.map((one) => [idOf(one), one])).values()]
    .filter((one) => !brought.has(idOf(one)) && !comesByItself(one) && !isMistyped(one, idle))
    .concat(definitionsFor(manifests));
  const early = manifests.filter(({ kind }) => EARLY.has(kind));
  const ofOperators = operated(manifests, cluster);
  return {
    first: [...made, ...early].toSorted(
      (a, b) => Number(EARLY.has(b["kind"])) - Number(EARLY.has(a["kind"])),
    ),
    told: made.map(titleOf),
    operated: ofOperators,
    excused: new Set([...ofOperators.keys(), ...awaitedBudgets(manifests, cluster)]),
  };
}

/** Those of kinds that twins know, with their defaults. */
export function storedOf(objects: readonly Fields[]): readonly StoredObject[] {
  const found = new ObjectsFound();
  found.add(objects, "", undefined);
  return found.all.flatMap((one) => served(one) ?? []);
}

/** The cloud has the disks of those volumes that a twin begins with. */
export function withDisks(twin: Twin, made: readonly Fields[]): Twin {
  const disks = storedOf(made.filter((one) => at(one, "spec.csi") !== undefined)).map((one) => ({
    ...one,
    metadata: { ...one.metadata, creationTimestamp: formatTime(0) },
  }));
  return { ...twin, objects: [...twin.objects, ...disks] };
}

/** The namespaces of all objects, also of kinds that no twin takes. */
const placesOf = (manifests: readonly Fields[]): readonly Fields[] =>
  manifests
    .map(({ metadata }) => textIn(metadata, "namespace"))
    .filter((name) => name !== "")
    .map((name) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } }));

/** As a twin names what was made for it: `Secret shop/db`. */
export function titleOf(one: Fields): string {
  const [kind, namespace, name] = idOf(one).split("/");
  const isPlaced = isRecord(one["metadata"]) && one["metadata"]["namespace"] !== undefined;
  return `${kind} ${isPlaced ? `${namespace}/` : ""}${name}`;
}

/** Each namespace gets its account from the cluster. */
const comesByItself = (one: Fields): boolean => /^ServiceAccount\/.*\/default$/.test(idOf(one));

/** What manifests bring for pods to name, and no pod of theirs does. */
function idleIn(manifests: readonly Fields[], own: readonly StoredObject[]): readonly Fields[] {
  const kinds = new Set<unknown>([configMaps, secrets, serviceAccounts].map(({ kind }) => kind));
  const others = new Cluster(own.filter(({ kind }) => !kinds.has(kind)));
  const named = new Set((makeNamed(others).put ?? []).map((one) => idOf(asWritten(one))));
  return manifests.filter(
    (one) => kinds.has(one["kind"]) && !named.has(idOf(one)) && !isLookedAfter(one["metadata"]),
  );
}

/** Do annotations speak to somebody's operator? That may copy it to where it is needed. */
const isLookedAfter = (metadata: unknown): boolean =>
  isRecord(metadata) &&
  isRecord(metadata["annotations"]) &&
  Object.keys(metadata["annotations"]).some((key) => /^(?!(?:.*\.)?(?:kubernetes|k8s)\.io\/).+\//.test(key));

/** So many letters are wrong at most. */
const MISTYPED = 2;

/** Does nobody else bring it? What lies idle has nearly this name, or lies in another namespace. */
function isMistyped(one: Fields, idle: readonly Fields[]): boolean {
  const [kind, namespace, name = ""] = idOf(one).split("/");
  return idle.some((other) => {
    const [itsKind, itsNamespace, itsName = ""] = idOf(other).split("/");
    if (itsKind !== kind) return false;
    return itsNamespace === namespace ? editDistance(itsName, name) <= MISTYPED : itsName === name;
  });
}

/** As somebody would have written it, without what the server adds. */
function asWritten(object: StoredObject): Fields {
  const { status: _, ...rest }: StoredObject & { readonly status?: unknown } = object;
  const { name, namespace } = object.metadata;
  return { ...rest, metadata: { name, ...(namespace !== undefined && { namespace }) } };
}
