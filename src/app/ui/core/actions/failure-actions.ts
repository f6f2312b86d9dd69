/** The items of Cluster → Failures. Each chooses its own target, so none needs a selection. */
import type { HostView, PodView } from "../../../worker/protocol/protocol";
import { menuMessages } from "../../../i18n/menus";
import type { Entity } from "../navigation/entity-mark";
import { select } from "../navigation/navigation";
import { recentre } from "../settings/ui-store";
import { isolateAction, powerAction } from "./host-actions";
import { crashContainerAction, deletePodAction } from "./pod-actions";
import { beginSituation, SITUATION_IDS } from "./situations";
import type { Action, ActionContext } from "./types";

export interface FailureAction extends Action {
  /** The key of its messages. */
  readonly name: "worker" | "leader" | "network" | "pod" | "container" | (typeof SITUATION_IDS)[number];
}

type FindTarget = (context: ActionContext) => Entity | undefined;

/** The ready pods of the user's workloads. */
const readyPods = ({ scene }: ActionContext): readonly PodView[] =>
  Object.values(scene?.workloads ?? {})
    .flatMap(({ system, pods }) => (system ? [] : pods))
    .flatMap((uid) => scene?.pods[uid] ?? [])
    .filter(({ actual, recorded }) => recorded && actual === "ready");

const poweredHosts = ({ scene }: ActionContext): readonly HostView[] =>
  Object.values(scene?.hosts ?? {}).filter(({ powered }) => powered);

const isCutFromApi = ({ scene }: ActionContext, host: string): boolean =>
  Object.values(scene?.links ?? {}).some(
    ({ a, b, cutAB, cutBA }) => (cutAB || cutBA) && [a, b].includes(host) && [a, b].includes("load-balancer"),
  );

const findPod: FindTarget = (context) => {
  const [pod] = readyPods(context);
  return pod && { kind: "pod", id: pod.uid };
};

/** Prefers a worker with pods, so that the failure has a visible effect. */
const findWorker: FindTarget = (context) => {
  const nodes = new Set(readyPods(context).map(({ node }) => node));
  const worker = poweredHosts(context)
    .toSorted((a, b) => Number(nodes.has(b.id)) - Number(nodes.has(a.id)))
    .find(({ id, kind }) => kind === "worker" && !isCutFromApi(context, id));
  return worker && { kind: "host", id: worker.id };
};

const findLeader: FindTarget = (context) => {
  const leader = poweredHosts(context).find(({ etcd }) => etcd?.role === "leader");
  return leader && context.scene?.controlPlane !== "managed" ? { kind: "host", id: leader.id } : undefined;
};

function describe(name: FailureAction["name"]): Omit<FailureAction, "perform"> {
  const { failures } = menuMessages();
  const { label, about } = failures[name];
  // Without the prefix, a search for a symptom such as "unschedulable pods" would cause it.
  return { name, id: `failure-${name}`, group: "cluster", label: () => failures.named(label), note: about };
}

function onTarget(name: FailureAction["name"], action: Action, find: FindTarget): FailureAction {
  const aim = (context: ActionContext): ActionContext => ({ ...context, entity: find(context) ?? null });
  return {
    ...describe(name),
    disabledReason: (context) => (find(context) ? undefined : menuMessages().failures.noTarget),
    harms: (context) => action.harms?.(aim(context)),
    perform: (context) => action.perform(aim(context)),
  };
}

export const currentClusterFailures = (): readonly FailureAction[] => [
  onTarget("worker", powerAction, findWorker),
  onTarget("leader", powerAction, findLeader),
  onTarget("pod", deletePodAction, findPod),
  onTarget("container", crashContainerAction, findPod),
  onTarget("network", isolateAction, findWorker),
];

export const newClusterFailures = (): readonly FailureAction[] =>
  SITUATION_IDS.map((name) => ({
    ...describe(name),
    discards: true,
    perform: () => {
      select(null);
      recentre();
      beginSituation(name);
    },
  }));
