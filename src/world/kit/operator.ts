/** What all operators do: see that what belongs to their objects is there, and say in their status how it fares. */
import { at } from "../../shared/record";
import {
  clusterRoleBindings,
  clusterRoles,
  configMaps,
  daemonSets,
  deployments,
  horizontalPodAutoscalers,
  isPodReady,
  namespaces,
  persistentVolumeClaims,
  pods,
  replicaSets,
  secrets,
  serviceAccounts,
  services,
  statefulSets,
  type ApiObject,
  type ResourceDefinition,
} from "./api";
import { isNotFound, type RestClient } from "./client";
import type { Controller } from "./controller-image";
import { definitionOf } from "./custom-kinds";
import { SECOND, type Task } from "./kernel";
import { numberAt, objectsOf, type Crew, type Custom, type Made, type Read } from "./operands";

/** A kind of objects, and what its operator makes of each. */
export interface Grown {
  /** The names of the operator's image, separated by blanks. */
  readonly image: string;
  /** `GROUP/VERSION KIND RESOURCE`; those that are in no namespace have `cluster` behind that. */
  readonly kind: string;
  /** Other kinds that count for what is made. Its Secrets and ConfigMaps follow these. */
  readonly reads?: (custom: Custom) => readonly string[];
  /** @param all those of its kind in its namespace */
  readonly makes: (custom: Custom, all: readonly Custom[], read: Read) => Made;
  /** @param ready how many pods are, of how many */
  readonly status?: (custom: Custom, ready: number, wanted: number) => object;
}

/** How often an operator looks for what has changed. */
const INTERVAL = 5 * SECOND;

const KINDS: Readonly<Record<string, ResourceDefinition>> = {
  Namespace: namespaces,
  ServiceAccount: serviceAccounts,
  ClusterRole: clusterRoles,
  ClusterRoleBinding: clusterRoleBindings,
  Secret: secrets,
  ConfigMap: configMaps,
  Service: services,
  PersistentVolumeClaim: persistentVolumeClaims,
  Pod: pods,
  StatefulSet: statefulSets,
  Deployment: deployments,
  DaemonSet: daemonSets,
  ReplicaSet: replicaSets,
  HorizontalPodAutoscaler: horizontalPodAutoscalers,
};

export function kindIn(text: string): ResourceDefinition<Custom> {
  const [apiVersion = "", kind = "", resource = "", cluster] = text.split(" ");
  return definitionOf(apiVersion, kind, resource, cluster === undefined);
}

export class Operator {
  readonly #client: RestClient;
  readonly #log: (line: string) => void;
  /** What was last written, by kind, namespace and name. */
  readonly #written = new Map<string, string>();
  /** What was last made of objects that others count for: that is too much work to do each time. */
  readonly #made = new Map<string, Made>();

  constructor(client: RestClient, log: (line: string) => void) {
    this.#client = client;
    this.#log = log;
  }

  *run(grown: readonly Grown[], home: string): Task {
    const known = grown.map((row) => ({ row, def: kindIn(row.kind) }));
    for (;;) {
      for (const { row, def } of known) {
        const all = (yield* this.#allOf(def, home)) ?? [];
        for (const custom of all) {
          const { deletionTimestamp, namespace } = custom.metadata;
          const others = all.filter(({ metadata }) => metadata.namespace === namespace);
          if (deletionTimestamp === undefined) yield* this.#tend(row, def, custom, others);
        }
      }
      yield INTERVAL;
    }
  }

  /** Those of all namespaces, or of its own where it may not see more. undefined: the API has not answered. */
  *#allOf(def: ResourceDefinition<Custom>, home: string): Task<readonly Custom[] | undefined> {
    for (const namespace of [undefined, home]) {
      const found = yield* this.#client.list(def, namespace, { quiet: true });
      if (found.ok) return found.value.items;
      if (found.error.code !== 403) return found.error.code === 404 ? [] : undefined;
    }
    return [];
  }

