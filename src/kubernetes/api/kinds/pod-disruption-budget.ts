import { ageColumn, column, nameColumn } from "../columns";
import { lazyRules } from "../lazy-rules";
import { integerColumn } from "../printing/cells";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type { PodDisruptionBudget } from "../types";
import { isPathSegment } from "../validation/names";

const NOT_SET = "N/A";
export const podDisruptionBudgets = defineResource<PodDisruptionBudget>({
  group: "policy",
  version: "v1",
  kind: "PodDisruptionBudget",
  resource: "poddisruptionbudgets",
  shortNames: ["pdb"],
  namespaced: true,
  nameRule: isPathSegment,
  emptyStatus: { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 },
  subresources: { status: STATUS },
  columns: [
    nameColumn(),
    column("Min Available", (budget) => String(budget.spec.minAvailable ?? NOT_SET), {
      description: "How many pods must stay available.",
    }),
    column("Max Unavailable", (budget) => String(budget.spec.maxUnavailable ?? NOT_SET), {
      description: "How many pods may be unavailable.",
    }),
    integerColumn(
      "Allowed Disruptions",
      (b) => b.status.disruptionsAllowed,
      "How many pods may be evicted now.",
    ),
    ageColumn(),
  ],
  validate: (budget) => lazyRules.get().disruptionBudget.validate(budget),
  validateUpdate: (next, prev) =>
    next.spec === prev.spec ? [] : lazyRules.get().disruptionBudget.validate(next),
  validateStatusUpdate: (next) => lazyRules.ifLoaded?.disruptionBudget.validateStatusUpdate(next) ?? [],
});
