import { compareText } from "../../../shared/text/compare";
import { ageColumn, column, nameColumn } from "../columns";
import { lazyRules } from "../lazy-rules";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type { ResourceQuota } from "../types";

/** Formats the REQUEST or LIMIT column, e.g. `pods: 2/10, requests.cpu: 100m/1`. */
function usedCell(quota: ResourceQuota, limits: boolean): string {
  const { hard = {}, used = {} } = quota.status;
  const names = Object.keys(hard).filter((name) => name.startsWith("limits.") === limits);
  names.sort(compareText);
  return names.map((name) => `${name}: ${used[name] ?? "0"}/${hard[name] ?? "0"}`).join(", ");
}

export const resourceQuotas = defineResource<ResourceQuota>({
  group: "",
  version: "v1",
  kind: "ResourceQuota",
  resource: "resourcequotas",
  shortNames: ["quota"],
  namespaced: true,
  generation: false,
  emptyStatus: {},
  subresources: { status: STATUS },
  columns: [
    nameColumn(),
    column("Request", (quota) => usedCell(quota, false)),
    column("Limit", (quota) => usedCell(quota, true)),
    ageColumn(),
  ],
  validate: (quota) => lazyRules.get().resourceQuota.validate(quota),
  validateUpdate: (next, prev) => lazyRules.get().resourceQuota.validateUpdate(next, prev),
  validateStatusUpdate: (next) => lazyRules.get().resourceQuota.validateStatusUpdate(next),
});
