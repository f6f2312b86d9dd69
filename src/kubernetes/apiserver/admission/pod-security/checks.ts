/**
 * The checks of the Pod Security Standards, with upstream's messages
 * (`k8s.io/pod-security-admission/policy/check_*.go`).
 */
import { APPARMOR_CONTAINER } from "../../../../shared/kubernetes/profile-annotations";
import { SAFE_SYSCTLS } from "../../../api/objects/sysctls";
import { compareText } from "../../../../shared/text/compare";
import type { Container, ObjectMeta, PodSpec } from "../../../api/types";

/** A failed check, with a short reason and details. */
export interface PodSecurityViolation {
  readonly reason: string;
  readonly detail: string;
}

export type CheckPod = (spec: PodSpec, meta: ObjectMeta, version: number) => PodSecurityViolation | undefined;

type Context = NonNullable<Container["securityContext"]>;

const quoted = (texts: readonly string[]): string => texts.map((text) => JSON.stringify(text)).join(", ");
const sorted = (texts: Iterable<string>): string[] => [...new Set(texts)].sort(compareText);
const plural = (count: number, one: string, many = `${one}s`): string => (count === 1 ? one : many);
/** `container "a"` or `containers "a", "b"`. */
const named = (what: string, names: readonly string[]): string =>
  `${plural(names.length, what)} ${quoted(names)}`;

function containersOf(spec: PodSpec): Container[] {
  const { initContainers = [], containers = [], ephemeralContainers = [] } = spec as Partial<PodSpec>;
  return [...initContainers, ...containers, ...(ephemeralContainers as Container[])];
}

const namesOf = (spec: PodSpec, isBad: (container: Container) => boolean): string[] =>
  containersOf(spec)
    .filter(isBad)
    .map(({ name }) => name);

/** Describes where a field is set: on the pod, on containers, or both; undefined if unset. */
function setters(isPod: boolean, containers: readonly string[]): string | undefined {
  const found = [
    ...(isPod ? ["pod"] : []),
    ...(containers.length > 0 ? [named("container", containers)] : []),
  ];
  return found.length === 0 ? undefined : found.join(" and ");
}

const toViolation = (reason: string, detail: string | undefined): PodSecurityViolation | undefined =>
  detail === undefined ? undefined : { reason, detail };

/** Windows pods are exempt from Linux-only checks. */
const isWindows = (spec: PodSpec, version: number): boolean => version >= 25 && spec.os?.name === "windows";
/** Root in a user namespace is unprivileged on the host. */
const isApart = (spec: PodSpec, version: number): boolean =>
  version >= 35 && (spec as { hostUsers?: boolean }).hostUsers === false;

export const appArmorProfile: CheckPod = (spec, { annotations = {} }) => {
  const isBad = (type: string | undefined): type is string =>
    type !== undefined && type !== "RuntimeDefault" && type !== "Localhost";
  const typeOf = (context: unknown): string | undefined =>
    (context as { appArmorProfile?: { type?: string } } | undefined)?.appArmorProfile?.type;
  const ofPod = typeOf(spec.securityContext);
  const containers = containersOf(spec).filter((c) => isBad(typeOf(c.securityContext)));
  const notes = Object.entries(annotations).filter(
    ([key, value]) =>
      key.startsWith(APPARMOR_CONTAINER) &&
      value !== "" &&
      value !== "runtime/default" &&
      !value.startsWith("localhost/"),
  );
  const values = [
    ...sorted([ofPod, ...containers.map((c) => typeOf(c.securityContext))].filter(isBad)),
    ...sorted(notes.map(([key, value]) => `${key}=${JSON.stringify(value)}`)),
  ];
  if (values.length === 0) return undefined;
  const named = setters(
    isBad(ofPod),
    containers.map((c) => c.name),
  );
  const who = [
    ...(named === undefined ? [] : [named]),
    ...(notes.length > 0 ? [plural(notes.length, "annotation")] : []),
  ];
  return toViolation(
    plural(values.length, "forbidden AppArmor profile"),
    `${who.join(" and ")} must not set AppArmor profile type to ${quoted(values)}`,
  );
};

const DEFAULT_CAPABILITIES = new Set(
  (
    "AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID " +
    "SYS_CHROOT"
  ).split(" "),
);

/** Describes the containers that add forbidden capabilities. */
function added(spec: PodSpec, isGood: (capability: string) => boolean): string | undefined {
  const bad = ({ securityContext: context }: Container): string[] =>
    (context?.capabilities?.add ?? []).filter((capability) => !isGood(capability));
  const containers = namesOf(spec, (container) => bad(container).length > 0);
  if (containers.length === 0) return undefined;
  const what = quoted(sorted(containersOf(spec).flatMap(bad)));
  return `${named("container", containers)} must not include ${what} in securityContext.capabilities.add`;
}

export const baselineCapabilities: CheckPod = (spec) =>
  toViolation(
    "non-default capabilities",
    added(spec, (capability) => DEFAULT_CAPABILITIES.has(capability)),
  );

