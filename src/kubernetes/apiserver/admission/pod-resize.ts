import { nodes } from "../../api/kinds/node";
import { pods } from "../../api/kinds/pod";
import { specRequests, toResources } from "../../api/objects/pod-requests";
import type { Pod } from "../../api/types";
import { refuse, type AdmissionPlugin } from "./plugin";

/** Rejects a resize that exceeds the node's allocatable resources (`plugin/pkg/admission/podresize`). */
export const podResizeValidator: AdmissionPlugin = {
  name: "PodResizeValidator",
  handles: (def, subresource) => def === pods && subresource === "resize",
  admit(attributes, { caches }) {
    const { spec } = attributes.object as Pod;
    const { nodeName = "" } = spec;
    if (nodeName === "") return undefined;
    const node = caches.find(nodes, "", nodeName);
    if (node === undefined) return refuse(attributes, `node ${JSON.stringify(nodeName)} not found`);
    const [wanted, before] = [specRequests(spec), specRequests((attributes.old as Pod).spec)];
    const allocatable = toResources(node.status.allocatable);
    const lacking: string[] = [];
    for (const [name, key] of [
      ["cpu", "cpuMilli"],
      ["memory", "memoryBytes"],
    ] as const) {
      if (wanted[key] <= allocatable[key]) continue;
      lacking.push(`${name}, requested: ${wanted[key]}, allocatable: ${allocatable[key]}`);
    }
    const isSame = wanted.cpuMilli === before.cpuMilli && wanted.memoryBytes === before.memoryBytes;
    if (lacking.length === 0 || isSame) return undefined;
    const why = `node didn't have enough allocatable resources: ${lacking.join("; ")}`;
    const refusal = refuse(attributes, why);
    return { ...refusal, details: { ...refusal.details, causes: [{ reason: "NodeCapacity" }] } };
  },
};
