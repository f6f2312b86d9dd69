/** Actions that create, edit, roll back and delete API objects. */
import { text } from "../../../i18n/text";
import { ROLLOUT_KINDS } from "../../../../shared/kubernetes/kubectl-rollout";
import { openLayer, useNavigation } from "../navigation/navigation";
import { viewOf, type CreatableKind } from "../navigation/layers";
import { toast } from "../settings/ui-store";
import { runLine } from "../session/run-line";
import { editEntity } from "./file-editors";
import { namespaceFlag } from "./kubectl-args";
import { nameOf } from "./names";
import { workloadOf } from "./pod-actions";
import { attempt } from "./requests";
import type { Action, ActionContext } from "./types";

interface Target {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** The API object behind an entity of the Machines view, except for a pod, which has its own actions. */
function targetOf({ scene, entity }: ActionContext): Target | undefined {
  if (!scene || !entity) return undefined;
  const withKind = (kind: string, view?: Omit<Target, "kind">): Target | undefined =>
    view && { ...view, kind };
  const service = entity.kind === "service" ? scene.services[entity.id] : undefined;
  if (service) return withKind(service.backends ? service.type : "Service", service);
  if (entity.kind === "policy") return withKind("NetworkPolicy", scene.policies[entity.id]);
  if (entity.kind === "volume") return withKind("PersistentVolumeClaim", scene.volumes[entity.id]);
  if (entity.kind === "host" && scene.hosts[entity.id]?.node)
    return { kind: "Node", namespace: "default", name: entity.id };
  return workloadOf({ scene, entity });
}

const kindOf = (context: ActionContext): string => targetOf(context)?.kind ?? "";

/** An action that runs `kubectl VERB TYPE/NAME` on its target, and reports a failure. */
function kubectlAction(verb: string, action: Pick<Action, "id" | "label" | "shown">): Action {
  const kubectl = (context: ActionContext): string => {
    const target = targetOf(context);
    return target
      ? `kubectl ${verb} ${target.kind.toLowerCase()}/${target.name}${namespaceFlag(target.namespace)}`
      : "";
  };
  return {
    ...action,
    group: "selected",
    kubectl,
    harms: ({ entity }) => (entity ? nameOf(entity) : undefined),
    perform(context) {
      const label = action.label(context);
      const done = runLine("menu", kubectl(context));
      attempt(
        label,
        done.then(({ code, output }) => code === 0 || toast("bad", text.toast.failed(label), output.trim())),
      );
    },
  };
}

const createFor = (
  id: string,
  kind: CreatableKind,
  label: () => string,
  workloadKinds: ReadonlySet<string>,
): Action => ({
  id,
  group: "selected",
  label,
  of: (title, name) => text.menu.of(title, name),
  shown: (context) => workloadKinds.has(kindOf(context)),
  perform: ({ entity }) => openLayer({ name: "create", kind, workload: entity?.id }),
});

const SCALABLE_KINDS: ReadonlySet<string> = new Set(["Deployment", "StatefulSet"]);
const hasRollouts = (context: ActionContext): boolean => ROLLOUT_KINDS.has(kindOf(context));

export const addAction: Action = {
  id: "add",
  group: "cluster",
  label: () => text.menu.addObject,
  perform: () => openLayer({ name: "create", opener: document.activeElement }),
};

const editAction: Action = {
  id: "edit",
  group: "selected",
  label: () => text.menu.edit,
  main: () => text.menu.edit,
  isMain: (context) => hasRollouts(context) || context.entity?.kind === "service",
  shown: (context) =>
    context.entity?.kind === "object" || context.entity?.kind === "pod" || targetOf(context) !== undefined,
  perform: ({ entity }) => editEntity(entity),
};

const undoAction = kubectlAction("rollout undo", {
  id: "rollout-undo",
  label: () => text.menu.rolloutUndo,
  shown: hasRollouts,
});

/** During a Deployment's rollout, **Roll back** is one of its main actions. */
function isRolling(context: ActionContext): boolean {
  const workload = workloadOf(context);
  return workload !== undefined && workload.rolling && workload.replicaSets.length > 1;
}

export const objectActions: readonly Action[] = [
  editAction,
  createFor("expose", "Service", () => text.menu.expose, ROLLOUT_KINDS),
  { ...undoAction, main: undoAction.label, isMain: isRolling },
  kubectlAction("rollout restart", {
    id: "rollout-restart",
    label: () => text.menu.rolloutRestart,
    shown: hasRollouts,
  }),
  createFor("autoscale", "HorizontalPodAutoscaler", () => text.menu.autoscale, SCALABLE_KINDS),
  createFor("add-budget", "PodDisruptionBudget", () => text.menu.addBudget, SCALABLE_KINDS),
];

/** `--wait=false`, since a finalizer can hold the object for as long as a pod uses it. */
export const deleteAction = kubectlAction("delete --wait=false", {
  id: "delete",
  label: (context) => text.menu.delete(kindOf(context)),
  // The Objects view adds its own action, which also covers the kinds that the map does not draw.
  shown: (context) =>
    targetOf(context) !== undefined &&
    (context.entity?.kind === "host" || viewOf(useNavigation.getState()).name !== "objects"),
});
