/** A stand-in replaces a program that has no model. Only this file infers its behavior from the pod spec. */
import type { Container, Probe } from "../../api/types";
import type { ContainerConfig, ImageRecord } from "./cri/types";

/** The UID used with `runAsNonRoot`: the first regular user. */
export const STAND_IN_USER = 1000;

/** Image record fields for a stand-in, with a note to users that the real program is not running. */
export const standInRecord = (hasModel: boolean): Partial<ImageRecord> => ({
  nonRootUser: String(STAND_IN_USER),
  ...(!hasModel && { note: " The simulation does not know its program: something stands in for it." }),
});

export const mustNotBeRoot = ({ spec }: ContainerConfig): boolean =>
  (spec?.container.securityContext?.runAsNonRoot ?? spec?.pod.securityContext?.runAsNonRoot) === true;

/** Declared or probed ports. Undefined means any port: none is named and the pod has no other container. */
export function expectedPorts({ spec, name }: ContainerConfig): readonly number[] | undefined {
  if (spec === undefined) return undefined;
  const ports = namedPorts(spec.container);
  return ports.length === 0 && spec.pod.containers.every((one) => one.name === name) ? undefined : ports;
}

const FILE_TEST = /(?:\b(?:cat|ls|stat|test -[ef])|\[ -[ef]) (\/[\w./-]+)/g;

/** Files whose existence the probes check, e.g. `cat /tmp/ready` or `sh -c 'test -f /tmp/ready'`. */
export const expectedFiles = ({ spec }: ContainerConfig): readonly string[] =>
  (spec ? probesOf(spec.container) : [])
    .flatMap(({ exec }) => [...(exec?.command ?? []).join(" ").matchAll(FILE_TEST)])
    .map(([, path = ""]) => path);

/** True for init containers, Job containers and one-off commands. */
export function isExpectedToEnd({ spec, name, command, args }: ContainerConfig): boolean {
  if (spec === undefined) return false;
  const { pod, container, owners = [] } = spec;
  if (pod.initContainers?.some((one) => one.name === name)) return container.restartPolicy !== "Always";
  if (owners.some(({ kind }) => kind === "Job")) return true;
  return (
    pod.restartPolicy === "Never" && command.length + args.length > 0 && namedPorts(container).length === 0
  );
}

function probesOf({ livenessProbe, readinessProbe, startupProbe }: Container): readonly Probe[] {
  return [livenessProbe, readinessProbe, startupProbe].filter((probe) => probe !== undefined);
}

function namedPorts(container: Container): readonly number[] {
  const { ports = [] } = container;
  const declared = ports.filter((p) => (p.protocol ?? "TCP") === "TCP").map((p) => p.containerPort);
  const probed = probesOf(container)
    .map((probe) => probe.httpGet?.port ?? probe.tcpSocket?.port ?? probe.grpc?.port)
    .filter((port) => typeof port === "number");
  return [...new Set([...declared, ...probed])];
}
