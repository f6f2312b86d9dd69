/**
 * Warnings about deprecated or probably unintended values in pods and pod templates (`pkg/api/pod/warnings.go`,
 * `pkg/api/node/util.go`).
 */
import {
  APPARMOR_CONTAINER,
  SECCOMP_CONTAINER,
  SECCOMP_POD,
} from "../../../shared/kubernetes/profile-annotations";
import { milliValue } from "../notation/quantity";
import type { Container, ContainerPort, Labels, ObjectMeta, PodSpec } from "../types";

/** Deprecated node labels, with the deprecation version and the replacement. */
const OLD_NODE_LABELS: Readonly<Record<string, readonly [since: string, instead: string]>> = {
  "beta.kubernetes.io/arch": ["v1.14", "kubernetes.io/arch"],
  "beta.kubernetes.io/os": ["v1.14", "kubernetes.io/os"],
  "beta.kubernetes.io/instance-type": ["v1.17", "node.kubernetes.io/instance-type"],
  "failure-domain.beta.kubernetes.io/region": ["v1.17", "topology.kubernetes.io/region"],
  "failure-domain.beta.kubernetes.io/zone": ["v1.17", "topology.kubernetes.io/zone"],
};

/** Non-functional annotations, with the removal version and the replacement field. */
const OLD_ANNOTATIONS: readonly (readonly [annotation: string, since: string, field: string])[] = [
  ["scheduler.alpha.kubernetes.io/critical-pod", "v1.16+", "priorityClassName"],
  ["security.alpha.kubernetes.io/sysctls", "v1.11+", "sysctls"],
  ["security.alpha.kubernetes.io/unsafe-sysctls", "v1.11+", "sysctls"],
];

/** Deprecated and removed volume plugins. */
const OLD_VOLUMES: Readonly<Record<string, string>> = {
  photonPersistentDisk: "deprecated in v1.11, non-functional in v1.16+",
  gitRepo: "deprecated in v1.11, and disabled by default in v1.33+",
  scaleIO: "deprecated in v1.16, non-functional in v1.22+",
  flocker: "deprecated in v1.22, non-functional in v1.25+",
  storageos: "deprecated in v1.22, non-functional in v1.25+",
  quobyte: "deprecated in v1.22, non-functional in v1.25+",
  glusterfs: "deprecated in v1.25, non-functional in v1.26+",
  cephfs: "deprecated in v1.28, non-functional in v1.31+",
  rbd: "deprecated in v1.28, non-functional in v1.31+",
};

/** Resources that are counted in whole bytes. */
const WHOLE_BYTES = ["memory", "ephemeral-storage"];
const NO_SELECTOR = "a null labelSelector results in matching no pod";

type Warn = (text: string) => void;

/** Warnings for a pod's spec and metadata; `base` is the path of their parent, "" for a pod. */
export function podWarnings(spec: PodSpec, meta: ObjectMeta | undefined, base = ""): string[] {
  const texts: string[] = [];
  const warn: Warn = (text) => texts.push(base === "" ? text : `${base}.${text}`);
  const annotations = meta?.annotations ?? {};
  nodeLabels(spec, warn);
  for (const [name, since, field] of OLD_ANNOTATIONS) {
    if (!Object.hasOwn(annotations, name)) continue;
    warn(`metadata.annotations[${name}]: non-functional in ${since}; use the "${field}" field instead`);
  }
  volumes(spec, warn);
  repeated(spec, warn);
  wholeBytes(spec.overhead, "spec.overhead", warn);
  profiles(spec, annotations, warn);
  for (const [container, path] of containersOf(spec)) containerWarnings(container, path, warn);
  ports(spec, base, warn);
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) {
    warn(
      "spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1",
    );
  }
  podAffinity(spec, warn);
  return texts;
}

function containersOf(spec: PodSpec): [Container, string][] {
  return (["initContainers", "containers", "ephemeralContainers"] as const).flatMap((field) =>
    ((spec[field] ?? []) as readonly Container[]).map((container, i): [Container, string] => [
      container,
      `spec.${field}[${i}]`,
    ]),
  );
}

