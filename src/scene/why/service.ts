import { isPodReady } from "../../kubernetes/api/objects/meta";
import { compileLabelMap } from "../../kubernetes/api/requests/selector";
import type { Service } from "../../kubernetes/api/types";
import { policyNarrationOf } from "../narration/lazy-policy-narration";
import type { Source } from "../source";
import { missingComponents } from "./components";
import { because, type Reason, type Why } from "./reasons";
import { mostAffectedPod } from "./workload";

export function whyService(source: Source, service: Service): Why {
  const { namespace, name } = service.metadata;
  const from = [`${namespace}/${name}`];
  const diagnosis = (reasons: readonly Reason[], first: readonly string[] = []): Why => ({
    time: source.time,
    really: [],
    reasons,
    from: [...first, ...from],
    verdicts: [],
  });
  const labels = service.spec.selector;
  if (labels === undefined) return diagnosis([because("selects-nothing", {})]);
  const selector = Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(",");
  const selects = compileLabelMap(labels);
  const pods = source
    .pods()
    .filter(({ metadata }) => metadata.namespace === namespace && selects.matches(metadata.labels));
  if (pods.length === 0)
    return diagnosis([
      because("selects-none", { selector }),
      ...missingComponents(source, "kube-controller-manager"),
    ]);
  const ready = pods.filter(isPodReady).length;
  if (ready === 0) {
    const { pod, reasons } = mostAffectedPod(source, pods);
    const unready = because("selects-unready", { selector, pods: pods.length });
    return diagnosis([unready, ...reasons], pod && [pod.metadata.uid]);
  }
  const isCalled = from[0] === source.cluster.machines.users.service;
  const shut = isCalled ? policyNarrationOf(source.cluster)?.whyShutOut(source) : undefined;
  const addressed = service.spec.type !== "LoadBalancer" || service.status.loadBalancer?.ingress?.length;
  const isStale = source.cluster.recorded.readyEndpoints(namespace, name) !== ready;
  const missing = [
    ...(isStale ? missingComponents(source, "kube-controller-manager") : []),
    ...(service.spec.clusterIP === "None" ? [] : missingComponents(source, "kube-proxy")),
  ];
  const serves = because("serves", { selector, ready });
  const all = [
    ...(shut?.reasons ?? []),
    ...(addressed
      ? []
      : [because("no-address", {}), ...missingComponents(source, "cloud-controller-manager")]),
    ...(missing.length > 0 ? missing : [serves]),
  ];
  return { ...diagnosis(all, shut?.policies), policies: shut?.policies ?? [] };
}