  *#tend(row: Grown, def: ResourceDefinition<Custom>, custom: Custom, all: readonly Custom[]): Task {
    const read = new Map<string, readonly Custom[]>();
    for (const kind of new Set(row.reads?.(custom))) {
      const found = yield* this.#allOf(kindIn(kind), custom.metadata.namespace ?? "");
      if (found === undefined) return;
      read.set(kind, found);
    }
    const versions = [custom, ...all, ...[...read.values()].flat()].map(
      (one) => one.metadata.resourceVersion,
    );
    const key = `${row.kind} ${custom.metadata.uid}`;
    const kept = this.#isNew(key, versions) ? undefined : this.#made.get(key);
    const made = kept ?? row.makes(custom, all, read);
    if (row.reads !== undefined) this.#made.set(key, made);
    const { complaints = [] } = made;
    if (this.#isNew(`said of ${custom.metadata.uid}`, complaints)) complaints.forEach(this.#log);
    let ready = 0;
    for (const object of objectsOf(custom, made)) ready += yield* this.#keep(object, row.reads !== undefined);
    const { crews = [], others = [] } = made;
    for (const crew of crews) if (crew.kind === "Pod") yield* this.#dismiss(custom, crew);
    if (made.newestOnly === true && ready > 0) yield* this.#retire(custom, others[0]?.[2]);
    if (row.status === undefined) return;
    const wanted = crews.reduce((sum, { replicas }) => sum + replicas, 0);
    const status = row.status(custom, ready, wanted);
    const { namespace, name, uid } = custom.metadata;
    if (!this.#isNew(uid, status)) return;
    yield* this.#client.patch(def, namespace, name, {
      type: "merge",
      body: { status },
      subresource: "status",
    });
  }

  #isNew(key: string, value: unknown): boolean {
    const text = JSON.stringify(value);
    if (this.#written.get(key) === text) return false;
    this.#written.set(key, text);
    return true;
  }

  /** Makes what is missing, and changes what is to be different. @returns how many pods of it are ready */
  *#keep(object: ApiObject, follows: boolean): Task<number> {
    const def = KINDS[object.kind ?? ""];
    const { namespace, name = "" } = object.metadata;
    if (def === undefined) return 0;
    const known = yield* this.#client.get(def, namespace, name, { quiet: true });
    const isNew = this.#isNew(`${object.kind} ${namespace}/${name}`, object);
    if (!known.ok) {
      if (!isNotFound(known.error)) return 0;
      const created = yield* this.#client.create(def, namespace, object);
      if (!created.ok) this.#log(`Reconciler error: ${created.error.message}`);
      return 0;
    }
    if (follows && isNew && (def === secrets || def === configMaps)) {
      const body = [{ op: "add", path: "/data", value: at(object, "data") }];
      const patched = yield* this.#client.patch(def, namespace, name, { type: "json", body });
      if (!patched.ok) this.#written.delete(`${object.kind} ${namespace}/${name}`);
    }
    if (def === pods) return isPodReady(known.value) ? 1 : 0;
    if (def === daemonSets) {
      // It counts as one, which is ready when all its pods are.
      const wanted = numberAt(known.value, "status.desiredNumberScheduled", 0);
      return wanted > 0 && numberAt(known.value, "status.numberReady", 0) >= wanted ? 1 : 0;
    }
    if (def === horizontalPodAutoscalers && isNew) {
      const body = { spec: at(object, "spec") };
      yield* this.#client.patch(def, namespace, name, { type: "merge", body });
    }
    if (def !== statefulSets && def !== deployments && def !== replicaSets) return 0;
    if (isNew) {
      const spec = { replicas: at(object, "spec.replicas"), template: at(object, "spec.template") };
      yield* this.#client.patch(def, namespace, name, { type: "merge", body: { spec } });
    }
    return numberAt(known.value, "status.readyReplicas", 0);
  }

  /** Takes the pods from all its ReplicaSets but one. */
  *#retire({ metadata: { namespace, uid } }: Custom, newest: string | undefined): Task {
    const found = yield* this.#client.list(replicaSets, namespace, { quiet: true });
    for (const { metadata, spec } of found.ok ? found.value.items : []) {
      const isOwn = metadata.ownerReferences?.some((owner) => owner.uid === uid) === true;
      if (!isOwn || metadata.name === newest || spec.replicas === 0) continue;
      const body = { spec: { replicas: 0 } };
      yield* this.#client.patch(replicaSets, namespace, metadata.name, { type: "merge", body });
    }
  }

  /** Lets the pod go that comes after the last which is wanted. */
  *#dismiss({ metadata: { namespace, uid } }: Custom, crew: Crew): Task {
    const name = `${crew.name}-${(crew.first ?? 0) + crew.replicas}`;
    const known = yield* this.#client.get(pods, namespace, name, { quiet: true });
    if (known.ok && known.value.metadata.ownerReferences?.some((owner) => owner.uid === uid) === true)
      yield* this.#client.delete(pods, namespace, name);
  }
}

export const operatorOf =
  (kinds: readonly Grown[]): Controller =>
  (client, { context, err }) =>
    new Operator(client, (line) => err(`${line}\n`)).run(kinds, context.sandbox.namespace);
