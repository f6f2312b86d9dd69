/**
 * Fills in the rules of aggregated ClusterRoles
 * (`pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go`).
 */
import { compareText } from "../../../shared/text/compare";
import { deepEqual } from "../../../shared/data/deep-equal";
import { clusterRoles } from "../../api/kinds/cluster-role";
import { compileLabelSelector } from "../../api/requests/selector";
import type { ClusterRole, PolicyRule } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const NAME = "clusterrole-aggregation-controller";
const WORKERS = 5;

/** Returns the deduplicated rules of all selected roles. */
export function aggregatedRules(role: ClusterRole, all: readonly ClusterRole[]): PolicyRule[] {
  const rules: PolicyRule[] = [];
  const others = all
    .filter(({ metadata }) => metadata.name !== role.metadata.name)
    .toSorted((a, b) => compareText(a.metadata.name, b.metadata.name));
  for (const selector of role.aggregationRule?.clusterRoleSelectors ?? []) {
    const selects = compileLabelSelector(selector);
    for (const other of others) {
      if (!selects.matches(other.metadata.labels ?? {})) continue;
      for (const rule of other.rules ?? []) {
        if (!rules.some((known) => deepEqual(known, rule))) rules.push(rule);
      }
    }
  }
  return rules;
}

/** Maintains aggregated roles such as `admin`, `edit` and `view`. */
export function clusterRoleAggregation(context: ControllerContext): Controller {
  const client = context.client(NAME);
  const roles = context.informers.informer(clusterRoles);
  const engine = new Engine(context.process, { name: NAME, workers: WORKERS, sync });
  // Any role change can affect any aggregated role, so enqueue them all.
  const wake = (): void => {
    for (const role of roles.list()) if (role.aggregationRule !== undefined) engine.enqueue(role);
  };
  roles.addHandler({ onAdd: wake, onUpdate: wake, onDelete: wake });

  function* sync(name: string): Task<SyncError> {
    const role = roles.get(name);
    if (role?.aggregationRule === undefined) return undefined;
    const rules = aggregatedRules(role, roles.list());
    if (deepEqual(rules, role.rules ?? [])) return undefined;
    engine.decide(
      name,
      ["have", rules.length, "rule"],
      ["have", role.rules?.length ?? 0, "rule"],
      "write them",
    );
    const { apiVersion, kind } = clusterRoles;
    const body = { apiVersion, kind, metadata: { name }, rules };
    const written = yield* client.patch(clusterRoles, undefined, name, {
      type: "apply",
      manager: NAME,
      body,
    });
    return written.ok ? undefined : written.error;
  }

  return { engine, start: () => engine.start([roles.synced]) };
}
