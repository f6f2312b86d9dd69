/** FlowSchemas classify API requests into flows and priority levels (`pkg/apis/flowcontrol/v1/defaults.go`). */
import { compareText } from "../../../shared/text/compare";
import { ageColumn, column, nameColumn } from "../columns";
import { lazyRules } from "../lazy-rules";
import { NONE } from "../printing/cells";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type { FlowSchema } from "../types";

const DEFAULT_PRECEDENCE = 1000;

/** Sorts FlowSchemas in matching order. */
export function compareFlowSchemas(a: FlowSchema, b: FlowSchema): number {
  const order = (a.spec.matchingPrecedence ?? 0) - (b.spec.matchingPrecedence ?? 0);
  return order !== 0 ? order : compareText(a.metadata.name, b.metadata.name);
}

export const flowSchemas = defineResource<FlowSchema>({
  group: "flowcontrol.apiserver.k8s.io",
  version: "v1",
  kind: "FlowSchema",
  resource: "flowschemas",
  namespaced: false,
  emptyStatus: {},
  subresources: { status: STATUS },
  columns: [
    nameColumn(),
    column("PriorityLevel", ({ spec }) => spec.priorityLevelConfiguration.name, {
      description: "Name of the priority level of its requests.",
    }),
    column("MatchingPrecedence", ({ spec }) => spec.matchingPrecedence ?? 0, {
      description: "Of the schemas that match a request, the one with the lowest number counts.",
    }),
    column("DistinguisherMethod", ({ spec }) => spec.distinguisherMethod?.type ?? NONE, {
      description: "What tells one flow of the schema from another.",
    }),
    ageColumn(),
    column(
      "MissingPL",
      ({ status }) => status.conditions?.find(({ type }) => type === "Dangling")?.status ?? "?",
      {
        description: "Whether the priority level is missing or broken.",
      },
    ),
  ],
  rowOrder: compareFlowSchemas,
  defaults(schema) {
    if (schema.spec.matchingPrecedence) return schema;
    return { ...schema, spec: { ...schema.spec, matchingPrecedence: DEFAULT_PRECEDENCE } };
  },
  validate: (object) => lazyRules.ifLoaded?.flowSchema.validate(object) ?? [],
  validateStatusUpdate: (next) => lazyRules.ifLoaded?.flowSchema.validateStatusUpdate(next) ?? [],
});
