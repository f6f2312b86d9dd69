import type { PropertyValue } from "../../lessons/judge/read-property";
import type { WorkloadReadings } from "../en/workload-readings";

const pods = (count: PropertyValue): string => (count === 1 ? "1 Pod" : `${count || "keine"} Pods`);

export const workloadReadings: WorkloadReadings = {
  wanted: (name, count) => `${name} ist auf ${count} ${count === 1 ? "Pod" : "Pods"} skaliert.`,
  restarts: (name, count) =>
    count
      ? `${name} hatte ${count} ${count === 1 ? "Neustart" : "Neustarts"}.`
      : `${name} hatte keinen Neustart.`,
  outdated: (name, count) => `${name} hat ${pods(count)} einer alten Version.`,
  updatedPod: (name, pod) =>
    pod
      ? `Der Pod ${pod} hat die aktuelle Version.`
      : `Kein Pod der aktuellen Version von ${name} ist gestartet.`,
  updatedReady: (_, count) => `Kubernetes meldet ${pods(count)} der neuen Version als bereit für Anfragen.`,
  cordoned: (name, count) => `${name} hat ${pods(count)} auf gesperrten Nodes.`,
  onMasters: (name, count) => `${name} hat ${pods(count)} auf der Control Plane.`,
  autoscaled: (name, isScaled) =>
    `${isScaled ? "Ein" : "Kein"} HorizontalPodAutoscaler hat ${name} als scaleTargetRef.`,
  cpuRequest: (_, amount) => `Ein Container fordert ${Number(amount) === 0 ? "keine" : amount} CPU an.`,
  memoryRequest: (_, amount) =>
    `Ein Container fordert ${Number(amount) === 0 ? "keinen" : amount} Speicher an.` +
    (/\d[MG]$/.test(String(amount)) ? ` ${amount} ist weniger als ${amount}i.` : ""),
  memoryLimit: (_, amount) =>
    amount ? `Ein Container hat das Speicherlimit ${amount}.` : "Ein Container hat kein Speicherlimit.",
  serving: (name, count) =>
    `Der Service ${name} hat ${pods(count)}, ` +
    (count === 1 ? "der Anfragen bedienen kann." : "die Anfragen bedienen können."),
  endpoints: (name, count) =>
    `Der Service ${name} hat ${pods(count)}, ${count === 1 ? "der bereit ist" : "die bereit sind"}.`,
  type: (name, type) => `Im Service ${name} ist spec.type ${type}.`,
  workloads: (name, ids) =>
    ids ? `Der Service ${name} schickt Anfragen an ${ids}.` : `Der Service ${name} hat keine bereiten Pods.`,
};
