/** Resolves named ports and Service ports to pod port numbers. */
import { fail } from "../cli/failure";
import type { AnyObject } from "../resource/info";
import type { PodObject } from "../resource/pods-of";

interface Port {
  readonly name?: string;
  readonly port: number;
  readonly protocol?: string;
  readonly targetPort?: number | string;
}

interface ServiceSpec {
  readonly clusterIP?: string;
  readonly ports?: readonly Port[];
}

interface ContainerPort {
  readonly name?: string;
  readonly containerPort: number;
  readonly protocol?: string;
}

/** Rewrites port specs to numeric pod ports, such as `8080:http` to `8080:80`. @throws Failure for unknown ports */
export function remotePorts(
  service: AnyObject | undefined,
  pod: PodObject,
  requested: readonly string[],
): readonly string[] {
  const spec = service?.["spec"] as ServiceSpec | undefined;
  const known: readonly Port[] = spec?.ports ?? portsIn(pod).map((p) => ({ ...p, port: p.containerPort }));
  const serviceName = service?.metadata?.name ?? "";
  const isUdp = (port: number): boolean => {
    const same = known.filter((p) => p.port === port);
    return same.length > 0 && same.every((p) => p.protocol === "UDP");
  };
  return requested.map((text) => {
    const parts = text.split(":");
    const remote = parts.length === 2 ? (parts[1] ?? "") : (parts[0] ?? "");
    const isNumber = /^[+-]?\d+$/.test(remote);
    const port = isNumber
      ? Number(remote)
      : spec === undefined
        ? namedPort(pod, remote)
        : servicePort(spec, serviceName, remote);
    if (isUdp(port)) throw fail(`UDP protocol is not supported for ${remote}`);
    const target = spec === undefined ? port : targetOf(spec, serviceName, pod, port);
    const explicitLocal = parts.length === 2 ? (parts[0] ?? "") : undefined;
    const local = explicitLocal ?? String(port);
    return local === String(target) ? local : `${local}:${target}`;
  });
}

function portsIn(pod: PodObject): readonly ContainerPort[] {
  const containers = (pod.spec?.containers ?? []) as readonly { readonly ports?: readonly ContainerPort[] }[];
  return containers.flatMap((c) => c.ports ?? []);
}

function namedPort(pod: PodObject, name: string): number {
  const found = portsIn(pod).find((p) => p.name === name);
  if (found !== undefined) return found.containerPort;
  throw fail(`Pod '${pod.metadata?.name ?? ""}' does not have a named port '${name}'`);
}

function servicePort({ ports = [] }: ServiceSpec, service: string, name: string): number {
  const found = ports.find((p) => p.name === name);
  if (found !== undefined) return found.port;
  throw fail(`Service '${service}' does not have a named port '${name}'`);
}

function targetOf(
  { ports = [], clusterIP }: ServiceSpec,
  service: string,
  pod: PodObject,
  port: number,
): number {
  const found = ports.find((p) => p.port === port);
  if (found === undefined) throw fail(`Service ${service} does not have a service port ${port}`);
  const { targetPort } = found;
  if (clusterIP === "None" || targetPort === undefined || targetPort === 0) return port;
  return typeof targetPort === "number" ? targetPort : namedPort(pod, targetPort);
}
