/**
 * PriorityLevelConfigurations: the concurrency share of a class of requests, and the handling of excess requests
 * (`pkg/apis/flowcontrol/v1/defaults.go`).
 */
import { ageColumn, column, nameColumn } from "../columns";
import type { Cell } from "../columns";
import { lazyRules } from "../lazy-rules";
import { NONE } from "../printing/cells";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type { PriorityLevelConfiguration } from "../types";

type Spec = PriorityLevelConfiguration["spec"];
type Limited = NonNullable<Spec["limited"]>;

const DEFAULT_SHARES = 30;
const DEFAULT_QUEUING = { handSize: 8, queueLengthLimit: 50, queues: 64 };

function defaultLimited(limited: Limited): Limited {
  const made: Limited = { lendablePercent: 0, nominalConcurrencyShares: DEFAULT_SHARES, ...limited };
  const { limitResponse } = limited;
  if (limitResponse?.queuing === undefined) return made;
  const queuing = { ...limitResponse.queuing };
  // Zero means unset.
  for (const key of ["handSize", "queueLengthLimit", "queues"] as const)
    queuing[key] ||= DEFAULT_QUEUING[key];
  return { ...made, limitResponse: { ...limitResponse, queuing } };
}

function queuingCell(key: "queues" | "handSize" | "queueLengthLimit") {
  return ({ spec }: PriorityLevelConfiguration): Cell => spec.limited?.limitResponse?.queuing?.[key] ?? NONE;
}

export const priorityLevelConfigurations = defineResource<PriorityLevelConfiguration>({
  group: "flowcontrol.apiserver.k8s.io",
  version: "v1",
  kind: "PriorityLevelConfiguration",
  resource: "prioritylevelconfigurations",
  namespaced: false,
  emptyStatus: {},
  subresources: { status: STATUS },
  columns: [
    nameColumn(),
    column("Type", ({ spec }) => spec.type, { description: "Exempt, or Limited." }),
    column("NominalConcurrencyShares", ({ spec }) => spec.limited?.nominalConcurrencyShares ?? NONE, {
      description: "Its part of the requests that the server works on at once.",
    }),
    column("Queues", queuingCell("queues"), { description: "How many queues it has." }),
    column("HandSize", queuingCell("handSize"), { description: "Of how many queues a flow has the choice." }),
    column("QueueLengthLimit", queuingCell("queueLengthLimit"), {
      description: "How many requests may wait in a queue.",
    }),
    ageColumn(),
  ],
  defaults(level) {
    const { spec } = level;
    const { exempt, limited } = spec;
    if (exempt === undefined && limited === undefined) return level;
    const made: Spec = { ...spec };
    if (exempt !== undefined) made.exempt = { lendablePercent: 0, nominalConcurrencyShares: 0, ...exempt };
    if (limited !== undefined) made.limited = defaultLimited(limited);
    return { ...level, spec: made };
  },
  validate: (object) => lazyRules.ifLoaded?.priorityLevel.validate(object) ?? [],
  validateStatusUpdate: (next) => lazyRules.ifLoaded?.priorityLevel.validateStatusUpdate(next) ?? [],
});
