/**
 * Quality of service: how a pod ranks when a node runs out of memory
 * (`pkg/apis/core/v1/helper/qos/qos.go`).
 */
import { compareQuantities, quantityProblem } from "../notation/quantity";
import type { PodSpec } from "../types";

export type QosClass = "Guaranteed" | "Burstable" | "BestEffort";

const COMPUTE = ["cpu", "memory"] as const;

function positive(text: string | undefined): text is string {
  return text !== undefined && quantityProblem(text) === undefined && compareQuantities(text, "0") > 0;
}

/** Computes the QoS class from pod-level resources if set, otherwise from all containers. */
export function qosClass({
  containers = [],
  initContainers = [],
  resources: whole,
}: Partial<PodSpec>): QosClass {
  const isWhole = Object.keys({ ...whole?.requests, ...whole?.limits }).length > 0;
  let any = false;
  let guaranteed = true;
  for (const { resources } of isWhole ? [{ resources: whole }] : [...containers, ...initContainers]) {
    for (const name of COMPUTE) {
      const request = resources?.requests?.[name];
      const limit = resources?.limits?.[name];
      const hasRequest = positive(request);
      const limited = positive(limit);
      if (hasRequest || limited) any = true;
      if (!limited || !hasRequest || compareQuantities(request, limit) !== 0) guaranteed = false;
    }
  }
  if (!any) return "BestEffort";
  return guaranteed ? "Guaranteed" : "Burstable";
}
