/** The Prometheus operator's `--kubelet-service`: a Service through which monitors discover all kubelets. */
import { endpoints, nodes, PORTS, services } from "../kit/api";
import type { RestClient } from "../kit/client";
import { follow } from "../kit/custom-kinds";
import { SECOND, type Task } from "../kit/kernel";

/** @param place `NAMESPACE/NAME` */
export function* keepKubelets(client: RestClient, place: string): Task {
  const [namespace = "", name = ""] = place.split("/");
  const labels = { "app.kubernetes.io/name": "kubelet", "k8s-app": "kubelet" };
  const [common, ports] = [
    { apiVersion: "v1", metadata: { name, namespace, labels } },
    [{ name: "https-metrics", port: PORTS.kubelet.port }],
  ];
  const known = follow(client, nodes);
  yield* known.synced;
  for (let written = ""; ; yield 30 * SECOND) {
    const addresses = known.list().flatMap(({ metadata, status }) =>
      (status.addresses ?? [])
        .filter(({ type }) => type === "InternalIP")
        .map(({ address }) => ({
          ip: address,
          nodeName: metadata.name,
          targetRef: { kind: "Node", name: metadata.name },
        })),
    );
    if (JSON.stringify(addresses) === written) continue;
    yield* client.create(services, namespace, {
      ...common,
      kind: "Service",
      spec: { clusterIP: "None", ports },
    });
    const body = { ...common, kind: "Endpoints", subsets: [{ addresses, ports }] };
    const made = yield* client.create(endpoints, namespace, body);
    if (made.ok || (yield* client.patch(endpoints, namespace, name, { type: "merge", body })).ok)
      written = JSON.stringify(addresses);
  }
}
