import { controllerOf } from "../../../kubernetes/api/objects/meta";
import type { Pod } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import type { Fact } from "../../../machine/kernel/trace";
import { containersOn, type ContainerShim } from "../../../kubernetes/node/runtime/shims";
import type { Change, Report, Watcher } from "./watcher";

/** Checks the actual state on the nodes: nothing runs twice, and no two pods share an IP. */
export class Running implements Watcher {
  readonly #cluster: Cluster;
  readonly #report: Report;
  /** UIDs of force-deleted pods, whose containers may legitimately still be running. */
  readonly #forgotten = new Set<string>();

  constructor(cluster: Cluster, report: Report) {
    this.#cluster = cluster;
    this.#report = report;
  }

  changed({ resource, prev, next }: Change): void {
    if (resource !== "pods" || prev === undefined || next !== undefined) return;
    const { metadata, spec } = prev as Pod;
    if (spec.terminationGracePeriodSeconds === 0) this.#forgotten.add(metadata.uid);
  }

  happened({ kind, data }: Fact): void {
    if (kind !== "container-start") return;
    const running = this.#running();
    const started = running.find(({ shim }) => shim.id === data.id);
    if (started === undefined) return;
    for (const other of running) if (other !== started) this.#compare(started, other);
  }

  #compare(one: Placed, other: Placed): void {
    const [a, b] = [one.shim.sandbox, other.shim.sandbox];
    const both = `${one.shim.subject}/${one.shim.config.name} on ${one.host}, ${other.shim.subject} on ${other.host}`;
    const isSamePod = a.config.podUid === b.config.podUid;
    if (isSamePod && one.shim.config.name === other.shim.config.name)
      this.#report("a container runs once", both);
    if (isSamePod && one.host !== other.host) this.#report("a pod runs on one node", both);
    if (!isSamePod && a.ip === b.ip && !a.config.hostNetwork && !b.config.hostNetwork)
      this.#report("each pod has an address of its own", `${both}: ${a.ip}`);
    const isNamesake = !isSamePod && one.shim.subject === other.shim.subject;
    if (isNamesake && this.#isStateful(a.config) && !this.#forgotten.has(b.config.podUid))
      this.#report("no two pods of a StatefulSet have one name", both);
  }

  #isStateful({ namespace, name }: { readonly namespace: string; readonly name: string }): boolean {
    const pod = this.#cluster.recorded.pods.get(`${namespace}/${name}`);
    return pod !== undefined && controllerOf(pod)?.kind === "StatefulSet";
  }

  #running(): Placed[] {
    return [...this.#cluster.kernel.network.hosts.values()].flatMap((host) =>
      containersOn(host)
        .filter((shim) => shim.alive)
        .map((shim) => ({ shim, host: host.name })),
    );
  }
}

interface Placed {
  readonly shim: ContainerShim;
  readonly host: string;
}
