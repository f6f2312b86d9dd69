/** Adds to the caption of a new pod template whether it is a rollback, and whether it changes a preStop hook. */
import { isRollingOut } from "../../cluster/diagnosis/progress";
import type { Recorded } from "../../cluster/recorded";
import { controllerOf } from "../../kubernetes/api/objects/meta";
import { sameTemplate } from "../../kubernetes/api/objects/pod-template";
import { templateOf } from "../../kubernetes/api/objects/revision-data";
import type {
  ApiObject,
  ControllerRevision,
  DaemonSet,
  Deployment,
  PodTemplateSpec,
  StatefulSet,
} from "../../kubernetes/api/types";
import { REVISION } from "../../kubernetes/controllers/deployment/annotations";
import { SECOND, type Micros } from "../../machine/kernel/time";
import type { Fact } from "../../machine/kernel/trace";
import { parseTime } from "../../shared/time/time";
import type { CaptionView } from "../model/captions";
import type { HookChange } from "./messages";

export type Revised = Deployment | StatefulSet | DaemonSet;

interface Revision {
  readonly uid: string;
  readonly createdAt: Micros;
  readonly number: number;
  readonly template: PodTemplateSpec | undefined;
}

const isRevision = (object: ApiObject | undefined): object is ControllerRevision =>
  object?.kind === "ControllerRevision";
const isRevised = (object: ApiObject | undefined): object is Revised =>
  ["Deployment", "StatefulSet", "DaemonSet"].includes(object?.kind ?? "");

const hasHook = ({ spec }: Revised): boolean =>
  spec.template.spec?.containers.some(({ lifecycle }) => lifecycle?.preStop) === true;

function hookChange(prev: Revised, next: Revised): HookChange | undefined {
  if (hasHook(prev) === hasHook(next)) return undefined;
  return hasHook(next) ? "added" : "removed";
}

/** The API server cannot tell these commands from any other write of a template. */
const ROLLBACK_COMMAND = /\brollout\s+undo\b|\bhelm\s+rollback\b/;

export class Openings {
  readonly #recorded: Recorded;
  /** The revisions of StatefulSets and DaemonSets as of the fact being captioned, by UID. */
  readonly #controllerRevisions = new Map<string, ControllerRevision>();
  /** The revision of each ReplicaSet as of that fact. A rollback renumbers it. */
  readonly #numbers = new Map<string | undefined, string | undefined>();
  /** The UIDs of the revisions that were replaced before their rollout had finished. */
  readonly #abandoned = new Set<string>();
  #isRollbackRequested = false;

  constructor(recorded: Recorded) {
    this.#recorded = recorded;
  }

  /** Call for every fact, in order. */
  revise(fact: Fact, caption: CaptionView | undefined): CaptionView | undefined {
    if (fact.kind === "command" && (fact.data.type === "shell" || fact.data.type === "http"))
      this.#isRollbackRequested = fact.data.type === "shell" && ROLLBACK_COMMAND.test(fact.data.line);
    if (fact.kind !== "object") return caption;
    const { prev, next } = fact.data;
    if (isRevision(next)) this.#controllerRevisions.set(next.metadata.uid, next);
    else if (isRevision(prev)) this.#controllerRevisions.delete(prev.metadata.uid);
    if (next?.kind === "ReplicaSet")
      this.#numbers.set(next.metadata.uid, next.metadata.annotations?.[REVISION]);
    else if (prev?.kind === "ReplicaSet") this.#numbers.delete(prev.metadata.uid);
    if (caption?.key !== "deployment-image" && caption?.key !== "workload-updated") return caption;
    if (!isRevised(prev) || !isRevised(next)) return caption;
    const revisions = this.#revisionsOf(next, fact.at);
    const [left, target] = [prev, next].map(({ spec }) =>
      revisions.find(({ template }) => sameTemplate(template, spec.template)),
    );
    if (left && isRollingOut(prev, {})) this.#abandoned.add(left.uid);
    const hook = "edit" in caption.values ? hookChange(prev, next) : undefined;
    // Releasing a version for the second time also restores a stored template.
    const isRollback =
      target &&
      (this.#isRollbackRequested ||
        (!hook && !this.#abandoned.has(target.uid) && target.createdAt <= (left?.createdAt ?? Infinity)));
    const values = {
      ...(target && next.kind === "Deployment" && { update: "rollback" as const }),
      ...caption.values,
      ...(hook && { hook }),
      ...(isRollback && { isRollback, revision: target.number }),
    };
    return { ...caption, values };
  }

  /** The revisions that existed before. Timestamps are rounded down to seconds. */
  #revisionsOf({ kind, metadata: { uid: owner } }: Revised, at: Micros): Revision[] {
    const isOwn = (object: ApiObject): boolean => controllerOf(object)?.uid === owner;
    const identity = ({ metadata }: ApiObject): Pick<Revision, "uid" | "createdAt"> => ({
      uid: metadata.uid ?? "",
      createdAt: parseTime(metadata.creationTimestamp ?? ""),
    });
    if (kind !== "Deployment")
      return [...this.#controllerRevisions.values()]
        .filter(isOwn)
        .map((one) => ({ ...identity(one), number: one.revision, template: templateOf(one) }));
    return [...this.#recorded.replicaSets.values()]
      .filter(isOwn)
      .map((set) => ({
        ...identity(set),
        number: Number(this.#numbers.get(set.metadata.uid) ?? set.metadata.annotations?.[REVISION]),
        template: set.spec.template,
      }))
      .filter(({ createdAt }) => createdAt + SECOND <= at);
  }
}
