import { ok, type Result } from "../../shared/result";
import { parseCidr } from "../../kubernetes/api/notation/cidr";
import { apiserverProgram } from "../../kubernetes/apiserver/apiserver";
import type { Extras } from "../../kubernetes/apiserver/extras/extras";
import { cloudControllerManagerProgram } from "../../kubernetes/cloud/cloud-controller-manager";
import { controllerManagerProgram } from "../../kubernetes/controllers/manager";
import { CONTROLLERS, FOLDER_PROVISIONER } from "../../kubernetes/controllers/table";
import type { Host } from "../../machine/kernel/host";
import type { Program } from "../../machine/kernel/process";
import { corednsProgram } from "../../kubernetes/node/dns/coredns";
import { kubeProxyProgram } from "../../kubernetes/node/kube-proxy/kube-proxy";
import { metricsServerProgram } from "../../kubernetes/node/metrics-server/metrics-server";
import type { ContainerContext, ImageProgram } from "../../kubernetes/node/runtime/container-context";
import type { ImagePrograms } from "../../kubernetes/node/runtime/container-program";
import { schedulerProgram, type SchedulerOptions } from "../../kubernetes/scheduler/scheduler";
import { extrasOf, failingProgram, flagOf, withFlagChecks } from "./component-flags";
import { etcdContainer } from "./etcd-container";
import { withKubeconfig, type ClientProgram } from "./kubeconfig";
import { proxyOptions } from "../bootstrap/proxy-addon";
import { apiServerKeys, controllerManagerKey } from "./service-account-keys";
import { ADDRESSES, type ClusterNetwork } from "../topology";
import { withTuning, type TunedComponent, type TunedProgram, type Tuning } from "./tuning";

const REGISTRY = "registry.k8s.io";

const TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token";

/** A scheduler in an ordinary pod uses its ServiceAccount token, and the settings in its `--config` file. */
function secondScheduler({ container, files }: ContainerContext): SchedulerOptions {
  const path = /--config[= ](\S+)/.exec([...container.command, ...container.args].join(" "))?.[1];
  const config = files.read(path ?? "") ?? "";
  const field = (key: string): string | undefined =>
    new RegExp(`\\b${key}:\\s*["']?([\\w.-]+)`).exec(config)?.[1];
  return {
    token: () => files.read(TOKEN),
    name: field("schedulerName"),
    leaderElect: field("leaderElect") !== "false",
    leaseName: field("resourceName"),
  };
}

function apiServerContainer(
  context: ContainerContext,
  serviceCidr: string,
  isRestored: boolean,
  tuning: Tuning,
): Program {
  const extras: Result<Extras, string> = isRestored ? ok({}) : extrasOf(context);
  if (!extras.ok) return failingProgram(extras.error);
  const keys = isRestored ? ok(undefined) : apiServerKeys(context);
  if (!keys.ok) return failingProgram(keys.error);
  const { findEtcd } = extras.value;
  const certificateNames = [ADDRESSES.loadBalancer];
  const nodePort = Number(flagOf(context, "kubernetes-service-node-port")) || undefined;
  const commandLine = isRestored
    ? undefined
    : { flag: (name: string) => flagOf(context, name), read: (path: string) => context.files.read(path) };
  const options = {
    serviceCidr,
    nodePort,
    certificateNames,
    commandLine,
    tokenKeys: keys.value,
    extras: { ...extras.value, ...tuning.apiServer },
  };
  if (findEtcd === undefined) return apiserverProgram(options);
  return function* main(process) {
    const etcdIp = yield* findEtcd(process);
    if (etcdIp !== undefined) yield* apiserverProgram({ ...options, etcdIp })(process);
  };
}

/**
 * Maps each component's image repository to its program on a host. This is the only place that wires up all
 * components.
 */
export function componentPrograms(network: ClusterNetwork, host: Host, isRestored: boolean): ImagePrograms {
  // Command lines from a dump were written for the real programs, so they are not checked.
  const checked = (program: ImageProgram): ImageProgram =>
    isRestored ? program : withFlagChecks(host, program);
  const tuned = (component: TunedComponent, program: TunedProgram): ImageProgram =>
    isRestored ? (context) => program(context, {}) : withTuning(component, program);
  const range = (context: ContainerContext, flag: string, fallback: string): string => {
    const configured = isRestored ? undefined : flagOf(context, flag);
    return configured !== undefined && parseCidr(configured) !== undefined ? configured : fallback;
  };
  const isLocal = (context: ContainerContext): boolean =>
    !isRestored && flagOf(context, "bind-address") === "127.0.0.1";
  const api = { ip: host.ip, port: ADDRESSES.apiPort };
  const connected = (context: ContainerContext, program: ClientProgram): Program =>
    (isRestored ? undefined : withKubeconfig(context, program)) ?? program(api);
  // Pods reach the API server at its Service IP, through the node's packet rules.
  const inCluster = { ip: network.api, port: 443 };
  return {
    [`${REGISTRY}/etcd`]: (context) => etcdContainer(context, isRestored),
    [`${REGISTRY}/kube-apiserver`]: checked(
      tuned("apiServer", (context, tuning) =>
        apiServerContainer(
          context,
          range(context, "service-cluster-ip-range", network.services),
          isRestored,
          tuning,
        ),
      ),
    ),
    [`${REGISTRY}/kube-controller-manager`]: checked(
      tuned("manager", (context, { election, manager }) => {
        const key = isRestored ? ok(undefined) : controllerManagerKey(context);
        if (!key.ok) return failingProgram(key.error);
        return connected(context, ({ ip, port }) =>
          controllerManagerProgram({
            tokenKey: key.value,
            apiIp: ip,
            apiPort: port,
            clusterCidr: range(context, "cluster-cidr", network.pods),
            signingDuration: flagOf(context, "cluster-signing-duration"),
            controllers: [...CONTROLLERS, FOLDER_PROVISIONER],
            ...manager,
            election,
            isLocal: isLocal(context),
          }),
        );
      }),
    ),
    [`${REGISTRY}/kube-scheduler`]: checked(
      tuned("scheduler", (context, { election }) =>
        connected(context, (server) =>
          schedulerProgram({
            ...(context.sandbox.hostNetwork ? server : { ...inCluster, ...secondScheduler(context) }),
            election,
            isLocal: isLocal(context),
          }),
        ),
      ),
    ),
    [`${REGISTRY}/cloud-controller-manager`]: tuned("cloudManager", (_, { election }) =>
      cloudControllerManagerProgram({ ...api, cloudIp: ADDRESSES.cloud, election }),
    ),
    ...addOnPrograms(inCluster),
  };
}

function addOnPrograms(inCluster: Readonly<{ ip: string; port: number }>): ImagePrograms {
  return {
    [`${REGISTRY}/coredns/coredns`]: ({ files }) =>
      corednsProgram({ apiServer: inCluster, corefile: () => files.read("/etc/coredns/Corefile") }),
    [`${REGISTRY}/metrics-server/metrics-server`]: ({ container: { args } }) => {
      const port = /--secure-port[= ](\d+)/.exec(args.join(" "))?.[1];
      return metricsServerProgram({
        apiServer: inCluster,
        port: port === undefined ? undefined : Number(port),
      });
    },
    [`${REGISTRY}/kube-proxy`]: (context) => {
      const options = proxyOptions(context);
      return options.ok ? kubeProxyProgram(options.value) : failingProgram(options.error);
    },
  };
}
