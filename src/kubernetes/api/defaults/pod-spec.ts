/**
 * Defaults of pods and pod templates (`pkg/apis/core/v1/defaults.go`).
 *
 * Fully defaulted values are returned unchanged, so all pods of a ReplicaSet share its template's containers. This
 * is checked field by field, not memoized: weak maps with several entries per pod cost more than the checks.
 */
import { copyWith } from "../copy";
import type { Container, ContainerPort, PodSpec, PodTemplateSpec, Probe } from "../types";
import { defaultPullPolicy, defaultVolume } from "./volume";

type EnvVar = NonNullable<Container["env"]>[number];
type Hooks = NonNullable<Container["lifecycle"]>;
type Quantities = Record<string, string>;

/** The list with `change` applied to each item; the same list if no item changed. */
function mapSame<T>(list: T[], change: (item: T) => T): T[] {
  for (let i = 0; i < list.length; i++) {
    const item = list[i]!;
    const changed = change(item);
    if (changed === item) continue;
    const made = list.slice(0, i);
    made.push(changed);
    for (let j = i + 1; j < list.length; j++) made.push(change(list[j]!));
    return made;
  }
  return list;
}

/** Applies the template defaults, plus the Pod-only ones: requests from limits, host ports and service links. */
export function defaultPodSpec(spec: PodSpec): PodSpec {
  const made = eachContainer(defaultTemplatePodSpec(spec), (container) =>
    limitsToRequests(spec.hostNetwork === true ? withHostPorts(container) : container),
  );
  return made.enableServiceLinks === undefined ? copyWith(made, { enableServiceLinks: true }) : made;
}

/** The template with its pod spec defaulted, and with metadata; the same template if nothing was missing. */
export function defaultPodTemplate(template: PodTemplateSpec = {}): PodTemplateSpec {
  const spec = template.spec ?? { containers: [] };
  const made = defaultTemplatePodSpec(spec);
  if (made === template.spec && template.metadata !== undefined) return template;
  // Go serializes a template's metadata even when empty.
  return { metadata: {}, ...template, spec: made };
}

/** Defaults of the spec inside a pod template. */
function defaultTemplatePodSpec(spec: PodSpec): PodSpec {
  const containers = spec.containers && mapSame(spec.containers, defaultContainer);
  const initContainers = spec.initContainers && mapSame(spec.initContainers, defaultContainer);
  const volumes = spec.volumes && mapSame(spec.volumes, defaultVolume);
  const same =
    containers === spec.containers &&
    initContainers === spec.initContainers &&
    volumes === spec.volumes &&
    spec.ephemeralContainers === undefined;
  if (same && hasPodDefaults(spec)) return spec;
  const made: PodSpec = copyWith(spec, {
    containers,
    restartPolicy: spec.restartPolicy ?? "Always",
    terminationGracePeriodSeconds: spec.terminationGracePeriodSeconds ?? 30,
    dnsPolicy: spec.dnsPolicy ?? "ClusterFirst",
    securityContext: spec.securityContext ?? {},
    schedulerName: spec.schedulerName ?? "default-scheduler",
  });
  if (initContainers !== undefined) made.initContainers = initContainers;
  if (volumes !== undefined) made.volumes = volumes;
  if (made.ephemeralContainers !== undefined) {
    const list = made.ephemeralContainers as Container[];
    made.ephemeralContainers = mapSame(list, defaultContainer) as typeof made.ephemeralContainers;
  }
  // serviceAccount is a deprecated alias of serviceAccountName; each defaults from the other.
  const account = spec.serviceAccountName || spec.serviceAccount;
  if (account !== undefined && account !== "") {
    made.serviceAccountName = account;
    made.serviceAccount = account;
  }
  return made;
}

function hasPodDefaults(spec: PodSpec): boolean {
  return (
    spec.restartPolicy !== undefined &&
    spec.terminationGracePeriodSeconds !== undefined &&
    spec.dnsPolicy !== undefined &&
    spec.securityContext !== undefined &&
    spec.schedulerName !== undefined &&
    spec.serviceAccountName === spec.serviceAccount
  );
}

/** With hostNetwork, hostPort defaults to containerPort. */
function withHostPorts(made: Container): Container {
  if (made.ports === undefined || made.ports.every((p) => (p.hostPort ?? 0) !== 0)) return made;
  const ports = made.ports.map((p) => ((p.hostPort ?? 0) === 0 ? { ...p, hostPort: p.containerPort } : p));
  return { ...made, ports };
}

