/** Captions a write to a workload of any kind: the opening of its story, or its end. */
import { workloadProgress, type Progress, type Workload } from "../../cluster/diagnosis/progress";
import { objectIdOf } from "../../cluster/diagnosis/workload";
import { controllerOf, isDeleting } from "../../kubernetes/api/objects/meta";
import { sameTemplate } from "../../kubernetes/api/objects/pod-template";
import type { PodTemplateSpec } from "../../kubernetes/api/types";
import type { ObjectFact } from "../../kubernetes/apiserver/storage/stored-value";
import { DESIRED_REPLICAS } from "../../kubernetes/controllers/deployment/annotations";
import { GARBAGE_COLLECTOR } from "../../shared/contracts/components";
import { at, textIn } from "../../shared/data/record";
import type { ImageUpdate } from "../narration/caption-messages";
import { isProxy } from "../views/machine-part";
import { makeSentence, type Sentence } from "./sentence";
import { writerOf } from "./writer";

function templateOf({ kind, spec }: Workload): PodTemplateSpec {
  const template = at(spec, kind === "CronJob" ? "jobTemplate.spec.template" : "template");
  // Validation ensures the template's type. A pod is its own template.
  return (template ?? { spec }) as PodTemplateSpec;
}

const imagesOf = (workload: Workload): string =>
  (templateOf(workload).spec?.containers ?? []).map(({ image = "" }) => image).join(", ");

/** The desired number of pods; undefined for kinds that have none. */
function wantOf({ kind, spec }: Workload): number | undefined {
  const want = at(spec, kind === "Job" ? "parallelism" : "replicas");
  return typeof want === "number" ? want : undefined;
}

const isPaused = ({ spec }: Workload): boolean => (at(spec, "paused") ?? at(spec, "suspend")) === true;

/** Undefined if a rolling update begins. */
function updateOf(workload: Workload): ImageUpdate | undefined {
  const { kind, spec } = workload;
  if (kind === "Pod") return "in-place";
  if (!["Deployment", "StatefulSet", "DaemonSet"].includes(kind)) return "new-pods";
  if (isPaused(workload)) return "paused";
  if (wantOf(workload) === 0) return "empty";
  if (at(spec, "updateStrategy.type") === "OnDelete") return "on-delete";
  if (Number(at(spec, "updateStrategy.rollingUpdate.partition")) > 0) return "partition";
  return at(spec, "strategy.type") === "Recreate" ? "recreate" : undefined;
}

const restartTimeOf = (workload: Workload): string =>
  textIn(templateOf(workload).metadata?.annotations, "kubectl.kubernetes.io/restartedAt");

/** Captions a new template, or a pod's new image. */
export function templateChange(prev: Workload, next: Workload): Sentence | undefined {
  const { kind, metadata } = next;
  const images = imagesOf(next);
  const hasNewImages = imagesOf(prev) !== images;
  if (!hasNewImages && (kind === "Pod" || sameTemplate(templateOf(prev), templateOf(next)))) return undefined;
  const update = updateOf(next);
  const values = { kind, name: metadata.name, images, ...(update && { update }) };
  const about = [kind === "Pod" ? metadata.uid : objectIdOf(next)];
  if (hasNewImages)
    return makeSentence(kind === "Deployment" ? "deployment-image" : "workload-updated", values, 2, about);
  const edit = restartTimeOf(prev) === restartTimeOf(next) ? "template" : "restart";
  return makeSentence("workload-updated", { ...values, edit }, 2, about);
}

/** Captions the adoption of an object by a controller, or its release. */
export function ownerChange({ prev, next, ...write }: ObjectFact, name: string): Sentence | undefined {
  const [before, after] = [prev && controllerOf(prev), next && controllerOf(next)];
  const owner = after ?? before;
  if (!prev || !next || !owner || before?.uid === after?.uid) return undefined;
  const values = { kind: next.kind, names: [name], controller: `${owner.kind} ${owner.name}` };
  const writer = writerOf({ prev, next, ...write });
  return makeSentence(after ? "objects-adopted" : "objects-released", { ...values, ...writer }, 1, [
    next.metadata.uid ?? "",
  ]);
}

