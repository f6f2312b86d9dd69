/** Builders of minimal manifests for the stories. */

export const HOSTNAME = "kubernetes.io/hostname";
/** A container that ignores SIGTERM. */
export const SLEEPER = { image: "busybox:1.36", command: ["sleep", "3000"] };
export const NEVER_READY = { readinessProbe: { exec: { command: ["false"] } } };

export function object(apiVersion: string, kind: string, name: string, rest = {}, metadata = {}): object {
  return { apiVersion, kind, metadata: { name, ...metadata }, ...rest };
}

export function podSpec(more = {}, container = {}): object {
  return { containers: [{ name: "app", image: "nginx:1.27", ...container }], ...more };
}

export const labelled = (app: string): object => ({ labels: { app } });
export const selector = (app: string): object => ({ matchLabels: { app } });

function workload(kind: string): (name: string, spec?: object, more?: object, container?: object) => object {
  return (name, spec, more, container) => {
    const template = { metadata: labelled(name), spec: podSpec(more, container) };
    return object("apps/v1", kind, name, { spec: { selector: selector(name), template, ...spec } });
  };
}

export const deployment = workload("Deployment");
export const replicaSet = workload("ReplicaSet");
export const statefulSet = workload("StatefulSet");
export const daemonSet = workload("DaemonSet");

export const pod = (name: string, more = {}, container = {}, metadata = labelled(name)): object =>
  object("v1", "Pod", name, { spec: podSpec(more, container) }, metadata);
export const service = (name: string, app = name, more = {}): object =>
  object("v1", "Service", name, { spec: { selector: { app }, ports: [{ port: 80 }], ...more } });
export const budget = (name: string, app: string, spec: object): object =>
  object("policy/v1", "PodDisruptionBudget", name, { spec: { selector: selector(app), ...spec } });

export function jobSpec(script: string, spec = {}, more = {}): object {
  const container = { ...SLEEPER, command: ["sh", "-c", script] };
  const ending = { restartPolicy: "Never", terminationGracePeriodSeconds: 2 };
  return { template: { spec: podSpec({ ...ending, ...more }, container) }, ...spec };
}

export const job = (script: string, spec = {}, more = {}): object =>
  object("batch/v1", "Job", "work", { spec: jobSpec(script, spec, more) });

export const onNode = (host: string): object => ({ nodeSelector: { [HOSTNAME]: host } });
export const hostTerm = (host: string): object => ({
  matchExpressions: [{ key: HOSTNAME, operator: "In", values: [host] }],
});
export const cpu = (amount: string): object => ({ resources: { requests: { cpu: amount } } });

export function spread(app: string, more: object = { nodeTaintsPolicy: "Honor" }): object {
  const rule = { maxSkew: 1, topologyKey: HOSTNAME, whenUnsatisfiable: "DoNotSchedule" };
  return { topologySpreadConstraints: [{ ...rule, labelSelector: selector(app), ...more }] };
}
