/** Collects node information at kubelet startup. */
import { versionOf } from "../../../../shared/kubernetes/version";
import type { Process } from "../../../../machine/kernel/process";
import { MAX_PODS } from "../defaults";
import type { KubeletOptions } from "../options";
import { nodeLabels, type NodeFacts } from "./node-object";

export function factsOf(process: Process, options: KubeletOptions, nodeName: string): NodeFacts {
  const facts: NodeFacts = {
    nodeName,
    host: process.host,
    version: versionOf(process),
    port: options.port,
    maxPods: options.maxPods ?? MAX_PODS,
    reserved: options.reserved,
    labels: {},
    taints: options.taints ?? [],
    externalCloudProvider: options.externalCloudProvider === true,
    rotatesCertificate: options.written?.["rotateCertificates"] === true,
    resources: options.resources ?? {},
    size: options.size,
  };
  return { ...facts, labels: nodeLabels(facts, options.labels ?? {}) };
}
