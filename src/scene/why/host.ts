import { failuresAmong } from "../../shared/contracts/traffic";
import { isProviderMachine } from "../../shared/contracts/machine-roles";
import { displayName } from "../../shared/kubernetes/namespaced-name";
import { conditionHolds, findCondition } from "../../kubernetes/api/objects/meta";
import type { Node, Service } from "../../kubernetes/api/types";
import { storedTarget } from "../../cluster/traffic/published-site";
import { SECOND } from "../../machine/kernel/time";
import { policyNarrationOf } from "../narration/lazy-policy-narration";
import { entryService } from "../views/entry-service";
import { cloudView, trafficView } from "../views/outside-view";
import type { Source } from "../source";
import { isUninitialized } from "../start-stop/component-state";
import { changedAt } from "../true-time";
import { drainReasons } from "./drain";
import { cutLinks, forwardingFailures, withFailures, writeFailures } from "./failures";
import { faultReasons, minorFaults } from "./faults";
import { missingComponents } from "./component-reasons";
import { because, type Reason, type Why } from "./reasons";
import { whyService } from "./service";
import { hostProblems, controlPlaneProblems, membershipReasons } from "./cluster-health";

/** Finds a Service without ready endpoints on the users' path, which explains their failing requests. */
function emptyService({ cluster }: Source): Service | undefined {
  const { recorded, machines } = cluster;
  return [entryService(cluster), recorded.services.get(machines.users.service)].find(
    (service) => service && recorded.readyEndpoints(service.metadata.namespace, service.metadata.name) === 0,
  );
}

export function whyHost(source: Source, host: string): Why {
  const kind = source.cluster.kernel.network.hosts.get(host)?.kind;
  const service = kind === "users" && source.standing ? emptyService(source) : undefined;
  if (service !== undefined) {
    const why = whyService(source, service);
    return { ...why, reasons: [...why.reasons, ...users(source)] };
  }
  if (kind === "users") {
    const { reasons, policies } = policyNarrationOf(source.cluster)?.whyShutOut(source) ?? {
      reasons: [],
      policies: [],
    };
    const all = [...reasons, ...users(source)];
    const isUnexplained = policies.length === 0 && all.some(({ key }) => key === "users-fail");
    const really = withFailures([], isUnexplained ? forwardingFailures(source) : []);
    return { time: source.time, really, reasons: all, from: [...policies, host], verdicts: [], policies };
  }
  const reasons = reasonsOf(source, host, kind);
  const really = actualProblems(source, host, kind, reasons);
  return { time: source.time, really, reasons, from: [host], verdicts: [] };
}

function actualProblems(
  source: Source,
  host: string,
  kind: string | undefined,
  reasons: readonly Reason[],
): readonly Reason[] {
  if (kind !== "master" && kind !== "worker") {
    const isCloudDown =
      kind === "cloud" && source.standing && source.cluster.config.cloud && !cloudView(source.cluster).up;
    // Without a cloud, the registry's outage is listed on the workstation.
    const showsRegistry = kind === "cloud" || (kind === "workstation" && !source.cluster.config.cloud);
    return [
      ...(isCloudDown ? [because("cloud-outage", {})] : []),
      ...faultReasons(source, showsRegistry ? ["registry-outage"] : []),
      ...faultReasons(source, kind === "cloud" ? [] : ["certificate-expired"]),
      ...cutLinks(source, host),
    ];
  }
  const own = hostProblems(source, host);
  // A working kubelet is silent if its heartbeats do not get through to etcd.
  const isUnheard = own.length === 0 && reasons.some(({ key }) => key === "silent");
  return withFailures(
    [...own, ...cutLinks(source, host), ...minorFaults(source, host)],
    isUnheard ? writeFailures(source) : [],
  );
}

function reasonsOf(source: Source, host: string, kind: string | undefined): readonly Reason[] {
  switch (kind) {
    case "workstation":
      return [...controlPlaneProblems(source), ...lastResponse(source)];
    case "worker":
      return [
        ...(source.get(`nodes/${host}`) ? [] : controlPlaneProblems(source)),
        ...nodeReasons(source, host),
      ];
    case "master":
      return [
        ...controlPlaneProblems(source),
        ...membershipReasons(source, host),
        ...(isProviderMachine(kind, source.cluster.config.controlPlane)
          ? [because("provider-machine", { host })]
          : nodeReasons(source, host)),
      ];
    default:
      return controlPlaneProblems(source);
  }
}

function nodeReasons(source: Source, host: string): readonly Reason[] {
  const node = source.get(`nodes/${host}`) as Node | undefined;
  if (node === undefined) return [because("not-joined", { host })];
  const ready = findCondition(node.status.conditions, "Ready");
  const changed = ready?.lastTransitionTime;
  const seconds =
    changed === undefined ? 0 : Math.round((source.time - changedAt(source.cluster, node, changed)) / SECOND);
  const state =
    ready?.status === "True"
      ? because(hostProblems(source, host).length > 0 ? "believed-ready" : "node-fine", { host, seconds })
      : ready?.status === "Unknown"
        ? because("silent", { host, seconds })
        : because("unready", { host, message: ready?.message ?? "" });
  return [
    ...drainReasons(source, node),
    ...(node.spec.podCIDR
      ? []
      : missingComponents(source, "kube-controller-manager").map(() => because("no-pod-cidr", { host }))),
    ...(isUninitialized(node) ? [because("uninitialized", { host })] : []),
    ...(node.spec.unschedulable === true ? [because("cordoned", { host })] : []),
    ...(conditionHolds(node.status.conditions, "DiskPressure") ? [because("disk-pressure", { host })] : []),
    state,
  ];
}

/** The result of the latest external API request, if there was one. */
function lastResponse({ cluster, time }: Source): Reason[] {
  const fact = cluster.kernel.trace.factsAfter(0).findLast(({ kind, at }) => kind === "answer" && at <= time);
  if (!fact) return [];
  const {
    status = 200,
    error = "",
    message = "",
  } = fact.data as {
    readonly status?: number;
    readonly error?: string;
    readonly message?: string;
  };
  if (status === 0) return [because("no-answer", { error })];
  return [status < 400 ? because("answered", {}) : because("refused", { status, message })];
}

function users(source: Source): Reason[] {
  const { okShare, responses = [], lastError: error, hasNoAddress, cause } = trafficView(source.cluster);
  const { recorded, machines } = source.cluster;
  const target = machines.users.chosenTarget;
  if (target && hasNoAddress) {
    const exists = storedTarget(recorded, target) !== undefined;
    return [
      because(exists ? "target-unexposed" : "no-object", { kind: target.kind, name: displayName(target) }),
    ];
  }
  if (okShare === 1) return [because("users-served", {})];
  if (okShare >= 0)
    return [
      ...missingComponents(source, "kube-proxy"),
      ...(cause?.key === "http-error" ? [because("http-error", cause)] : []),
      because("users-fail", {
        percent: Math.round(100 * (failuresAmong(responses) / responses.length || 1 - okShare)),
        error,
      }),
    ];
  const hasAddress = machines.users.control.target() !== undefined;
  return [
    ...(hasAddress ? [] : missingComponents(source, "cloud-controller-manager")),
    because("no-requests", {}),
  ];
}
