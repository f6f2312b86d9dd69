/** Maps lines of terminal output to entities on the stage. */
import type { ObjectRef } from "../../../worker/protocol/protocol";
import type { Entity } from "../../core/navigation/entity-mark";
import type { MutableScene } from "../../core/scene/indexed-scene";

/** Kinds that the ledger may have a row for, by their plural. */
const WORKLOADS: Readonly<Record<string, string>> = {
  deployments: "Deployment",
  replicasets: "ReplicaSet",
  statefulsets: "StatefulSet",
  daemonsets: "DaemonSet",
  jobs: "Job",
  cronjobs: "CronJob",
  replicationcontrollers: "ReplicationController",
};

/** Kinds that route external traffic to Services. */
const INGRESS_KINDS: Readonly<Record<string, string>> = { ingresses: "Ingress", gateways: "Gateway" };

const matchesRef = (object: ObjectRef) => (view: { readonly namespace: string; readonly name: string }) =>
  view.namespace === object.namespace && view.name === object.name;

/** Returns null if the object is not drawn. */
export function entityOf(object: ObjectRef, scene: MutableScene | null): Entity | null {
  if (!scene) return null;
  const { resource, name, namespace } = object;
  if (resource === "nodes") return scene.hosts[name] ? { kind: "host", id: name } : null;
  if (resource === "pods") {
    const [uid] = Object.entries(scene.pods).find(([, pod]) => matchesRef(object)(pod)) ?? [];
    return uid === undefined ? null : { kind: "pod", id: uid };
  }
  const ingressId = `${INGRESS_KINDS[resource] ?? ""}/${namespace}/${name}`;
  if (scene.services[ingressId]) return { kind: "service", id: ingressId };
  if (resource === "services" || resource === "endpoints") {
    const id = `${namespace}/${name}`;
    return scene.services[id] ? { kind: "service", id } : null;
  }
  if (resource === "networkpolicies") {
    const policy = scene.policies[`${namespace}/${name}`];
    return policy ? { kind: "policy", id: policy.id } : null;
  }
  if (resource === "persistentvolumeclaims") {
    const volume = Object.values(scene.volumes).find(matchesRef(object));
    return volume ? { kind: "volume", id: volume.id } : null;
  }
  const id = `${WORKLOADS[resource] ?? ""}/${namespace}/${name}`;
  if (scene.workloads[id]) return { kind: "workload", id };
  if (resource !== "replicasets") return null;
  const owner = Object.values(scene.workloads).find(
    (w) => w.namespace === namespace && w.replicaSets.some((set) => set.name === name),
  );
  return owner ? { kind: "workload", id: owner.id } : null;
}

/** The oldest lines are evicted first. */
const MAX_LINES = 20_000;

/** On a slide, a table's columns may be closer than they were printed. */
const keyOf = (line: string): string => line.trimEnd().replaceAll(/ +/g, " ");

/** Maps a line's text to its object. The latest entry wins. */
export class LineRefIndex {
  readonly #refs = new Map<string, ObjectRef>();

  note(text: string, ref: ObjectRef): void {
    for (const line of text.split("\n")) {
      const key = keyOf(line);
      if (key === "") continue;
      this.#refs.delete(key);
      this.#refs.set(key, ref);
    }
    for (const key of this.#refs.keys()) {
      if (this.#refs.size <= MAX_LINES) break;
      this.#refs.delete(key);
    }
  }

  find(line: string): ObjectRef | undefined {
    return this.#refs.get(keyOf(line));
  }
}
