/** English sentences for the observed value of a workload's or a Service's property, when a lab's test fails. */
import type { PropertyValue } from "../../lessons/judge/read-property";

const pods = (count: PropertyValue): string => (count === 1 ? "1 pod" : `${count || "no"} pods`);

export const workloadReadings = {
  wanted: (name: string, count: PropertyValue) => `${name} is scaled to ${pods(count)}.`,
  restarts: (name: string, count: PropertyValue) =>
    count
      ? `${name} has had ${count} ${count === 1 ? "restart" : "restarts"}.`
      : `${name} has had no restart.`,
  outdated: (name: string, count: PropertyValue) => `${name} has ${pods(count)} of an old version.`,
  updatedPod: (name: string, pod: PropertyValue) =>
    pod ? `The pod ${pod} has the current version.` : `No pod of ${name}'s current version has started.`,
  updatedReady: (_: string, count: PropertyValue) =>
    `Kubernetes reports ${pods(count)} of the new version as ready for requests.`,
  cordoned: (name: string, count: PropertyValue) => `${name} has ${pods(count)} on cordoned nodes.`,
  onMasters: (name: string, count: PropertyValue) => `${name} has ${pods(count)} on the control plane.`,
  autoscaled: (name: string, isScaled: PropertyValue) =>
    `${isScaled ? "A" : "No"} HorizontalPodAutoscaler has ${name} as its scaleTargetRef.`,
  cpuRequest: (_: string, amount: PropertyValue) =>
    `A container requests ${Number(amount) === 0 ? "no" : amount} CPU.`,
  memoryRequest: (_: string, amount: PropertyValue) =>
    `A container requests ${Number(amount) === 0 ? "no" : `${amount} of`} memory.` +
    (/\d[MG]$/.test(String(amount)) ? ` ${amount} is less than ${amount}i.` : ""),
  memoryLimit: (_: string, amount: PropertyValue) =>
    amount ? `A container's memory limit is ${amount}.` : "A container has no memory limit.",
  serving: (name: string, count: PropertyValue) =>
    `The Service ${name} has ${pods(count)} that ${count === 1 ? "is" : "are"} ready to serve.`,
  endpoints: (name: string, count: PropertyValue) =>
    `The Service ${name} has ${count || "no"} ready ${count === 1 ? "pod" : "pods"}.`,
  type: (name: string, type: PropertyValue) => `In the Service ${name}, spec.type is ${type}.`,
  workloads: (name: string, ids: PropertyValue) =>
    ids ? `The Service ${name} sends requests to ${ids}.` : `The Service ${name} has no ready pods.`,
};

export type WorkloadReadings = typeof workloadReadings;
