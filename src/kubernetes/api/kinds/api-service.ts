import { ageColumn, column, nameColumn } from "../columns";
import { lazyRules } from "../lazy-rules";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type { ApiService } from "../types";
import { isPathSegment } from "../validation/names";

function availableCell({ status }: ApiService): string {
  const condition = (status.conditions ?? []).find(({ type }) => type === "Available");
  if (condition === undefined) return "Unknown";
  return condition.status === "True" ? "True" : `${condition.status} (${condition.reason ?? ""})`;
}

export const apiServices = defineResource<ApiService>({
  group: "apiregistration.k8s.io",
  version: "v1",
  kind: "APIService",
  resource: "apiservices",
  categories: ["api-extensions"],
  namespaced: false,
  storagePrefix: "/registry/apiregistration.k8s.io/apiservices",
  nameRule: isPathSegment,
  generation: false,
  emptyStatus: {},
  subresources: { status: STATUS },
  columns: [
    nameColumn(),
    column("Service", ({ spec: { service } }) =>
      service === undefined ? "Local" : `${service.namespace ?? ""}/${service.name ?? ""}`,
    ),
    column("Available", availableCell),
    ageColumn(),
  ],
  defaults: (service) => lazyRules.get().apiService.defaults?.(service) ?? service,
  validate: (service) => lazyRules.get().apiService.validate(service),
});