function oldLabel(label: string): string | undefined {
  if (label === "node-role.kubernetes.io/master")
    return 'use "node-role.kubernetes.io/control-plane" instead';
  if (!Object.hasOwn(OLD_NODE_LABELS, label)) return undefined;
  const [since, instead] = OLD_NODE_LABELS[label] ?? ["", ""];
  return `deprecated since ${since}; use "${instead}" instead`;
}

function nodeLabels(spec: PodSpec, warn: Warn): void {
  for (const label of Object.keys(spec.nodeSelector ?? {})) {
    const old = oldLabel(label);
    if (old !== undefined) warn(`spec.nodeSelector[${label}]: ${old}`);
  }
  const affinity = spec.affinity?.nodeAffinity;
  const expressions = (list: readonly { key: string }[] | undefined, path: string): void => {
    for (const [i, { key }] of (list ?? []).entries()) {
      const old = oldLabel(key);
      if (old !== undefined) warn(`${path}.matchExpressions[${i}].key: ${key} is ${old}`);
    }
  };
  const path = "spec.affinity.nodeAffinity";
  const required = affinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  for (const [i, term] of required.entries()) {
    const at = `${path}.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[${i}]`;
    expressions(term.matchExpressions, at);
  }
  const preferred = affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  for (const [i, { preference }] of preferred.entries()) {
    expressions(
      preference?.matchExpressions,
      `${path}.preferredDuringSchedulingIgnoredDuringExecution[${i}].preference`,
    );
  }
  for (const [i, spread] of (spec.topologySpreadConstraints ?? []).entries()) {
    const old = oldLabel(spread.topologyKey);
    const at = `spec.topologySpreadConstraints[${i}]`;
    if (old !== undefined) warn(`${at}.topologyKey: ${spread.topologyKey} is ${old}`);
    if (spread.labelSelector === undefined) warn(`${at}.labelSelector: ${NO_SELECTOR}`);
  }
}

function volumes(spec: PodSpec, warn: Warn): void {
  for (const [i, volume] of (spec.volumes ?? []).entries()) {
    for (const [plugin, what] of Object.entries(OLD_VOLUMES)) {
      if (!Object.hasOwn(volume, plugin)) continue;
      // Upstream's path uses the Go field name.
      warn(`spec.volumes[${i}].${plugin === "storageos" ? "storageOS" : plugin}: ${what}`);
    }
  }
}

function repeated(spec: PodSpec, warn: Warn): void {
  const seenIps = new Set<string>();
  for (const [i, { ip = "" }] of (spec.hostAliases ?? []).entries()) {
    if (seenIps.has(ip)) warn(`spec.hostAliases[${i}].ip: duplicate ip ${JSON.stringify(ip)}`);
    seenIps.add(ip);
  }
  const seenNames = new Set<string>();
  for (const [i, { name = "" }] of (spec.imagePullSecrets ?? []).entries()) {
    const at = `spec.imagePullSecrets[${i}].name`;
    if (seenNames.has(name)) warn(`${at}: duplicate name ${JSON.stringify(name)}`);
    if (name === "") warn(`${at}: invalid empty name ""`);
    seenNames.add(name);
  }
}

function wholeBytes(amounts: Readonly<Record<string, string>> | undefined, path: string, warn: Warn): void {
  for (const name of WHOLE_BYTES) {
    const amount = amounts?.[name];
    if (amount === undefined || milliValue(amount) % 1000 === 0) continue;
    warn(`${path}[${name}]: fractional byte value ${JSON.stringify(amount)} is invalid, must be an integer`);
  }
}

function profiles(spec: PodSpec, annotations: Labels, warn: Warn): void {
  const old = (name: string): void => {
    if (!Object.hasOwn(annotations, name)) return;
    warn(`metadata.annotations[${name}]: non-functional in v1.27+; use the "seccompProfile" field instead`);
  };
  if (spec.securityContext?.seccompProfile === undefined) old(SECCOMP_POD);
  for (const [container] of containersOf(spec)) {
    if (container.securityContext?.seccompProfile === undefined) old(SECCOMP_CONTAINER + container.name);
    const name = APPARMOR_CONTAINER + container.name;
    if (!Object.hasOwn(annotations, name)) continue;
    warn(`metadata.annotations[${name}]: deprecated since v1.30; use the "appArmorProfile" field instead`);
  }
}

