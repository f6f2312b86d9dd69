/** kube-proxy as kubeadm installs it (cmd/kubeadm/app/phases/addons/proxy): a DaemonSet and its configuration. */
import { ok, err, type Result } from "../../shared/result";
import type { KubeProxyOptions } from "../../kubernetes/node/kube-proxy/kube-proxy";
import type { ContainerContext } from "../../kubernetes/node/runtime/container-context";
import type { HttpRequestSpec } from "../commands";
import { COMPONENT_IMAGES } from "./images";
import { configMap, grantRead, BOOTSTRAPPERS, post } from "./kubeadm-config";
import { API, type ClusterNetwork } from "../topology";

const NAME = "kube-proxy";
const NAMESPACE = "kube-system";
const FOLDER = "/var/lib/kube-proxy";
const ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";
const RBAC = "rbac.authorization.k8s.io";

/** An empty `mode` selects the default, iptables. */
const configuration = ({ pods }: ClusterNetwork): object => ({
  apiVersion: "kubeproxy.config.k8s.io/v1alpha1",
  bindAddress: "0.0.0.0",
  clientConnection: { kubeconfig: `${FOLDER}/kubeconfig.conf` },
  clusterCIDR: pods,
  ipvs: { scheduler: "", strictARP: false },
  kind: "KubeProxyConfiguration",
  mode: "",
});

/** A kubeconfig that uses the pod's ServiceAccount token. */
const proxyKubeconfig = (api: string): object => ({
  apiVersion: "v1",
  clusters: [
    {
      cluster: { "certificate-authority": `${ACCOUNT}/ca.crt`, server: `https://${api}` },
      name: "default",
    },
  ],
  contexts: [{ context: { cluster: "default", namespace: "default", user: "default" }, name: "default" }],
  "current-context": "default",
  kind: "Config",
  users: [{ name: "default", user: { tokenFile: `${ACCOUNT}/token` } }],
});

export function kubeProxy(network: ClusterNetwork, api: string = API): readonly HttpRequestSpec[] {
  const labels = { "k8s-app": NAME };
  const metadata = { name: NAME, namespace: NAMESPACE };
  return [
    post("api/v1", NAMESPACE, "serviceaccounts", { apiVersion: "v1", kind: "ServiceAccount", metadata }),
    {
      ...post("", "", "", {
        apiVersion: `${RBAC}/v1`,
        kind: "ClusterRoleBinding",
        metadata: { name: "kubeadm:node-proxier" },
        roleRef: { apiGroup: RBAC, kind: "ClusterRole", name: "system:node-proxier" },
        subjects: [{ kind: "ServiceAccount", ...metadata }],
      }),
      path: `/apis/${RBAC}/v1/clusterrolebindings`,
    },
    ...grantRead("configmaps", NAME, NAMESPACE, NAME, BOOTSTRAPPERS),
    configMap(
      NAMESPACE,
      NAME,
      { "config.conf": configuration(network), "kubeconfig.conf": proxyKubeconfig(api) },
      { app: NAME },
    ),
    post("apis/apps/v1", NAMESPACE, "daemonsets", {
      apiVersion: "apps/v1",
      kind: "DaemonSet",
      metadata: { ...metadata, labels },
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: POD },
      },
    }),
  ];
}

/** Returns kube-proxy's objects as a manifest for `kubectl apply`. */
export const kubeProxyManifest = (network: ClusterNetwork): string =>
  `${JSON.stringify({ apiVersion: "v1", kind: "List", items: kubeProxy(network).map(({ body }) => body) }, null, 2)}\n`;

const POD = {
  priorityClassName: "system-node-critical",
  containers: [
    {
      name: NAME,
      image: COMPONENT_IMAGES[NAME],
      imagePullPolicy: "IfNotPresent",
      command: [
        `/usr/local/bin/${NAME}`,
        `--config=${FOLDER}/config.conf`,
        "--hostname-override=$(NODE_NAME)",
      ],
      securityContext: { privileged: true },
      volumeMounts: [
        { mountPath: FOLDER, name: NAME },
        { mountPath: "/run/xtables.lock", name: "xtables-lock" },
        { mountPath: "/lib/modules", name: "lib-modules", readOnly: true },
      ],
      env: [{ name: "NODE_NAME", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } }],
    },
  ],
  hostNetwork: true,
  serviceAccountName: NAME,
  volumes: [
    { name: NAME, configMap: { name: NAME } },
    { name: "xtables-lock", hostPath: { path: "/run/xtables.lock", type: "FileOrCreate" } },
    { name: "lib-modules", hostPath: { path: "/lib/modules" } },
  ],
  tolerations: [{ operator: "Exists" }],
  nodeSelector: { "kubernetes.io/os": "linux" },
};

/** Reads kube-proxy's configuration at startup, or returns its startup error. */
export function proxyOptions({ container, files }: ContainerContext): Result<KubeProxyOptions, string> {
  const path = /--config[= ](\S+)/.exec([...container.command, ...container.args].join(" "))?.[1] ?? "";
  const text = files.read(path);
  if (text === undefined) return err(`failed complete: open ${path}: no such file or directory`);
  const setting = (key: string): string =>
    new RegExp(`^ *${key}: *["']?([^"'\\s]*)`, "m").exec(text)?.[1] ?? "";
  const mode = setting("mode");
  if (!/^(?:iptables|ipvs|nftables|)$/.test(mode)) {
    const why =
      "must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])";
    const field = "KubeProxyConfiguration.Mode.ProxyMode";
    return err(`failed validate: ${field}: Invalid value: ${JSON.stringify(mode)}: ${why}`);
  }
  const kubeconfig = files.read(setting("kubeconfig"));
  if (kubeconfig === undefined) return err(`stat ${setting("kubeconfig")}: no such file or directory`);
  const [, ip, port] = /server: *https:\/\/([\d.]+):(\d+)/.exec(kubeconfig) ?? [];
  if (ip === undefined) return err("invalid configuration: no configuration has been provided");
  return ok({
    apiServer: { ip, port: Number(port) },
    token: () => files.read(`${ACCOUNT}/token`),
    clusterCidr: setting("clusterCIDR"),
    mode: mode || "iptables",
  });
}
