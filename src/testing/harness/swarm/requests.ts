import { objectKey } from "../../../kubernetes/api/objects/meta";
import type { Cluster } from "../../../cluster/cluster";
import type { Rng } from "../../../machine/kernel/rng";
import { machinesOf } from "./actions";

/** Sends a traced request with a random source and destination. Many are rejected or fail. */
export function traceRandomRequest(cluster: Cluster, rng: Rng): void {
  const { pods, services } = cluster.recorded;
  const machine = rng.pick(machinesOf(cluster));
  const addresses = [...services.values()].flatMap(({ metadata, spec, status }) => {
    const { port = 80, nodePort = 30_080 } = spec.ports?.[0] ?? {};
    const ip = status.loadBalancer?.ingress?.[0]?.ip ?? spec.clusterIP;
    return [`${metadata.name}.${metadata.namespace}:${port}`, `${ip}:${port}`, `${machine.ip}:${nodePort}`];
  });
  cluster.apply({
    type: "trace-request",
    from: rng.pick(["users", machine.name, ...[...pods.values()].map(objectKey)]),
    url: `${rng.pick(["http", "tcp"])}://${rng.pick(["missing:80", ...addresses])}`,
  });
}
