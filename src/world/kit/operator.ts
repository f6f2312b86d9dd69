/** A generic operator: creates each custom resource's dependents and reports their state in its status. */
import {
  daemonSets,
  isControlledBy,
  isPodReady,
  pods,
  resources,
  type ApiObject,
  type ResourceDefinition,
} from "./api";
import { isAlreadyExists, isNotFound, type RestClient } from "./client";
import { definitionOf } from "./custom-kinds";
import { SECOND, type Micros, type Task } from "./kernel";
import { listPermitted, orRetry, patchStatus } from "./objects";
import { numberAt, objectsOf, type Custom, type DesiredState, type Read, type Workload } from "./operands";
import { reconcile } from "./reconcile";
import type { Call } from "./runtime";
import { at } from "./shared";

/** A custom resource kind and how its operator reconciles it. */
export interface ManagedKind {
  /** Space-separated names of the operator's image. */
  readonly image: string;
  /** `GROUP/VERSION KIND RESOURCE`, followed by `cluster` for cluster-scoped kinds. */
  readonly kind: string;
  /** Other kinds that affect the desired state. Secrets and ConfigMaps are updated when they change. */
  readonly reads?: (custom: Custom) => readonly string[];
  /** @param all the objects of this kind in the same namespace */
  readonly desired: (custom: Custom, all: readonly Custom[], read: Read) => DesiredState;
  /** Builds the status from the ready and desired pod counts. */
  readonly status?: (custom: Custom, ready: number, wanted: number) => object;
  /** Performs additional writes once readiness is known. */
  readonly report?: (custom: Custom, isReady: boolean) => Task;
}

/** The operator's resync interval. */
const INTERVAL = 5 * SECOND;

export function kindIn(text: string): ResourceDefinition<Custom> {
  const [apiVersion = "", kind = "", resource = "", cluster] = text.split(" ");
  return definitionOf(apiVersion, kind, resource, cluster === undefined);
}

export class Operator {
  readonly #client: RestClient;
  readonly #call: Call;
  /** The last written content, by kind, namespace and name. */
  readonly #written = new Map<string, string>();
  /** Caches desired states that depend on other objects, because they are expensive to compute. */
  readonly #desired = new Map<string, DesiredState>();

  constructor(client: RestClient, call: Call) {
    this.#client = client;
    this.#call = call;
  }

  *reconcile(
    row: Omit<ManagedKind, "image" | "kind">,
    def: ResourceDefinition<Custom>,
    custom: Custom,
  ): Task<Micros> {
    const { namespace, uid, deletionTimestamp } = custom.metadata;
    if (deletionTimestamp !== undefined) return INTERVAL;
    const all = orRetry(yield* this.#client.list(def, namespace, { quiet: true }))?.items ?? [];
    const read = new Map<string, readonly Custom[]>();
    for (const kind of new Set(row.reads?.(custom))) {
      const found = yield* listPermitted(this.#client, kindIn(kind), namespace ?? "");
      if (found === undefined) return INTERVAL;
      read.set(kind, found);
    }
    const versions = [custom, ...all, ...[...read.values()].flat()].map(
      (one) => one.metadata.resourceVersion,
    );
    const key = `${def.apiVersion} ${uid}`;
    const kept = this.#isNew(key, versions) ? undefined : this.#desired.get(key);
    const desired = kept ?? row.desired(custom, all, read);
    if (row.reads !== undefined) this.#desired.set(key, desired);
    const { warnings = [], workloads = [] } = desired;
    if (this.#isNew(`said of ${uid}`, warnings)) for (const line of warnings) this.#call.err(`${line}\n`);
    let ready = 0;
    for (const object of objectsOf(custom, desired))
      ready += yield* this.#createOrUpdate(object, row.reads !== undefined);
    for (const workload of workloads) if (workload.kind === "Pod") yield* this.#scaleDown(custom, workload);
    const wanted = workloads.reduce((sum, { replicas }) => sum + replicas, 0);
    if (row.report) yield* row.report(custom, ready >= wanted);
    const status = row.status?.(custom, ready, wanted);
    // The schema may prune status fields, so compare with the last write instead of the object.
    const text = JSON.stringify(status ?? {});
    if (status && this.#written.get(uid) !== text) yield* patchStatus(this.#client, def, custom, status);
    this.#written.set(uid, text);
    return INTERVAL;
  }

  #isNew(key: string, value: unknown): boolean {
    const text = JSON.stringify(value);
    if (this.#written.get(key) === text) return false;
    this.#written.set(key, text);
    return true;
  }

  /** Creates or updates an object. @returns its number of ready pods */
  *#createOrUpdate(object: ApiObject, follows: boolean): Task<number> {
    const def = resources.find((one) => one.apiVersion === object.apiVersion && one.kind === object.kind);
    const { namespace, name = "" } = object.metadata;
    if (def === undefined) return 0;
    const known = yield* this.#client.get(def, namespace, name, { quiet: true });
    if (!known.ok && !isNotFound(known.error)) return 0;
    const key = `${object.kind} ${namespace}/${name}`;
    const patch = this.#isNew(key, object) && patchFor(object, follows);
    if (!known.ok) {
      const created = yield* this.#client.create(def, namespace, object);
      if (!created.ok && !isAlreadyExists(created.error))
        this.#call.err(`Reconciler error: ${created.error.message}\n`);
      return 0;
    }
    if (patch && !(yield* this.#client.patch(def, namespace, name, patch)).ok) this.#written.delete(key);
    if (def === pods) return isPodReady(known.value) ? 1 : 0;
    if (def === daemonSets) {
      // A DaemonSet counts as one replica, which is ready when all its pods are.
      const wanted = numberAt(known.value, "status.desiredNumberScheduled", 0);
      return wanted > 0 && numberAt(known.value, "status.numberReady", 0) >= wanted ? 1 : 0;
    }
    return numberAt(known.value, "status.readyReplicas", 0);
  }

  /** Deletes the first pod beyond the desired replica count. */
  *#scaleDown(custom: Custom, workload: Workload): Task {
    const { namespace } = custom.metadata;
    const name = `${workload.name}-${(workload.first ?? 0) + workload.replicas}`;
    const known = yield* this.#client.get(pods, namespace, name, { quiet: true });
    if (known.ok && isControlledBy(known.value, custom)) yield* this.#client.delete(pods, namespace, name);
  }
}

/** Builds the patch for an existing object. */
function patchFor(object: ApiObject, follows: boolean): { type: "json" | "merge"; body: object } | undefined {
  const { kind } = object;
  if (follows && (kind === "Secret" || kind === "ConfigMap"))
    return { type: "json", body: [{ op: "add", path: "/data", value: at(object, "data") }] };
  if (kind === "HorizontalPodAutoscaler") return { type: "merge", body: { spec: at(object, "spec") } };
  const spec = { replicas: at(object, "spec.replicas"), template: at(object, "spec.template") };
  return kind === "StatefulSet" || kind === "Deployment" ? { type: "merge", body: { spec } } : undefined;
}

export const operatorOf =
  (kinds: readonly ManagedKind[]) =>
  (client: RestClient, call: Call): void => {
    const operator = new Operator(client, call);
    for (const row of kinds) {
      const def = kindIn(row.kind);
      reconcile(client, call, { for: def, reconcile: (custom) => operator.reconcile(row, def, custom) });
    }
  };
