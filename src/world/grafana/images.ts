import { alpine, type Entry } from "../kit/entry";
import { image } from "../prometheus/serving";
import { grafana } from "./grafana";
import { collector } from "./sidecar";

export const IMAGES: readonly Entry[] = [
  image("k8s-sidecar", collector, "quay.io/kiwigrid/k8s-sidecar kiwigrid/k8s-sidecar", 25, {
    callsApi: true,
  }),
  image("grafana", grafana, "grafana/grafana grafana/grafana-oss grafana/grafana-enterprise", 50, {
    base: [alpine],
    exposes: [3000],
  }),
];
