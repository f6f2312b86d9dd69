/** Evaluates Kyverno's validate and mutate rules. */
import type { Review } from "../kit/admission-review";
import {
  applyJsonPatch,
  failuresOf,
  isApiObject,
  readYaml,
  scopeOf,
  type ApiObject,
  type CelPolicy,
} from "../kit/api";
import type { Custom } from "../kit/operands";
import { at, isRecord, listIn, recordsIn, textIn } from "../kit/shared";
import { concerns, isForControllers, podView, type View } from "./match";
import { isLike, merged, mismatch } from "./patterns";
import { filledIn, VariableError } from "./variables";

export interface Finding {
  readonly policy: string;
  readonly rule: string;
  readonly result: "pass" | "fail" | "error" | "skip";
  readonly message: string;
  /** Whether a failure denies the request. */
  readonly enforced: boolean;
}

type Rule = Readonly<Record<string, unknown>>;

/** Yields the rules that match a request, each with its view of the request. */
function* concerned(
  policy: Custom,
  review: Review,
  namespace: ApiObject | undefined,
): Generator<readonly [Rule, View]> {
  const home = policy.metadata.namespace;
  if (home !== undefined && home !== review.namespace) return;
  const rules = recordsIn(at(policy.spec, "rules"));
  const wanted = policy.metadata.annotations?.["pod-policies.kyverno.io/autogen-controllers"];
  const isFor = wanted === undefined || wanted.split(",").includes(review.kind.kind);
  const pod = isFor && isForControllers(rules) ? podView(review) : undefined;
  for (const rule of rules) {
    if (concerns(rule, review, namespace)) yield [rule, { review, prefix: "", path: [] }];
    else if (pod !== undefined && concerns(rule, pod.review, namespace)) yield [rule, pod];
  }
}

/** Builds the context for variable substitution. */
function knownTo(rule: Rule, review: Review): Readonly<Record<string, unknown>> {
  const { userInfo, object, operation } = review;
  const [, , account = "", name = ""] = /^system:(serviceaccount):(.*):(.*)$/.exec(userInfo.username) ?? [];
  const known: Record<string, unknown> = {
    request: { ...review, operation: operation || "BACKGROUND" },
    serviceAccountName: name,
    serviceAccountNamespace: account,
    object,
  };
  for (const entry of recordsIn(rule["context"])) {
    const variable = entry["variable"];
    if (!isRecord(variable)) throw new VariableError(`not simulated: context other than variables`);
    const value = variable["value"] ?? `{{${textIn(variable, "jmesPath")}}}`;
    try {
      known[textIn(entry, "name")] = filledIn(value, known);
    } catch (e) {
      if (!(e instanceof VariableError) || variable["default"] === undefined) throw e;
      known[textIn(entry, "name")] = filledIn(variable["default"], known);
    }
  }
  return known;
}

const valuesOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? listIn(value) : [value]);

function holds(condition: Rule, known: unknown): boolean {
  const operator = textIn(condition, "operator").toLowerCase();
  const key = filledIn(condition["key"], known);
  const value = filledIn(condition["value"], known);
  const isIn = (one: unknown): boolean =>
    valuesOf(value).some((other) => isLike(one, other) || isLike(other, one));
  const keys = valuesOf(key);
  const [, than, orEqual] = /^(?:duration)?(greater|less)than(orequals)?$/.exec(operator) ?? [];
  if (than !== undefined)
    return isLike(
      key,
      `${than === "greater" ? ">" : "<"}${orEqual === undefined ? "" : "="}${String(value)}`,
    );
  switch (operator) {
    case "equal":
    case "equals":
      return JSON.stringify(key) === JSON.stringify(value) || isLike(key, value);
    case "notequal":
    case "notequals":
      return JSON.stringify(key) !== JSON.stringify(value) && !isLike(key, value);
    case "in":
    case "allin":
      return keys.every(isIn);
    case "anyin":
      return keys.some(isIn);
    case "notin":
    case "allnotin":
      return !keys.some(isIn);
    case "anynotin":
      return !keys.every(isIn);
    default:
      throw new VariableError(`unknown operator ${operator}`);
  }
}

/** Evaluates `any` and `all` conditions. A plain list is treated as `all`. */
function allHold(conditions: unknown, known: unknown): boolean {
  const each = (list: unknown): readonly boolean[] => recordsIn(list).map((one) => holds(one, known));
  if (Array.isArray(conditions)) return each(conditions).every(Boolean);
  const any = each(at(conditions, "any"));
  return (any.length === 0 || any.includes(true)) && each(at(conditions, "all")).every(Boolean);
}

const isPolicy = (value: unknown): value is CelPolicy => isRecord(value);

/** Finds the object to bind to `params` in an expression. */
export type ParamFinder = (paramKind: unknown, reference: unknown, namespace: string) => unknown;

