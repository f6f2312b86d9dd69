/** Which activity has the stage, and which ones wait below it, as a pure reducer. */
import type { Layer, LayerName, LayerOf } from "../navigation/layers";
import { ACTIVITY_RULES, OWN, type Activity, type ActivityKind } from "./activities";

export interface Suspended<Cluster> {
  readonly activity: Activity;
  readonly cluster: Cluster;
  /** The layers that open again with it. */
  readonly hidden: readonly Layer[];
  /** Only a detour returns to it. */
  readonly isUntouched?: boolean;
}

export interface Stage<Cluster> {
  readonly active: Activity;
  /** Bottom first: the user's own cluster, a base, then detours. With `active`, each kind occurs at most once. */
  readonly suspended: readonly Suspended<Cluster>[];
}

export type StageEvent<Cluster> =
  /** Without `previous`, the active activity's cluster is discarded. */
  | {
      readonly type: "entered";
      readonly activity: Activity;
      readonly previous?: Suspended<Cluster> | undefined;
    }
  | { readonly type: "left"; readonly kind: ActivityKind };

export const hasActivity = ({ active, suspended }: Stage<unknown>, kind: ActivityKind): boolean =>
  active.kind === kind || suspended.some(({ activity }) => activity.kind === kind);

export const findHiddenLayer = <Name extends LayerName>(
  { suspended }: Stage<unknown>,
  name: Name | undefined,
): LayerOf<Name> | undefined =>
  suspended.flatMap(({ hidden }) => hidden).find((layer): layer is LayerOf<Name> => layer.name === name);

/** True if there is a way back to the active activity after entering one of this kind. */
export function suspendsActive({ active }: Stage<unknown>, kind: ActivityKind): boolean {
  const { role } = ACTIVITY_RULES[kind];
  return role === "detour" ? active.kind !== kind : role === "base" && active.kind === "own";
}

/** A layer that a detour has hidden was not closed by the user, so its activity stays. */
const canLeave = (stage: Stage<unknown>, kind: ActivityKind): boolean =>
  kind !== "own" && hasActivity(stage, kind) && !findHiddenLayer(stage, ACTIVITY_RULES[kind].layer);

/** The cluster that leaving an activity brings back; undefined if the displayed one stays. */
export function returnTarget<C>(stage: Stage<C>, kind: ActivityKind): Suspended<C> | undefined {
  if (!canLeave(stage, kind)) return undefined;
  if (ACTIVITY_RULES[kind].role === "detour")
    return stage.active.kind === kind ? stage.suspended.at(-1) : undefined;
  // Without a cluster of their own, users keep the base's.
  const [bottom] = stage.suspended;
  return bottom && { ...bottom, activity: OWN, hidden: [] };
}

/** Removes a detour. The activity below it takes over its hidden layers. */
function withoutDetour<C>(stack: readonly Suspended<C>[], kind: ActivityKind): readonly Suspended<C>[] {
  return stack.flatMap((entry, index) => {
    if (entry.activity.kind === kind) return [];
    const above = stack[index + 1];
    const hidden = [...entry.hidden, ...(above?.activity.kind === kind ? above.hidden : [])];
    return { ...entry, hidden: hidden.filter(({ name }) => name !== ACTIVITY_RULES[kind].layer) };
  });
}

function below<C>(kind: ActivityKind, stack: readonly Suspended<C>[]): readonly Suspended<C>[] {
  switch (ACTIVITY_RULES[kind].role) {
    case "own":
      return [];
    case "base":
      return stack.flatMap((entry) =>
        entry.activity.kind === "own" && !entry.isUntouched ? { ...entry, hidden: [] } : [],
      );
    case "detour":
      return withoutDetour(stack, kind);
  }
}

export function reduceStage<C>(stage: Stage<C>, event: StageEvent<C>): Stage<C> {
  const { active, suspended } = stage;
  if (event.type === "entered") {
    const { activity, previous } = event;
    return { active: activity, suspended: below(activity.kind, suspended.concat(previous ?? [])) };
  }
  if (!canLeave(stage, event.kind)) return stage;
  if (ACTIVITY_RULES[event.kind].role === "base") return { active: OWN, suspended: [] };
  const target = returnTarget(stage, event.kind);
  return target
    ? { active: target.activity, suspended: suspended.slice(0, -1) }
    : { active, suspended: withoutDetour(suspended, event.kind) };
}