export const restrictedCapabilities: CheckPod = (spec, _meta, version) => {
  if (isWindows(spec, version)) return undefined;
  const keeping = namesOf(
    spec,
    ({ securityContext: context }) => !(context?.capabilities?.drop ?? []).includes("ALL"),
  );
  const adding = added(spec, (capability) => capability === "NET_BIND_SERVICE");
  const details = [
    ...(keeping.length === 0
      ? []
      : [`${named("container", keeping)} must set securityContext.capabilities.drop=["ALL"]`]),
    ...(adding === undefined ? [] : [adding]),
  ];
  return toViolation("unrestricted capabilities", details.length === 0 ? undefined : details.join("; "));
};

export const hostNamespaces: CheckPod = (spec) => {
  const used = (["hostNetwork", "hostPID", "hostIPC"] as const).filter((field) => spec[field] === true);
  return toViolation(
    "host namespaces",
    used.length === 0 ? undefined : used.map((field) => `${field}=true`).join(", "),
  );
};

export const hostPathVolumes: CheckPod = (spec) => {
  const volumes = (spec.volumes ?? []).filter(({ hostPath }) => hostPath !== undefined).map((v) => v.name);
  return toViolation("hostPath volumes", volumes.length === 0 ? undefined : named("volume", volumes));
};

export const hostPorts: CheckPod = (spec) => {
  const portsOf = ({ ports = [] }: Container): string[] =>
    ports.flatMap(({ hostPort }) => (hostPort ? [String(hostPort)] : []));
  const containers = namesOf(spec, (container) => portsOf(container).length > 0);
  if (containers.length === 0) return undefined;
  const ports = sorted(containersOf(spec).flatMap(portsOf));
  const use = plural(containers.length, "uses", "use");
  const detail = `${named("container", containers)} ${use} ${plural(ports.length, "hostPort")} ${ports.join(", ")}`;
  return toViolation("hostPort", detail);
};

export const hostProbes: CheckPod = (spec) => {
  const hostsOf = ({ livenessProbe, readinessProbe, startupProbe, lifecycle }: Container): string[] =>
    [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop]
      .flatMap((handler) => [handler?.httpGet?.host, handler?.tcpSocket?.host])
      .filter((host): host is string => Boolean(host) && host !== "127.0.0.1" && host !== "::1");
  const containers = namesOf(spec, (container) => hostsOf(container).length > 0);
  if (containers.length === 0) return undefined;
  const hosts = sorted(containersOf(spec).flatMap(hostsOf));
  const use = plural(containers.length, "uses", "use");
  const what = plural(hosts.length, "hostProbeOrHostLifecycle", "hostProbesOrHostLifecycles");
  return toViolation(
    "hostProbesOrHostLifecycle",
    `${named("container", containers)} ${use} ${what} ${quoted(hosts)}`,
  );
};

export const privileged: CheckPod = (spec) => {
  const containers = namesOf(spec, (c) => c.securityContext?.privileged === true);
  const text = `${named("container", containers)} must not set securityContext.privileged=true`;
  return toViolation("privileged", containers.length === 0 ? undefined : text);
};

export const restrictedProcMount: CheckPod = (spec) => {
  const valueOf = (c: Container): string => c.securityContext?.procMount ?? "Default";
  const containers = namesOf(spec, (c) => valueOf(c) !== "Default");
  const values = sorted(containersOf(spec).map(valueOf)).filter((value) => value !== "Default");
  const text = `${named("container", containers)} must not set securityContext.procMount to ${quoted(values)}`;
  return toViolation("procMount", containers.length === 0 ? undefined : text);
};

export const baselineProcMount: CheckPod = (spec, meta, version) =>
  isApart(spec, version) ? undefined : restrictedProcMount(spec, meta, version);

const SELINUX_TYPES = ["", "container_t", "container_init_t", "container_kvm_t"];

export const seLinuxOptions: CheckPod = (spec, _meta, version) => {
  type Options = NonNullable<Context["seLinuxOptions"]>;
  const allowed = version >= 31 ? [...SELINUX_TYPES, "container_engine_t"] : SELINUX_TYPES;
  const isBad = ({ type = "", user, role }: Options = {}): boolean =>
    !allowed.includes(type) || Boolean(user) || Boolean(role);
  const ofPod = spec.securityContext?.seLinuxOptions;
  const who = setters(
    isBad(ofPod),
    namesOf(spec, (c) => isBad(c.securityContext?.seLinuxOptions)),
  );
  if (who === undefined) return undefined;
  const all = [ofPod ?? {}, ...containersOf(spec).map((c) => c.securityContext?.seLinuxOptions ?? {})];
  const types = sorted(all.map(({ type = "" }) => type).filter((type) => !allowed.includes(type)));
  const what = [
    ...(types.length > 0 ? [named("type", types)] : []),
    ...(all.some(({ user }) => user) ? ["user may not be set"] : []),
    ...(all.some(({ role }) => role) ? ["role may not be set"] : []),
  ];
  return toViolation(
    "seLinuxOptions",
    `${who} set forbidden securityContext.seLinuxOptions: ${what.join("; ")}`,
  );
};

