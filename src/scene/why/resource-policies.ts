/** Names the LimitRange or ResourceQuota behind a pod's resources, or behind its rejection. */
import { exceededQuota, LIMIT_RULES, limitRule, unspecifiedForQuota } from "../../shared/kubernetes/messages";
import type {
  ApiObject,
  Container,
  LimitRange,
  Pod,
  PodSpec,
  ResourceQuota,
} from "../../kubernetes/api/types";
import { ownContainers } from "../../kubernetes/api/objects/restarts";
import { compareText } from "../../shared/text/compare";
import { builtInKind, storedAt } from "../objects/stored";
import type { Source } from "../source";
import { because, type Reason, type Reasons } from "./reasons";

type Default = Reasons["limit-range-default"];

interface ResourcePolicies {
  readonly ranges: readonly LimitRange[];
  readonly quotas: readonly ResourceQuota[];
}

const isLimitRange = (object: ApiObject): object is LimitRange => builtInKind(object) === "LimitRange";
const isResourceQuota = (object: ApiObject): object is ResourceQuota =>
  builtInKind(object) === "ResourceQuota";

function resourcePoliciesIn({ cluster, time }: Source, namespace: string): ResourcePolicies {
  const stored = [...(storedAt(cluster, time) ?? [])].toSorted(([a], [b]) => compareText(a, b));
  const own = stored.flatMap(([, object]) => (object.metadata.namespace === namespace ? object : []));
  return { ranges: own.filter(isLimitRange), quotas: own.filter(isResourceQuota) };
}

/** The defaults that admission applies. Of several for one value, the last LimitRange wins. */
function defaultsOf(ranges: readonly LimitRange[]): Default[] {
  const defaults = new Map<string, Default>();
  for (const { metadata, spec } of ranges)
    for (const item of (spec.limits ?? []).filter(({ type }) => type === "Container"))
      for (const field of ["limit", "request"] as const)
        for (const [resource, value] of Object.entries(
          (field === "limit" ? item.default : item.defaultRequest) ?? {},
        ))
          defaults.set(`${resource} ${field}`, {
            name: metadata.name,
            field,
            resource,
            value,
          });
  return [...defaults.values()];
}

/** A container's own limit is also its default request. */
const omits = ({ resources }: Container, { field, resource }: Default): boolean =>
  resources?.limits?.[resource] === undefined &&
  (field === "limit" || resources?.requests?.[resource] === undefined);

/** True if the API server's message is about this value: as a bound, an invalid limit, a ratio or a quota's usage. */
const concerns = (message: string, { field, resource, value }: Default): boolean =>
  [
    `${resource} ${field} of ${value}`,
    LIMIT_RULES.maxLimitRequestRatio(resource),
    `${field}s.${resource}=`,
  ].some((part) => message.includes(part)) ||
  (field === "request" && [` ${resource}=`, `,${resource}=`].some((part) => message.includes(part))) ||
  message
    .split(/m(?:in|ax)imum /)
    .some((part) => part.startsWith(`${resource} usage`) && part.includes(`${field} is ${value}`));

const BOUNDS = ["min", "max", "maxLimitRequestRatio"] as const;

function violatedBounds({ metadata: { name }, spec }: LimitRange, message: string): Reason[] {
  return (spec.limits ?? []).flatMap((item) =>
    BOUNDS.flatMap((bound) =>
      Object.entries(item[bound] ?? {})
        .map(([resource, value]) => ({ name, bound, resource, value, type: item.type }))
        .filter(({ resource, value, type }) =>
          [",", ". "].some((end) => message.includes(limitRule(bound, resource, type, value) + end)),
        )
        .map((values) => because("limit-range-bound", values)),
    ),
  );
}

function violatedQuota({ metadata: { name }, status }: ResourceQuota, message: string): Reason[] {
  const { hard = {}, used = {} } = { ...status };
  const [, exceeded] = message.split(exceededQuota(name));
  const [, unspecified] = message.split(unspecifiedForQuota(name));
  const words = new Set((exceeded ?? unspecified ?? "").split(/[ ,=]/));
  const resources = Object.keys(hard).filter((resource) => words.has(resource));
  if (exceeded === undefined)
    return resources.length > 0 ? [because("quota-requires", { name, resources })] : [];
  return resources.map((resource) =>
    because("quota-exceeded", {
      name,
      resource,
      hard: String(hard[resource]),
      used: String(used[resource] ?? 0),
    }),
  );
}

/** @param message the API server's rejection, which the controller has recorded. It names no LimitRange. */
export function rejectionReasons(
  source: Source,
  namespace: string,
  spec: PodSpec | undefined,
  message: string,
): Reason[] {
  const { ranges, quotas } = resourcePoliciesIn(source, namespace);
  const containers = spec ? ownContainers(spec) : [];
  return [
    ...ranges.flatMap((range) => violatedBounds(range, message)),
    ...quotas.flatMap((quota) => violatedQuota(quota, message)),
    ...defaultsOf(ranges)
      .filter((one) => containers.some((container) => omits(container, one)) && concerns(message, one))
      .map((one) => because("limit-range-default", one)),
  ];
}

/**
 * The LimitRange that supplied a request or limit of a pod. Admission lists the values that it set in an annotation,
 * such as `LimitRanger plugin set: cpu, memory request for container web`.
 */
export function suppliedDefault(
  source: Source,
  { metadata, spec }: Pod,
  { field, resource }: Pick<Default, "field" | "resource">,
  container?: string,
): Reason[] {
  const notes = metadata.annotations?.["kubernetes.io/limit-ranger"]?.split("; ") ?? [];
  const values = ownContainers(spec)
    .filter(({ name }) => (container ?? name) === name)
    .filter(({ name }) =>
      notes.some((note) => {
        const [resources = "", owner] = note.split(` ${field} for `);
        return owner?.endsWith(`container ${name}`) && resources.split(/,? /).includes(resource);
      }),
    )
    .map(({ resources }) => String(resources?.[`${field}s`]?.[resource]));
  if (values.length === 0) return [];
  return defaultsOf(resourcePoliciesIn(source, metadata.namespace).ranges)
    .filter((one) => one.field === field && one.resource === resource && values.includes(one.value))
    .map((one) => because("limit-range-default", one));
}
