import type { Container, Job, PodTemplateSpec } from "../../api/types";
import type { PodExtras } from "../pods/pod-control";
import { COMPLETION_INDEX, INDEX_FAILURES } from "./pods";
import { TRACKING } from "../../api/objects/job-tracking";

const INDEX_VARIABLE = "JOB_COMPLETION_INDEX";
const FINALIZERS = [TRACKING];

/** Fields added to a Job's pod template. `index` is undefined for non-indexed Jobs. */
export function jobPodExtras(job: Job, index: number | undefined, failures: number): PodExtras {
  if (index === undefined) return { finalizers: FINALIZERS };
  const { name } = job.metadata;
  const template: PodTemplateSpec = job.spec.template;
  const spec = { ...(template.spec ?? { containers: [] }) };
  spec.hostname = `${name}-${index}`;
  spec.containers = spec.containers.map(withIndex);
  if (spec.initContainers !== undefined) spec.initContainers = spec.initContainers.map(withIndex);
  const annotations: Record<string, string> = { [COMPLETION_INDEX]: String(index) };
  if (job.spec.backoffLimitPerIndex !== undefined) annotations[INDEX_FAILURES] = String(failures);
  return {
    generateName: `${name}-${index}-`,
    labels: { [COMPLETION_INDEX]: String(index) },
    annotations,
    finalizers: FINALIZERS,
    spec,
  };
}

/** Adds the completion index to the container's environment, unless the template defines that variable. */
function withIndex(container: Container): Container {
  const env = container.env ?? [];
  if (env.some((variable) => variable.name === INDEX_VARIABLE)) return container;
  const fieldRef = { apiVersion: "v1", fieldPath: `metadata.labels['${COMPLETION_INDEX}']` };
  return { ...container, env: [...env, { name: INDEX_VARIABLE, valueFrom: { fieldRef } }] };
}