const isConfined = (type: string | undefined): boolean => type === "RuntimeDefault" || type === "Localhost";

export const baselineSeccomp: CheckPod = (spec) => {
  const isBad = (type: string | undefined): type is string => type !== undefined && !isConfined(type);
  const ofPod = spec.securityContext?.seccompProfile?.type;
  const who = setters(
    isBad(ofPod),
    namesOf(spec, (c) => isBad(c.securityContext?.seccompProfile?.type)),
  );
  if (who === undefined) return undefined;
  const values = [ofPod, ...containersOf(spec).map((c) => c.securityContext?.seccompProfile?.type)];
  const text = `${who} must not set securityContext.seccompProfile.type to ${quoted(sorted(values.filter(isBad)))}`;
  return toViolation("seccompProfile", text);
};

export const restrictedSeccomp: CheckPod = (spec, meta, version) => {
  if (isWindows(spec, version)) return undefined;
  const wrong = baselineSeccomp(spec, meta, version);
  if (wrong !== undefined || isConfined(spec.securityContext?.seccompProfile?.type)) return wrong;
  const containers = namesOf(spec, (c) => c.securityContext?.seccompProfile === undefined);
  const text =
    `pod or ${named("container", containers)} must set securityContext.seccompProfile.type to ` +
    '"RuntimeDefault" or "Localhost"';
  return toViolation("seccompProfile", containers.length === 0 ? undefined : text);
};

export const sysctls: CheckPod = (spec, _meta, version) => {
  const bad = (spec.securityContext?.sysctls ?? [])
    .map(({ name }) => name)
    .filter((name) => !(Object.hasOwn(SAFE_SYSCTLS, name) && version >= (SAFE_SYSCTLS[name] ?? 0)));
  return toViolation("forbidden sysctls", bad.length === 0 ? undefined : bad.join(", "));
};

export const windowsHostProcess: CheckPod = (spec) => {
  const who = setters(
    spec.securityContext?.windowsOptions?.hostProcess === true,
    namesOf(spec, (c) => c.securityContext?.windowsOptions?.hostProcess === true),
  );
  const text = `${who} must not set securityContext.windowsOptions.hostProcess=true`;
  return toViolation("hostProcess", who === undefined ? undefined : text);
};

export const allowPrivilegeEscalation: CheckPod = (spec, _meta, version) => {
  if (isWindows(spec, version)) return undefined;
  const containers = namesOf(spec, (c) => c.securityContext?.allowPrivilegeEscalation !== false);
  const text = `${named("container", containers)} must set securityContext.allowPrivilegeEscalation=false`;
  return toViolation("allowPrivilegeEscalation != false", containers.length === 0 ? undefined : text);
};

const PLAIN_VOLUMES = new Set([
  "configMap",
  "csi",
  "downwardAPI",
  "emptyDir",
  "ephemeral",
  "image",
  "persistentVolumeClaim",
  "projected",
  "secret",
]);

export const restrictedVolumes: CheckPod = (spec) => {
  const typeOf = (volume: object): string => Object.keys(volume).find((key) => key !== "name") ?? "unknown";
  const bad = (spec.volumes ?? []).filter((volume) => !PLAIN_VOLUMES.has(typeOf(volume)));
  if (bad.length === 0) return undefined;
  const names = sorted(bad.map(({ name }) => name));
  const types = named("restricted volume type", sorted(bad.map(typeOf)));
  return toViolation(
    "restricted volume types",
    `${named("volume", names)} ${plural(names.length, "uses", "use")} ${types}`,
  );
};

export const runAsNonRoot: CheckPod = (spec, _meta, version) => {
  if (isApart(spec, version)) return undefined;
  const ofPod = spec.securityContext?.runAsNonRoot;
  const reason = "runAsNonRoot != true";
  const who = setters(
    ofPod === false,
    namesOf(spec, (c) => c.securityContext?.runAsNonRoot === false),
  );
  if (who !== undefined) return toViolation(reason, `${who} must not set securityContext.runAsNonRoot=false`);
  const containers = ofPod ? [] : namesOf(spec, (c) => c.securityContext?.runAsNonRoot === undefined);
  const text = `pod or ${named("container", containers)} must set securityContext.runAsNonRoot=true`;
  return toViolation(reason, containers.length === 0 ? undefined : text);
};

export const runAsUser: CheckPod = (spec, _meta, version) => {
  if (isApart(spec, version)) return undefined;
  const who = setters(
    spec.securityContext?.runAsUser === 0,
    namesOf(spec, (c) => c.securityContext?.runAsUser === 0),
  );
  return toViolation("runAsUser=0", who === undefined ? undefined : `${who} must not set runAsUser=0`);
};