function defaultContainer(container: Container): Container {
  const { resources, ports, env, livenessProbe, readinessProbe, startupProbe, lifecycle } = container;
  const nextResources = resources ?? NO_RESOURCES;
  const nextPorts = ports && mapSame(ports, defaultPort);
  const nextEnv = env && mapSame(env, defaultEnv);
  const liveness = livenessProbe && defaultProbe(livenessProbe);
  const readiness = readinessProbe && defaultProbe(readinessProbe);
  const startup = startupProbe && defaultProbe(startupProbe);
  const hooks = lifecycle && defaultHooks(lifecycle);
  const same =
    container.imagePullPolicy !== undefined &&
    container.terminationMessagePath !== undefined &&
    container.terminationMessagePolicy !== undefined &&
    nextResources === resources &&
    nextPorts === ports &&
    nextEnv === env &&
    liveness === livenessProbe &&
    readiness === readinessProbe &&
    startup === startupProbe &&
    hooks === lifecycle;
  if (same) return container;
  const made: Container = copyWith(container, {
    resources: nextResources,
    imagePullPolicy: container.imagePullPolicy ?? defaultPullPolicy(container.image ?? ""),
    terminationMessagePath: container.terminationMessagePath ?? "/dev/termination-log",
    terminationMessagePolicy: container.terminationMessagePolicy ?? "File",
  });
  if (nextPorts !== undefined) made.ports = nextPorts;
  if (nextEnv !== undefined) made.env = nextEnv;
  if (liveness !== undefined) made.livenessProbe = liveness;
  if (readiness !== undefined) made.readinessProbe = readiness;
  if (startup !== undefined) made.startupProbe = startup;
  if (hooks !== undefined) made.lifecycle = hooks;
  return made;
}

const NO_RESOURCES: NonNullable<Container["resources"]> = Object.freeze({});

function defaultPort(port: ContainerPort): ContainerPort {
  return port.protocol === undefined ? copyWith(port, { protocol: "TCP" }) : port;
}

function defaultEnv(env: EnvVar): EnvVar {
  const source = env.valueFrom?.fieldRef;
  if (source === undefined || source.apiVersion !== undefined) return env;
  return { ...env, valueFrom: { ...env.valueFrom, fieldRef: { ...source, apiVersion: "v1" } } };
}

/** Defaults the path and scheme of an httpGet probe or hook. */
function defaultRequest<T extends Pick<Probe, "httpGet">>(handler: T): T {
  const { httpGet } = handler;
  if (httpGet === undefined || (httpGet.path !== undefined && httpGet.scheme !== undefined)) return handler;
  return { ...handler, httpGet: { ...httpGet, path: httpGet.path ?? "/", scheme: httpGet.scheme ?? "HTTP" } };
}

function defaultHooks(hooks: Hooks): Hooks {
  const postStart = hooks.postStart && defaultRequest(hooks.postStart);
  const preStop = hooks.preStop && defaultRequest(hooks.preStop);
  if (postStart === hooks.postStart && preStop === hooks.preStop) return hooks;
  return { ...hooks, ...(postStart && { postStart }), ...(preStop && { preStop }) };
}

function defaultProbe(input: Probe): Probe {
  const probe = defaultRequest(input);
  const { grpc } = probe;
  const counted =
    probe.timeoutSeconds !== undefined &&
    probe.periodSeconds !== undefined &&
    probe.successThreshold !== undefined &&
    probe.failureThreshold !== undefined;
  const grpcDone = grpc === undefined || grpc.service !== undefined;
  if (counted && grpcDone) return probe;
  const made: Probe = copyWith(probe, {
    timeoutSeconds: probe.timeoutSeconds ?? 1,
    periodSeconds: probe.periodSeconds ?? 10,
    successThreshold: probe.successThreshold ?? 1,
    failureThreshold: probe.failureThreshold ?? 3,
  });
  if (grpc !== undefined && !grpcDone) made.grpc = { ...grpc, service: "" };
  return made;
}

function eachContainer(spec: PodSpec, change: (container: Container) => Container): PodSpec {
  const main = spec.containers && mapSame(spec.containers, change);
  const init = spec.initContainers && mapSame(spec.initContainers, change);
  if (main === spec.containers && init === spec.initContainers) return spec;
  const made = { ...spec };
  if (main !== undefined) made.containers = main;
  if (init !== undefined) made.initContainers = init;
  return made;
}

/** Defaults missing requests to the limits. */
function limitsToRequests(container: Container): Container {
  const limits = container.resources?.limits;
  if (limits === undefined) return container;
  const before = container.resources?.requests ?? {};
  let requests: Quantities = before;
  for (const name in limits) {
    if (before[name] !== undefined) continue;
    if (requests === before) requests = { ...before };
    requests[name] = limits[name]!;
  }
  if (requests === before) return container;
  return { ...container, resources: { ...container.resources, requests } };
}