export function workloadChange(change: ObjectFact): Sentence | undefined {
  // The caller has selected the resource, which determines the type.
  const [prev, next] = [change.prev, change.next] as (Workload | undefined)[];
  const workload = next ?? prev;
  if (!workload || isProxy(workload.metadata.namespace, templateOf(workload).spec)) return undefined;
  if (!next || (prev && !isDeleting(prev) && isDeleting(next))) return deletion(workload, change);
  const sentence = ownerChange(change, next.metadata.name) ?? replicasChange(prev, next, change);
  if (sentence || !prev || isDeleting(next)) return sentence;
  const { kind, metadata } = next;
  if (isPaused(prev) === isPaused(next)) return templateChange(prev, next) ?? ending(prev, next);
  const values = { kind, name: metadata.name, isPaused: isPaused(next), ...writerOf(change) };
  return templateChange(prev, next) ?? makeSentence("workload-paused", values, 2, [objectIdOf(next)]);
}

/**
 * A ReplicaSet is scaled for a rollout if its Deployment's replicas have not changed. If it shrinks to that number, the
 * controller only reverts somebody else's change.
 */
function rolloutOf(prev: Workload | undefined, next: Workload): { readonly rolloutTo: number } | undefined {
  const [before, after] = [prev, next].map((set) => set?.metadata.annotations?.[DESIRED_REPLICAS]);
  const isReverted = wantOf(next) === Number(after) && Number(prev && wantOf(prev)) > Number(after);
  return after !== undefined && before === after && !isReverted ? { rolloutTo: Number(after) } : undefined;
}

/** Captions a creation, or a change of the desired number of pods. */
function replicasChange(
  prev: Workload | undefined,
  next: Workload,
  change: ObjectFact,
): Sentence | undefined {
  const { kind, metadata } = next;
  const [before, want] = [prev && wantOf(prev), wantOf(next)];
  if (prev && before === want) return undefined;
  const writer = writerOf(change);
  const values = { kind, name: metadata.name, ...writer };
  const about = [objectIdOf(next)];
  if (want === undefined || (kind === "Job" && !prev))
    return makeSentence("workload-made", values, controllerOf(next) ? 1 : 2, about);
  const scaled = before === undefined ? undefined : { ...values, want, before };
  if (writer?.by === "deployment-controller")
    return scaled
      ? makeSentence("replicaset-scaled", { ...scaled, ...rolloutOf(prev, next) }, 1, [metadata.uid])
      : makeSentence("replicaset-made", { ...values, want }, 1, [metadata.uid]);
  const prefix = kind === "Deployment" ? "deployment" : "workload";
  return scaled
    ? makeSentence(`${prefix}-scaled`, scaled, 2, about)
    : makeSentence(`${prefix}-made`, { ...values, want }, 2, about);
}

function deletion(workload: Workload, change: ObjectFact): Sentence {
  const { kind, metadata } = workload;
  const writer = writerOf(change);
  const values = { kind, name: metadata.name, ...writer };
  const about = [objectIdOf(workload)];
  // Controllers routinely prune old ReplicaSets and Jobs.
  const weight = writer && writer.by !== GARBAGE_COLLECTOR && kind !== "Deployment" ? 0 : 1;
  if (change.next)
    return makeSentence(
      "workload-deleting",
      { ...values, finalizers: (metadata.finalizers ?? []).join(", ") },
      writer ? weight : 2,
      about,
    );
  // The writer that removes the last finalizer has not requested the deletion.
  const gone = isDeleting(workload) ? { kind, name: metadata.name } : values;
  return makeSentence(kind === "Deployment" ? "deployment-gone" : "workload-gone", gone, weight, about);
}

const isDone = (progress: Progress): boolean =>
  progress.state === "current" || (progress.state === "held" && !progress.isWaiting);

/** The status write that ends a rollout or a Job. Other stories end when their pods run: see `gap/endings.ts`. */
function ending(prev: Workload, next: Workload): Sentence | undefined {
  const { kind, metadata } = next;
  if (kind !== "Deployment" && kind !== "Job") return undefined;
  if (isDone(workloadProgress(prev)) || !isDone(workloadProgress(next))) return undefined;
  const count = (of: Workload, field: string): number => Number(at(of.status, field) ?? 0);
  const about = [objectIdOf(next)];
  if (kind === "Job")
    return makeSentence(
      "job-completed",
      { name: metadata.name, succeeded: count(next, "succeeded") },
      2,
      about,
    );
  const want = wantOf(next) ?? 1;
  // A scale-down ends later, when the deleted pods have stopped.
  return want > 0 && count(next, "updatedReplicas") >= count(prev, "updatedReplicas")
    ? makeSentence("deployments-done", { names: [metadata.name], wants: [want] }, 2, about)
    : undefined;
}
