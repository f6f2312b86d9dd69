/** Images of Prometheus and its exporters. */
import type { Entry } from "../kit/entry";
import { METRICS_ADAPTER } from "./adapter";
import { nodeExporter, reloader, stateMetrics } from "./exporters";
import { OPERATOR } from "./operator";
import { image } from "./serving";
import { prometheus } from "./web";

const CONFIG = `global:
  scrape_interval: 15s
  evaluation_interval: 15s
scrape_configs:
  - job_name: prometheus
    static_configs:
      - targets: ["localhost:9090"]
        labels:
          app: prometheus
`;

export const IMAGES: readonly Entry[] = [
  image("prometheus", prometheus, "prom/prometheus quay.io/prometheus/prometheus", 120, {
    cmd: ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"],
    files: { "/etc/prometheus/prometheus.yml": CONFIG },
    exposes: [9090],
    callsApi: true,
  }),
  image("node_exporter", nodeExporter, "prom/node-exporter quay.io/prometheus/node-exporter", 11, {
    exposes: [9100],
  }),
  image(
    "kube-state-metrics",
    stateMetrics,
    "registry.k8s.io/kube-state-metrics/kube-state-metrics k8s.gcr.io/kube-state-metrics/kube-state-metrics " +
      "quay.io/coreos/kube-state-metrics",
    15,
    { exposes: [8080, 8081], callsApi: true },
  ),
  image("prometheus-config-reloader", reloader, "quay.io/prometheus-operator/prometheus-config-reloader", 13),
  OPERATOR,
  METRICS_ADAPTER,
];
