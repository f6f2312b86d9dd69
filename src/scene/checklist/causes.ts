/** Chooses the "Why" diagnosis that explains an open line. */
import type { Component } from "../../shared/contracts/components";
import { SITE } from "../../sim/cluster/traffic/published-site";
import type { Goal } from "../model/checklist";
import type { HostView } from "../model/hosts";
import type { Source } from "../source";
import { controlPlaneProblems } from "../why/cluster-health";
import { whyHost } from "../why/host";
import { whyProcess } from "../why/process";
import { because, type Reason, type ReasonKey, type Why } from "../why/reasons";
import { whyService } from "../why/service";
import { mostAffectedPod, whyWorkload } from "../why/workload";
import { isRunning, type ProbeInput } from "./probes";

/** These describe a healthy state, or only repeat the open line. */
const NOT_A_CAUSE: ReadonlySet<ReasonKey> = new Set(["lacks", "serves", "users-served"] as const);

const reasonsOf = ({ really, reasons }: Pick<Why, "really" | "reasons">): readonly Reason[] => [
  ...really,
  ...reasons,
];

export const causesOf = (goal: Goal, source: Source, input: ProbeInput): readonly Reason[] =>
  diagnose(goal, source, input)
    .filter(({ key }) => !NOT_A_CAUSE.has(key))
    .slice(0, 1);

function diagnose(goal: Goal, source: Source, { masters, workers, pods }: ProbeInput): readonly Reason[] {
  switch (goal) {
    case "leader":
      return [...whyDown(source, masters, "etcd"), ...controlPlaneProblems(source)];
    case "api": {
      const withEtcd = masters.filter((master) => isRunning(master, "etcd"));
      return [...whyDown(source, withEtcd, "kube-apiserver"), ...controlPlaneProblems(source)];
    }
    case "pods": {
      const web = source.cluster.recorded.deployments.get(SITE);
      if (web === undefined) return [because("no-object", { kind: "Deployment", name: SITE })];
      return [...whyDown(source, masters, "kube-controller-manager"), ...reasonsOf(whyWorkload(source, web))];
    }
    case "node": {
      const worker = mostAdvanced(workers, "kubelet");
      return worker ? reasonsOf(whyHost(source, worker.id)) : [];
    }
    case "scheduled":
    case "container": {
      const waiting = pods.filter(({ node }) => goal === "scheduled" || node !== "");
      return reasonsOf(
        mostAffectedPod(
          source,
          waiting.flatMap(({ uid }) => source.podByUid(uid) ?? []),
        ),
      );
    }
    case "rules": {
      const service = source.cluster.recorded.services.get(SITE);
      if (service === undefined) return [because("no-object", { kind: "Service", name: SITE })];
      // Rules do not depend on the external address.
      const reasons = reasonsOf(whyService(source, service)).filter(({ key }) => key !== "no-address");
      return [...whyDown(source, workers, "kube-proxy"), ...reasons];
    }
    case "users":
      return source.cluster.machines.users.control.requestsPerSecond > 0
        ? reasonsOf(whyHost(source, "users"))
        : [because("no-requests", {})];
  }
}

/** Explains why a component runs on none of these machines. Empty if it runs on one. */
function whyDown(source: Source, hosts: readonly HostView[], component: Component): readonly Reason[] {
  const host = mostAdvanced(hosts, component);
  return host === undefined || isRunning(host, component)
    ? []
    : whyProcess(source, host.id, component).really;
}

/** The machine that is closest to running a component. */
function mostAdvanced(hosts: readonly HostView[], component: Component): HostView | undefined {
  const powered = hosts.filter((host) => host.powered);
  const started = powered.filter(({ processes }) =>
    processes.some(({ name, stopped }) => name === component && !stopped),
  );
  return (
    started.find((host) => isRunning(host, component)) ??
    started.find((host) => isRunning(host, "kubelet")) ??
    started[0] ??
    powered.find((host) => isRunning(host, "containerd")) ??
    powered[0] ??
    hosts[0]
  );
}
