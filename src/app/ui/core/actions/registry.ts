/** The registry of everything a user can do; menus, toolbar, palette, keys and help are made from it. */
import { actionLock } from "../session/action-lock";
import { restriction } from "../session/restriction";
import { currentLists, currentScene } from "../scene/cluster-store";
import type { Entity } from "../navigation/entity-mark";
import { isLayerOpen, useNavigation } from "../navigation/navigation";
import { globalActions, terminalAction } from "./global-actions";
import { addWorkerAction, hostActions } from "./host-actions";
import { lookInsidePartsAction } from "./inside-actions";
import { installIngressAction } from "./installing";
import { addMasterAction, masterActions } from "./master-actions";
import { nameOf } from "./names";
import { addAction, deleteAction, objectActions } from "./object-actions";
import { openInFilesAction } from "./open-in-files";
import { podActions } from "./pod-actions";
import { sendRequestAction } from "./request-actions";
import { setImageAction } from "./rollout-actions";
import { sendUsersAction } from "./send-users";
import { restartProxyAction, startAction, stopAction } from "./start-stop";
import type { Action, ActionContext } from "./types";
import { whatIfOfAction, whatIfRestartAction } from "./what-if";

const entityActions: readonly Action[] = [
  ...podActions,
  setImageAction,
  sendRequestAction,
  sendUsersAction,
  startAction,
  restartProxyAction,
  stopAction,
  ...hostActions,
  ...masterActions,
  lookInsidePartsAction,
  ...objectActions,
  openInFilesAction,
  whatIfOfAction,
  whatIfRestartAction,
  installIngressAction,
  deleteAction,
];
/** Actions that the palette offers regardless of the selection. */
const alwaysOffered: readonly Action[] = [
  addAction,
  addWorkerAction,
  addMasterAction,
  sendRequestAction,
  installIngressAction,
  whatIfRestartAction,
];

export const allActions = (): readonly Action[] => [...globalActions(), ...entityActions];

/** The current action context. `entity` defaults to the selection. */
export const contextOf = (entity: Entity | null = useNavigation.getState().selected): ActionContext => ({
  scene: currentScene(),
  entity,
});

/** Actions registered by the open view. */
export const lazyActions = new Set<Action>();

const isAllowed = (action: Action): boolean => restriction()?.allowsAction(action) ?? true;

/** The items of an entity's context menu. */
export const actionsFor = (context: ActionContext): readonly Action[] =>
  [terminalAction, ...entityActions, ...lazyActions].filter(
    (action) => isAllowed(action) && (action.shown?.(context) ?? false),
  );

/** An action bound to its target. */
export interface PaletteEntry {
  readonly id: string;
  readonly label: string;
  readonly action: Action;
  readonly context: ActionContext;
}

/** Maximum number of machines whose actions the palette lists. Other machines must be selected first. */
const MAX_MACHINES = 100;

function namedEntities(): readonly Entity[] {
  const { masters, workers, workloads } = currentLists();
  const machines = [...masters, ...workers].slice(0, MAX_MACHINES);
  return [
    ...machines.map((id) => ({ kind: "host", id }) as const),
    ...workloads.map((id) => ({ kind: "workload", id }) as const),
  ];
}

const offer = (action: Action, context: ActionContext, label = action.label(context)): PaletteEntry => ({
  id: `${action.id} ${context.entity?.id ?? ""}`,
  label,
  action,
  context,
});

/** The actions of all machines and workloads, labelled with the target's name. */
const byName = (): readonly PaletteEntry[] =>
  namedEntities().flatMap((entity) => {
    const context = contextOf(entity);
    return actionsFor(context).flatMap((action) =>
      action.of ? [offer(action, context, action.of(action.label(context), nameOf(entity)))] : [],
    );
  });

/** Maximum number of machines whose components the palette lists. Other components must be selected first. */
const MAX_MACHINES_WITH_COMPONENTS = 12;

function startStopEntries(selected: ActionContext): readonly PaletteEntry[] {
  // These entries would reveal which component an incident has stopped.
  if (isLayerOpen("terminal")) return [];
  const { masters, workers } = currentLists();
  const contexts = [...masters, ...workers]
    .slice(0, MAX_MACHINES_WITH_COMPONENTS)
    .flatMap((host) => selected.scene?.hosts[host]?.processes ?? [])
    .map(({ id }) => contextOf({ kind: "process", id }));
  const entries = [selected, ...contexts].flatMap((context) =>
    [startAction, stopAction]
      .filter((action) => action.shown?.(context))
      .map((action) => offer(action, context)),
  );
  // kube-proxy has one entry for all nodes.
  return [...new Map(entries.map((entry) => [entry.label, entry])).values()];
}

/** All entries that the palette currently offers. */
export function paletteEntries(context: ActionContext): readonly PaletteEntry[] {
  const own = actionsFor(context).filter(
    (action) => ![...alwaysOffered, terminalAction].includes(action) && !action.children && !action.of,
  );
  return [
    ...globalActions()
      .filter(({ id }) => id !== "palette")
      .map((action) => offer(action, context)),
    ...alwaysOffered.map((action) => offer(action, context)),
    ...own.map((action) => offer(action, context)),
    ...byName(),
    ...startStopEntries(context),
  ].filter(({ action }) => isAllowed(action));
}

/** An entity without main actions shows this many of its menu items instead. */
const FALLBACK_ACTION_COUNT = 2;

/** The actions shown in the selection's card. */
export function mainActions(context: ActionContext): readonly Action[] {
  const all = actionsFor(context).filter((action) => action !== openInFilesAction);
  const main = all.filter((action) => action.main && (action.isMain?.(context) ?? true));
  return main.length > 0 ? main : all.slice(0, FALLBACK_ACTION_COUNT);
}

export const isEnabled = (action: Action, context: ActionContext): boolean =>
  isAllowed(action) && !action.disabledReason?.(context) && (action.enabled?.(context) ?? true);

/** Performs the action if it is enabled. During a lesson's setup, only the view can change. */
export function perform(action: Action, context: ActionContext = contextOf()): void {
  const lock = actionLock();
  if (lock && action.group !== "view") lock.onRefused();
  else if (!isAllowed(action)) restriction()?.onRefused();
  else if (isEnabled(action, context)) action.perform(context);
}
