import { compareText } from "../../shared/text/compare";
import type { Pod } from "../../kubernetes/api/types";
import type { Cluster } from "../cluster";

/** A generated name ends in five characters from the alphabet in `api/notation/names.ts`. */
const GENERATED_NAME = /^[a-z0-9][a-z0-9.-]*[bcdfghjklmnpqrstvwxz2456789]{5}$/;
const SUFFIX_LENGTH = 5;
/** The name prefix of a Deployment's pods: the Deployment's name and the template hash. */
const DEPLOYMENT_PREFIX = /^(.+-)[bcdfghjklmnpqrstvwxz2456789]{1,10}-$/;

/**
 * Picks substitutes for pods that a command names but that do not exist.
 *
 * Another build of the simulation may have generated other names. A command for one of its pods is applied to an
 * active pod of the same workload, always the same one.
 */
export class PodSubstitutes {
  readonly #cluster: Cluster;
  /** Names that this cluster generated. */
  readonly #localNames = new Set<string>();
  readonly #chosen = new Map<string, Pod>();
  /** Names whose pods the user deleted. They get no new substitute. */
  readonly #deleted = new Set<string>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Returns the substitute's name, or `name` if there is none. Without `namespace`, searches all namespaces. */
  resolve(name: string, namespace?: string): string {
    if (!GENERATED_NAME.test(name) || this.#localNames.has(name)) return name;
    const before = this.#chosen.get(name);
    if (before !== undefined && (this.#deleted.has(name) || this.#isStillActive(before)))
      return before.metadata.name;
    this.#cluster.recorded.refresh();
    if (before === undefined && this.#hasExisted(name)) {
      this.#localNames.add(name);
      return name;
    }
    const next = this.#choose(name, namespace);
    if (next === undefined) return before?.metadata.name ?? name;
    this.#chosen.set(name, next);
    return next.metadata.name;
  }

  /** Records that the user deleted the pod of this name. */
  markDeleted(name: string): void {
    this.#deleted.add(name);
  }

  #isStillActive({ metadata }: Pod): boolean {
    const { recorded } = this.#cluster;
    recorded.refresh();
    const now = recorded.pods.get(`${metadata.namespace}/${metadata.name}`);
    return now !== undefined && now.metadata.uid === metadata.uid && isAlive(now);
  }

  /** True if a pod of this name exists or existed. Old pods may have been dropped from the trace. */
  #hasExisted(name: string): boolean {
    const { recorded, kernel } = this.#cluster;
    for (const pod of recorded.pods.values()) if (pod.metadata.name === name) return true;
    const end = `/${name}`;
    return kernel.trace
      .factsAfter(0)
      .some(({ kind, subject }) => kind === "object" && subject.startsWith("pods/") && subject.endsWith(end));
  }

  /** Prefers running pods, then pods that are not yet substitutes, then the oldest. */
  #choose(name: string, namespace: string | undefined): Pod | undefined {
    const all = [...this.#cluster.recorded.pods.values()].filter(
      (pod) => isAlive(pod) && (namespace === undefined || pod.metadata.namespace === namespace),
    );
    const prefix = name.slice(0, -SUFFIX_LENGTH);
    let candidates = all.filter((pod) => prefixOf(pod) === prefix);
    const workload = DEPLOYMENT_PREFIX.exec(prefix)?.[1];
    if (candidates.length === 0 && workload !== undefined)
      candidates = all.filter((pod) => DEPLOYMENT_PREFIX.exec(prefixOf(pod) ?? "")?.[1] === workload);
    const taken = new Set([...this.#chosen.values()].map((pod) => pod.metadata.uid));
    const rank = (pod: Pod): string => {
      const { namespace: where, name: called, uid, creationTimestamp } = pod.metadata;
      const runs = this.#cluster.containerProcesses(where, called).length > 0;
      return [
        runs ? 0 : 1,
        taken.has(uid) ? 1 : 0,
        where === "default" ? 0 : 1,
        creationTimestamp,
        called,
      ].join();
    };
    const ranked = candidates.map((pod) => ({ pod, rank: rank(pod) }));
    return ranked.toSorted((a, b) => compareText(a.rank, b.rank))[0]?.pod;
  }
}

function isAlive({ metadata, status }: Pod): boolean {
  return (
    metadata.deletionTimestamp === undefined && status.phase !== "Succeeded" && status.phase !== "Failed"
  );
}

/** The prefix of a generated name; undefined if the name was set explicitly. */
function prefixOf({ metadata }: Pod): string | undefined {
  return metadata.generateName === undefined ? undefined : metadata.name.slice(0, -SUFFIX_LENGTH);
}
