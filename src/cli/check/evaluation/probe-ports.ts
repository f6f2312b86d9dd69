/** Probes on ports that their container does not declare. */
import { containersOf } from "../../../engine/twin/repair/templates";
import type { Assumption } from "../assumptions";
import type { DeclaredContainer, Stubs } from "../environment/stubs";
import type { StartupFailure } from "./readiness";

const CONSEQUENCES = [
  ["startup", "the container never counts as started"],
  ["readiness", "the pod is never ready"],
  ["liveness", "the probe never runs"],
] as const;

/** The kubelet cannot run a probe with an unknown port name, whatever the image. */
export const probesWithoutPort = (containers: readonly DeclaredContainer[]): readonly StartupFailure[] =>
  containers.flatMap(({ workload, container }) =>
    CONSEQUENCES.flatMap(([type, consequence]) => {
      const probe = container[`${type}Probe`];
      const port = (probe?.httpGet ?? probe?.tcpSocket)?.port;
      if (typeof port !== "string" || container.ports?.some(({ name }) => name === port) === true) return [];
      const problem = `Container ${container.name} has no port named "${port}", which its ${type} probe uses`;
      return [{ id: workload, reasons: [`${problem}: ${consequence}.`] }];
    }),
  );

/** A stub listens wherever it is probed. As for Services, one that declares no port is assumed to listen on all. */
export const probePortAssumptions = (
  containers: readonly DeclaredContainer[],
  stubs: Stubs,
): readonly Assumption[] =>
  containers.flatMap(({ key, workload, pod, container }) => {
    if (!stubs.has(key) || (container.ports ?? []).length === 0) return [];
    // The containers of a pod share their ports.
    const declared = new Set(
      containersOf(pod)
        .flatMap(({ ports = [] }) => ports)
        .flatMap(({ containerPort, protocol = "TCP" }) => (protocol === "TCP" ? containerPort : [])),
    );
    const probed = CONSEQUENCES.flatMap(([type]) => {
      const { httpGet, tcpSocket, grpc } = container[`${type}Probe`] ?? {};
      const port = (httpGet ?? tcpSocket ?? grpc)?.port;
      return typeof port === "number" && !declared.has(port) ? port : [];
    });
    return [...new Set(probed)].map((port): Assumption => ({
      kind: "stub",
      workload,
      subject: `port ${port}`,
      message: `Container ${container.name} is assumed to respond to probes on the undeclared port ${port}.`,
    }));
  });
