/** Applies a namespace's LimitRanges to a pod or claim. */
import { limitRule } from "../../../../shared/kubernetes/messages";
import { compareText } from "../../../../shared/text/compare";
import { pods } from "../../../api/kinds/pod";
import { compareQuantities, milliValue } from "../../../api/notation/quantity";
import type { Amounts } from "../../../api/quota/amounts";
import { podAmounts } from "../../../api/quota/usage";
import type { Container, LimitRangeItem, PersistentVolumeClaim, Pod } from "../../../api/types";
import { refuse, type AdmissionAttributes, type Verdict } from "../plugin";

const ANNOTATION = "kubernetes.io/limit-ranger";

/** Fills in the resources that a pod omits. */
export function fill(attributes: AdmissionAttributes, items: readonly LimitRangeItem[]): Verdict {
  if (attributes.def === pods) attributes.object = withDefaults(attributes.object as Pod, items);
  return undefined;
}

/** Rejects resources outside the allowed range. */
export function check(attributes: AdmissionAttributes, items: readonly LimitRangeItem[]): Verdict {
  const problems: string[] = [];
  if (attributes.def === pods) limitPod(attributes.object as Pod, items, problems);
  else limitClaim(attributes.object as PersistentVolumeClaim, items, problems);
  return verdictOf(attributes, problems);
}

function verdictOf(attributes: AdmissionAttributes, problems: readonly string[]): Verdict {
  if (problems.length === 0) return undefined;
  const different = [...new Set(problems)];
  return refuse(attributes, different.length === 1 ? different[0]! : `[${different.join(", ")}]`);
}

function limitPod(pod: Pod, items: readonly LimitRangeItem[], problems: string[]): void {
  const containers = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])];
  for (const item of items) {
    if (item.type === "Container") {
      for (const { resources } of containers) {
        checkBounds(
          item,
          (resources?.requests ?? {}) as Amounts,
          (resources?.limits ?? {}) as Amounts,
          problems,
        );
      }
    } else if (item.type === "Pod") {
      const { requests, limits } = podAmounts(pod.spec);
      checkBounds(item, requests, limits, problems);
    }
  }
}

function withDefaults(pod: Pod, items: readonly LimitRangeItem[]): Pod {
  const limits: Record<string, string> = {};
  const requests: Record<string, string> = {};
  for (const item of items) {
    if (item.type !== "Container") continue;
    Object.assign(limits, item.default);
    Object.assign(requests, item.defaultRequest);
  }
  const notes: string[] = [];
  const fill = (container: Container, kind: string): Container => {
    const { resources = {} } = container;
    const added = {
      request: missing(requests, resources.requests as Amounts | undefined),
      limit: missing(limits, resources.limits as Amounts | undefined),
    };
    const made = { ...resources };
    for (const [what, amounts] of Object.entries(added)) {
      const names = Object.keys(amounts).sort(compareText);
      if (names.length === 0) continue;
      notes.push(`${names.join(", ")} ${what} for ${kind} ${container.name}`);
      if (what === "request") made.requests = { ...made.requests, ...amounts };
      else made.limits = { ...made.limits, ...amounts };
    }
    return made.requests === resources.requests && made.limits === resources.limits
      ? container
      : { ...container, resources: made };
  };
  // The pod has not been validated yet, so `containers` may be missing.
  const containers = (pod.spec.containers ?? []).map((c) => fill(c, "container"));
  const initContainers = pod.spec.initContainers?.map((c) => fill(c, "init container"));
  if (notes.length === 0) return pod;
  const spec = { ...pod.spec, containers, ...(initContainers === undefined ? {} : { initContainers }) };
  const annotations = {
    ...pod.metadata.annotations,
    [ANNOTATION]: `LimitRanger plugin set: ${notes.join("; ")}`,
  };
  return { ...pod, metadata: { ...pod.metadata, annotations }, spec };
}

/** The defaults for resources that are not set. */
function missing(defaults: Amounts, specified: Amounts | undefined): Amounts {
  const made: Record<string, string> = {};
  for (const [name, amount] of Object.entries(defaults))
    if (specified?.[name] === undefined) made[name] = amount;
  return made;
}

function limitClaim(
  claim: PersistentVolumeClaim,
  items: readonly LimitRangeItem[],
  problems: string[],
): void {
  const requests = (claim.spec.resources?.requests ?? {}) as Amounts;
  for (const item of items) {
    if (item.type !== "PersistentVolumeClaim") continue;
    checkMin(item, requests, {}, problems);
    for (const [name, max] of Object.entries((item.max ?? {}) as Amounts)) {
      const requested = requests[name];
      const rule = limitRule("max", name, item.type, max);
      if (requested === undefined) problems.push(`${rule}.  No request is specified`);
      else if (compareQuantities(requested, max) > 0) problems.push(`${rule}, but request is ${requested}`);
    }
  }
}

function checkBounds(item: LimitRangeItem, requests: Amounts, limits: Amounts, problems: string[]): void {
  checkMin(item, requests, limits, problems);
  for (const [name, max] of Object.entries((item.max ?? {}) as Amounts)) {
    const rule = limitRule("max", name, item.type, max);
    const limit = limits[name];
    const request = requests[name];
    if (limit === undefined) problems.push(`${rule}.  No limit is specified`);
    else if (compareQuantities(limit, max) > 0) problems.push(`${rule}, but limit is ${limit}`);
    else if (request !== undefined && compareQuantities(request, max) > 0) {
      problems.push(`${rule}, but request is ${request}`);
    }
  }
  for (const [name, ratio] of Object.entries((item.maxLimitRequestRatio ?? {}) as Amounts)) {
    checkRatio(item.type, name, ratio, requests[name], limits[name], problems);
  }
}

function checkMin(item: LimitRangeItem, requests: Amounts, limits: Amounts, problems: string[]): void {
  for (const [name, min] of Object.entries((item.min ?? {}) as Amounts)) {
    const rule = limitRule("min", name, item.type, min);
    const request = requests[name];
    const limit = limits[name];
    if (request === undefined) problems.push(`${rule}.  No request is specified`);
    else if (compareQuantities(request, min) < 0) problems.push(`${rule}, but request is ${request}`);
    else if (limit !== undefined && compareQuantities(limit, min) < 0) {
      problems.push(`${rule}, but limit is ${limit}`);
    }
  }
}

function checkRatio(
  type: string,
  name: string,
  max: string,
  request: string | undefined,
  limit: string | undefined,
  problems: string[],
): void {
  const rule = limitRule("maxLimitRequestRatio", name, type, max);
  if (request === undefined || milliValue(request) === 0) {
    problems.push(`${rule}, but no request is specified or request is 0`);
  } else if (limit === undefined || milliValue(limit) === 0) {
    problems.push(`${rule}, but no limit is specified or limit is 0`);
  } else {
    const ratio = milliValue(limit) / milliValue(request);
    if (ratio * 1000 > milliValue(max)) problems.push(`${rule}, but provided ratio is ${ratio.toFixed(6)}`);
  }
}
