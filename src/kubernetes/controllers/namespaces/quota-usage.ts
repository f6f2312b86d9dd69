import { addAmounts, pickAmounts, ZERO, type Amounts } from "../../api/quota/amounts";
import { countName, isInScope, usageOf } from "../../api/quota/usage";
import type { ResourceDefinition } from "../../api/resource";
import type { ApiObject, ResourceQuota } from "../../api/types";
import type { Informer } from "../../client/informer";
import type { Micros } from "../../../machine/kernel/time";

/** Computes the namespace's usage of the quota's resources. */
export function usedOf(
  quota: ResourceQuota,
  counted: ReadonlyMap<ResourceDefinition, Informer<ApiObject>>,
  now: Micros,
): Amounts {
  const names = Object.keys(quota.spec.hard ?? {});
  let used: Amounts = Object.fromEntries(names.map((name) => [name, ZERO]));
  for (const [def, informer] of counted) {
    if (!concerns(def, names)) continue;
    for (const obj of informer.values()) {
      if (obj.metadata.namespace !== quota.metadata.namespace || !isInScope(quota, def, obj)) continue;
      used = addAmounts(used, pickAmounts(usageOf(def, obj, now), names));
    }
  }
  return used;
}

/** Whether a kind can consume any of these resources. Non-core kinds only have object counts. */
function concerns(def: ResourceDefinition, names: readonly string[]): boolean {
  return def.group === "" || names.includes(countName(def));
}
