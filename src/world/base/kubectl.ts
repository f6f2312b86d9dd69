/** kubectl images for in-cluster use, with or without a shell. */
import { alpine, debian, type Entry } from "../kit/entry";
import { MIB } from "../kit/runtime";

const kubectl = { tags: "*", more: ["kubectl"], size: 20 * MIB } as const;

export const KUBECTL_IMAGES: readonly Entry[] = [
  {
    ...kubectl,
    // A sidecar that lets a container call the API without its own token.
    names: "luksa/kubectl-proxy k8spatterns/kubeapi-proxy",
    base: [alpine],
    tools: "alpine with curl",
    entrypoint: ["kubectl", "proxy", "--accept-paths=^.*"],
  },
  {
    ...kubectl,
    names: "bitnami/kubectl bitnamilegacy/kubectl",
    base: [debian],
    tools: "debian with curl",
    entrypoint: ["kubectl"],
    cmd: ["--help"],
    user: "1001",
  },
  {
    ...kubectl,
    names: "registry.k8s.io/kubectl rancher/kubectl",
    base: [],
    tools: "none",
    entrypoint: ["/bin/kubectl"],
  },
  {
    ...kubectl,
    names: "alpine/kubectl lachlanevenson/k8s-kubectl d3fk/kubectl wernight/kubectl",
    base: [alpine],
    tools: "alpine",
    entrypoint: ["kubectl"],
    cmd: ["--help"],
  },
  {
    ...kubectl,
    names:
      "alpine/k8s dtzar/helm-kubectl portainer/kubectl-shell alpine/helm bretfisher/shpod jpetazzo/shpod",
    more: ["kubectl", "helm"],
    base: [alpine],
    tools: "teaching",
    cmd: ["bash"],
  },
];
