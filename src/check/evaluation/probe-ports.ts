/** Probes on a port name that their container does not declare. The kubelet cannot run them, whatever the image. */
import type { DeclaredContainer } from "../environment/stubs";
import type { StartupFailure } from "./readiness";

const CONSEQUENCES = [
  ["startup", "the container never counts as started"],
  ["readiness", "the pod is never ready"],
  ["liveness", "the probe never runs"],
] as const;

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