/** Validates a write against a policy. */
export function findingsOf(
  policy: Custom,
  review: Review,
  namespace: ApiObject | undefined,
  paramOf: ParamFinder = () => undefined,
): readonly Finding[] {
  const defaultAction = textIn(policy.spec, "validationFailureAction") || "Audit";
  return [...concerned(policy, review, namespace)].flatMap(([rule, view]) => {
    const validate = rule["validate"];
    if (!isRecord(validate)) return [];
    const name = view.prefix + textIn(rule, "name");
    const enforced = (textIn(validate, "failureAction") || defaultAction).toLowerCase() === "enforce";
    const say = (result: Finding["result"], message: string): Finding[] => [
      { policy: policy.metadata.name, rule: name, result, message, enforced },
    ];
    try {
      const params = paramOf(at(validate, "cel.paramKind"), at(validate, "cel.paramRef"), review.namespace);
      const known = { ...knownTo(rule, view.review), params };
      if (rule["preconditions"] !== undefined && !allHold(rule["preconditions"], known))
        return say("skip", "preconditions not met");
      const failed = failure({ ...rule, name }, validate, view, known, namespace);
      if (failed === "skip") return say("skip", "rule not applied");
      const { oldObject } = view.review;
      if (failed !== undefined && oldObject !== null && review.operation === "UPDATE") {
        const before = { ...view, review: { ...view.review, object: oldObject } };
        if (failure({ ...rule, name }, validate, before, known, namespace) !== undefined)
          return say("skip", "skipping the rule evaluation as pre-existing violations are allowed");
      }
      return failed === undefined ? say("pass", `validation rule '${name}' passed.`) : say("fail", failed);
    } catch (e) {
      if (!(e instanceof VariableError)) throw e;
      return say("error", e.message);
    }
  });
}

/** Returns the rule's failure message, if any. */
function failure(
  rule: Rule & { readonly name: string },
  validate: Rule,
  { review, path }: View,
  known: Readonly<Record<string, unknown>>,
  namespace: ApiObject | undefined,
): string | undefined {
  // A DELETE request has no object to validate.
  if (review.object === null && validate["deny"] === undefined) return undefined;
  const said = String(filledIn(textIn(validate, "message"), known));
  const message = said === "" ? "" : `${said.replace(/\.$/, "")}. `;
  const where = (at: string): string => `/${[...path, ""].join("/")}${at.slice(1)}`;
  const { cel, pattern, anyPattern, deny, foreach } = validate;
  if (isPolicy(cel)) {
    const names = {
      object: () => review.object,
      oldObject: () => review.oldObject,
      request: () => review,
      namespaceObject: () => namespace ?? null,
      params: () => at(known, "params") ?? null,
    };
    const conditions = recordsIn(rule["celPreconditions"]).map((one) => ({
      expression: textIn(one, "expression"),
    }));
    const expressions: unknown = at(cel, "expressions");
    const policy = {
      ...cel,
      matchConditions: conditions,
      validations: recordsIn(expressions).map((one) => ({ expression: "", ...one })),
    };
    const [first] = failuresOf(policy, scopeOf(policy, names));
    return first?.text;
  }
  if (pattern !== undefined) {
    const found = mismatch(review.object, filledIn(pattern, known));
    if (found === undefined) return undefined;
    return found.skips
      ? "skip"
      : `validation error: ${message}rule ${rule.name} failed at path ${where(found.path)}`;
  }
  if (anyPattern !== undefined) {
    const found = listIn(filledIn(anyPattern, known)).map((one) => mismatch(review.object, one));
    if (found.includes(undefined)) return undefined;
    const each = found.map((one, i) => `rule ${rule.name}[${i}] failed at path ${where(one?.path ?? "/")}`);
    return `validation error: ${message}${each.join(" ")}`;
  }
  if (deny !== undefined)
    return allHold(at(deny, "conditions") ?? [], known)
      ? said || `validation error: rule ${rule.name} failed`
      : undefined;
  if (foreach === undefined) throw new VariableError("not simulated: this way to validate");
  for (const one of recordsIn(foreach))
    for (const element of valuesOf(filledIn(`{{${textIn(one, "list")}}}`, known))) {
      const within = { ...known, element };
      if (one["preconditions"] !== undefined && !allHold(one["preconditions"], within)) continue;
      const inner = { message: said, ...one, foreach: undefined };
      const object = isApiObject(element)
        ? element
        : { apiVersion: "v1", kind: "", metadata: {}, ...(isRecord(element) ? element : {}) };
      const failed = failure(
        rule,
        inner,
        { review: { ...review, object }, path, prefix: "" },
        within,
        namespace,
      );
      if (failed !== undefined && failed !== "skip") return `validation failure: ${failed}`;
    }
  return undefined;
}

/** Applies a policy's mutate rules to the object. */
export function mutated(policy: Custom, review: Review, namespace: ApiObject | undefined): ApiObject | null {
  let { object } = review;
  for (const [rule, { path, review: seen }] of concerned(policy, review, namespace)) {
    const mutate = rule["mutate"];
    // Rules with `targets` mutate other objects.
    if (!isRecord(mutate) || mutate["targets"] !== undefined) continue;
    try {
      const known = knownTo(rule, seen);
      if (rule["preconditions"] !== undefined && !allHold(rule["preconditions"], known)) continue;
      const part = path.length === 0 ? object : at(object, path.join("."));
      const changed = patched(part, mutate, known);
      if (changed !== undefined) object = replaced(object, path, changed);
    } catch (e) {
      if (!(e instanceof VariableError)) throw e;
    }
  }
  return object;
}

function patched(part: unknown, mutate: Rule, known: unknown): unknown {
  const { patchStrategicMerge, patchesJson6902 } = mutate;
  if (patchStrategicMerge !== undefined) return merged(part, filledIn(patchStrategicMerge, known));
  if (typeof patchesJson6902 !== "string") return undefined;
  const read = readYaml(String(filledIn(patchesJson6902, known)));
  return read.ok ? applyJsonPatch(part, read.value) : undefined;
}

function replaced(object: ApiObject | null, path: readonly string[], by: unknown): ApiObject | null {
  const inside = (of: unknown, [first, ...rest]: readonly string[]): unknown =>
    first === undefined ? by : { ...(isRecord(of) ? of : {}), [first]: inside(at(of, first), rest) };
  const whole = inside(object, path);
  return isApiObject(whole) ? whole : object;
}
