import { compareQuantities } from "../../kubernetes/api/notation/quantity";
import type { PodSpec } from "../../kubernetes/api/types";
import type { ContainerResources, PodView } from "../model/pods";

const lower = (a: string | undefined, b: string | undefined): string | undefined =>
  a === undefined || (b !== undefined && compareQuantities(b, a) < 0) ? b : a;

/** The pod's own limit caps each container, and its own requests belong to a container that has no neighbor. */
export function resourcesOf(spec: PodSpec): Pick<PodView, "resources"> {
  const sidecars = spec.initContainers?.filter(({ restartPolicy }) => restartPolicy === "Always") ?? [];
  const containers = [...spec.containers, ...sidecars];
  const all = containers.map(({ resources }): ContainerResources => {
    const { cpu, memory } = {
      ...resources?.requests,
      ...(containers.length === 1 && spec.resources?.requests),
    };
    const memoryLimit = lower(resources?.limits?.["memory"], spec.resources?.limits?.["memory"]);
    return {
      ...(cpu && { cpuRequest: cpu }),
      ...(memory && { memoryRequest: memory }),
      ...(memoryLimit && { memoryLimit }),
    };
  });
  return all.some((one) => Object.keys(one).length > 0) ? { resources: all } : {};
}