function containerWarnings(container: Container, path: string, warn: Warn): void {
  wholeBytes(container.resources?.limits, `${path}.resources.limits`, warn);
  wholeBytes(container.resources?.requests, `${path}.resources.requests`, warn);
  const seen = new Set<string>();
  for (const [i, variable] of (container.env ?? []).entries()) {
    const { name, value = "", valueFrom } = variable;
    // A duplicate that extends the previous value is intentional.
    const own = `$(${name})`;
    const hides = valueFrom !== undefined || value === own || !value.includes(own);
    if (seen.has(name) && hides) {
      const text = `hides previous definition of ${JSON.stringify(name)}, which may be dropped when using apply`;
      warn(`${path}.env[${i}]: ${text}`);
    }
    seen.add(name);
  }
}

function ports(spec: PodSpec, base: string, warn: Warn): void {
  const known = new Map<string, { port: ContainerPort; path: string }[]>();
  const named = new Map<string, string>();
  const whole = (path: string): string => (base === "" ? path : `${base}.${path}`);
  for (const [container, at] of containersOf(spec)) {
    for (const [i, port] of (container.ports ?? []).entries()) {
      const path = `${at}.ports[${i}]`;
      if ((port.hostIP ?? "") !== "" && !port.hostPort)
        warn(`${path}: hostIP set without hostPort: ${goPort(port)}`);
      const key = `${port.containerPort}/${port.protocol ?? "TCP"}`;
      const others = known.get(key) ?? [];
      for (const other of others) {
        const clash = portClash(port, other.port);
        if (clash !== undefined) warn(`${path}: ${clash} port definition with ${whole(other.path)}`);
      }
      known.set(key, [...others, { port, path }]);
      const first = named.get(port.name ?? "");
      if (first !== undefined) {
        const effect = `services and probes that select ports by name will use ${first}`;
        warn(`${path}: duplicate port name ${JSON.stringify(port.name)} with ${first}, ${effect}`);
      } else if (port.name) named.set(port.name, whole(path));
    }
  }
}

/** Describes the conflict between two definitions of the same port. */
function portClash(a: ContainerPort, b: ContainerPort): string | undefined {
  const [hostA, hostB] = [a.hostPort ?? 0, b.hostPort ?? 0];
  const [ipA, ipB] = [a.hostIP ?? "", b.hostIP ?? ""];
  if (ipA === ipB && hostA === hostB) return "duplicate";
  if (hostA === 0 || hostB === 0) return "overlapping";
  return hostA === hostB && (ipA === "") !== (ipB === "") ? "dangerously ambiguous" : undefined;
}

function goPort({
  name = "",
  hostPort = 0,
  containerPort,
  protocol = "TCP",
  hostIP = "",
}: ContainerPort): string {
  return `{Name:${name} HostPort:${hostPort} ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`;
}

function podAffinity(spec: PodSpec, warn: Warn): void {
  for (const field of ["podAffinity", "podAntiAffinity"] as const) {
    const affinity = spec.affinity?.[field];
    const path = `spec.affinity.${field}`;
    const required = affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    for (const [i, term] of required.entries()) {
      if (term.labelSelector !== undefined) continue;
      warn(`${path}.requiredDuringSchedulingIgnoredDuringExecution[${i}].labelSelector: ${NO_SELECTOR}`);
    }
    const preferred = affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
    for (const [i, { podAffinityTerm }] of preferred.entries()) {
      if (podAffinityTerm.labelSelector !== undefined) continue;
      const at = `${path}.preferredDuringSchedulingIgnoredDuringExecution[${i}].podAffinityTerm`;
      warn(`${at}.labelSelector: ${NO_SELECTOR}`);
    }
  }
}
