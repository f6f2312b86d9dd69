import type { Cluster } from "../../../cluster/cluster";
import { memberOf } from "../../../cluster/components/member-of";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import type { Fact } from "../../../machine/kernel/trace";
import type { Report, Watcher } from "./watcher";

const PREFIX = "write-probe-";
/** Random actions never delete objects in this namespace. */
const NAMESPACE = "kube-public";

/** Creates a ConfigMap that `AcknowledgedWrites` tracks. */
export function sendWriteProbe(cluster: Cluster): void {
  const id = `${PREFIX}${cluster.history.entries.length}`;
  const path = `/api/v1/namespaces/${NAMESPACE}/configmaps`;
  const body = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: id } };
  cluster.apply({ type: "http", id, request: { method: "POST", path, body } });
}

/** Once a client has received 201 for a write probe, every etcd member that has caught up must store it. */
export class AcknowledgedWrites implements Watcher {
  readonly #cluster: Cluster;
  readonly #report: Report;
  /** The newest revision at the time of each acknowledgement, by the ConfigMap's name. */
  readonly #revisions = new Map<string, number>();
  #nextCheck: Micros = 0;

  constructor(cluster: Cluster, report: Report) {
    this.#cluster = cluster;
    this.#report = report;
  }

  restored(): void {
    this.#revisions.clear();
  }

  happened({ kind, subject, data }: Fact): void {
    if (kind === "answer" && subject.startsWith(PREFIX) && data.status === 201)
      this.#revisions.set(subject, this.#cluster.recorded.revision);
  }

  look(): void {
    const { kernel, machines } = this.#cluster;
    if (kernel.now < this.#nextCheck) return;
    this.#nextCheck = kernel.now + SECOND;
    for (const host of machines.masters) {
      const member = memberOf(host);
      if (member === undefined) continue;
      for (const [name, revision] of this.#revisions) {
        if (member.revision < revision || member.get(`/registry/configmaps/${NAMESPACE}/${name}`)) continue;
        this.#report(
          "no acknowledged write is lost",
          `${host.name} lacks ${name} at revision ${member.revision}`,
        );
        this.#revisions.delete(name);
      }
    }
  }
}
