/** Model of the Prometheus operator. */
import { controllerImage } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { condition, numberAt, textAt } from "../kit/operands";
import { operatorOf, type ManagedKind } from "../kit/operator";
import { at } from "../kit/shared";
import { keepKubelets } from "./kubelets";
import { filesOf, kindsFor, podOf } from "./monitors";

const IMAGE = "quay.io/prometheus-operator/prometheus-operator";
const RELOADER = "quay.io/prometheus-operator/prometheus-config-reloader:v0.93.1";

/** Prometheus and Alertmanager are managed the same way, but only Prometheus gets a configuration. */
const monitoring = (kind: string, name: string, port: number): ManagedKind => ({
  image: IMAGE,
  kind: `monitoring.coreos.com/v1 ${kind} ${name}${name.endsWith("s") ? "es" : "s"}`,
  ...(kind === "Prometheus" && { reads: kindsFor }),
  desired(custom, _all, read) {
    const image = textAt(custom.spec, "image", `quay.io/prometheus/${name}`);
    const labels = {
      "app.kubernetes.io/name": name,
      "app.kubernetes.io/instance": custom.metadata.name,
      "app.kubernetes.io/managed-by": "prometheus-operator",
      [name]: custom.metadata.name,
    };
    return {
      workloads: [
        {
          kind: "StatefulSet",
          name: `${name}-${custom.metadata.name}`,
          replicas: numberAt(custom.spec, "replicas", 1),
          labels,
          containers: [
            [name, image, port],
            ["config-reloader", RELOADER],
          ],
          resources: at(custom.spec, "resources"),
          account: at(custom.spec, "serviceAccountName"),
          more: kind === "Prometheus" ? podOf(custom, image, RELOADER) : {},
        },
      ],
      ...(kind === "Prometheus" && filesOf(custom, read)),
      services: [[`${name}-operated`, port, { "app.kubernetes.io/name": name }, "headless"]],
    };
  },
  status: (_custom, ready, wanted) => ({
    replicas: wanted,
    updatedReplicas: wanted,
    availableReplicas: ready,
    unavailableReplicas: wanted - ready,
    paused: false,
    conditions: [condition("Available", ready >= wanted), condition("Reconciled", true)],
  }),
});

export const MONITORING_KINDS: readonly ManagedKind[] = [
  monitoring("Prometheus", "prometheus", 9090),
  monitoring("Alertmanager", "alertmanager", 9093),
];

export const OPERATOR: Entry = controllerImage(IMAGE, (client, call) => {
  const place = flagOf(call.words, "kubelet-service");
  if (place !== undefined) call.process.spawn("kubelets", keepKubelets(client, place));
  operatorOf(MONITORING_KINDS)(client, call);
});
