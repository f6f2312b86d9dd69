/** The versions of a cluster's workloads, pods and responses, computed once for each change of its objects. */
import { SHOWN_RESPONSES } from "../../shared/contracts/traffic";
import { compareText } from "../../shared/text/compare";
import { controllerOf } from "../../kubernetes/api/objects/meta";
import { compileLabelMap } from "../../kubernetes/api/requests/selector";
import type { Pod } from "../../kubernetes/api/types";
import { startedControllers } from "../../kubernetes/client/ingress-classes";
import type { Cluster } from "../../cluster/cluster";
import { objectIdOf, workloadOf } from "../../cluster/diagnosis/workload";
import type { LoggedCall } from "../../cluster/traffic/call-log";
import { imagesOf } from "../loops/image-versions";
import type { Version } from "../model/pods";
import type { WorkloadView } from "../model/workloads";
import { rollbackOf } from "./rollback";
import { versionsOf, type VersionedWorkload } from "./versions";

/** A workload that got one of this many responses shares the users' requests, even if its share is small. */
const RECENT_RESPONSES = 5 * SHOWN_RESPONSES;

type History = Pick<WorkloadView, "version" | "rollback" | "earlierImages">;

export class ClusterVersions {
  readonly #cluster: Cluster;
  #recordedVersion = "";
  #servers: ReadonlySet<Pod> = new Set();
  #byUid = new Map<string, Version>();
  #histories = new Map<string, History>();
  #hasServedVersions = false;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Call it before the other methods, whenever the cluster has run. */
  refresh(): this {
    const { recorded, machines } = this.#cluster;
    const version = `${recorded.resetCount} ${recorded.version} ${machines.users.service}`;
    const servers = new Set(this.#lastServers(RECENT_RESPONSES).filter((pod) => pod !== undefined));
    if (version !== this.#recordedVersion || [...servers].some((pod) => !this.#servers.has(pod))) {
      [this.#recordedVersion, this.#servers] = [version, servers];
      this.#compute();
    }
    return this;
  }

  ofPod(uid: string): Version | undefined {
    return this.#byUid.get(uid);
  }

  ofWorkload(id: string): History | undefined {
    return this.#histories.get(id);
  }

  /** The versions of the users' last successful responses. Undefined if those who serve them have only one. */
  ofResponses(count: number): readonly Version[] | undefined {
    if (!this.#hasServedVersions || count === 0) return undefined;
    return this.#lastServers(count).map(
      (pod) => this.ofPod(pod?.metadata.uid ?? "") ?? { label: "", rank: 0 },
    );
  }

  /** Oldest first. Behind an ingress controller, the backend's pod has served. */
  #lastServers(count: number): readonly (Pod | undefined)[] {
    const { callCounter, kernel } = this.#cluster;
    const controllers = startedControllers(kernel);
    return callCounter.log.responses
      .slice(-RECENT_RESPONSES)
      .filter(({ failure }) => failure === undefined)
      .slice(-count)
      .map(({ pod, next }: LoggedCall) => (pod && controllers.has(pod.metadata.uid) ? next?.pod : pod));
  }

  #compute(): void {
    const { recorded, machines } = this.#cluster;
    const { deployments, statefulSets, daemonSets, replicaSets, controllerRevisions } = recorded;
    const ownerOf = (pod: Pod): string => workloadOf(recorded, pod);
    const pods = Map.groupBy([...recorded.pods.values()], ownerOf);
    const revisions = Map.groupBy(
      [...replicaSets.values(), ...controllerRevisions.values()],
      (one) => controllerOf(one)?.uid,
    );
    const service = recorded.services.get(machines.users.service);
    const selector = service?.spec.selector && compileLabelMap(service.spec.selector);
    const serving = new Set([...this.#servers].map(ownerOf));
    const shared: VersionedWorkload[] = [];
    [this.#byUid, this.#histories] = [new Map(), new Map()];
    for (const object of [...deployments.values(), ...statefulSets.values(), ...daemonSets.values()]) {
      const { name, namespace, uid } = object.metadata;
      const id = objectIdOf(object);
      const workload = { name, object, revisions: revisions.get(uid) ?? [], pods: pods.get(id) ?? [] };
      const isSelected =
        namespace === service?.metadata.namespace &&
        selector?.matches(object.spec.template.metadata?.labels ?? {});
      if (isSelected || serving.has(id)) shared.push(workload);
      else this.#add([workload]);
    }
    const ids = new Map(shared.flatMap(({ object, name }) => (object ? [[objectIdOf(object), name]] : [])));
    const servers = [...this.#servers].flatMap((pod) => {
      const name = ids.get(ownerOf(pod));
      return name === undefined ? [] : [[name, pod] as const];
    });
    this.#hasServedVersions = this.#add(shared, servers);
  }

  /** @returns whether the workloads have several versions */
  #add(...[workloads, servers]: Parameters<typeof versionsOf>): boolean {
    const versions = versionsOf(workloads, servers);
    for (const [uid, version] of versions.byUid) this.#byUid.set(uid, version);
    for (const workload of workloads) {
      const { object, revisions } = workload;
      if (!object) continue;
      const [version, rollback] = [
        versions.byUid.get(object.metadata.uid ?? ""),
        rollbackOf(this.#cluster, workload, versions),
      ];
      const earlier = new Set(revisions.flatMap((one) => imagesOf(one).slice(0, 1)));
      earlier.delete(imagesOf(object)[0] ?? "");
      this.#histories.set(objectIdOf(object), {
        ...(version && { version }),
        ...(rollback && { rollback }),
        ...(earlier.size > 0 && { earlierImages: [...earlier].sort(compareText) }),
      });
    }
    return versions.all.length > 1;
  }
}

const known = new WeakMap<Cluster, ClusterVersions>();

export function clusterVersionsOf(cluster: Cluster): ClusterVersions {
  const versions = known.get(cluster) ?? new ClusterVersions(cluster);
  known.set(cluster, versions);
  return versions.refresh();
}
