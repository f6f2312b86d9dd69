/** Evaluates Gatekeeper templates and constraints against an object. */
import type { Review } from "../kit/admission-review";
import {
  compileLabelSelector,
  failuresOf,
  scopeOf,
  type ApiObject,
  type CelPolicy,
  type Labels,
  type LabelSelector,
} from "../kit/api";
import type { Custom } from "../kit/operands";
import { at, matchesWildcards, isRecord, recordsIn, textIn, textsIn, parseWildcards } from "../kit/shared";
import { Policy, RegoError } from "../open-policy-agent/rego/evaluate";
import { readModule } from "../open-policy-agent/rego/reader";
import { RegoSyntaxError, type Module } from "../open-policy-agent/rego/syntax";
import { partsOf } from "../open-policy-agent/rego/values";

/** The compiled policy of a ConstraintTemplate. */
export type Template =
  | { readonly language: "Rego"; readonly modules: readonly Module[] }
  | { readonly language: "CEL"; readonly policy: CelPolicy };

/** Parses a template, or returns an error message. */
export function readTemplate(spec: unknown): Template | string {
  const [target] = recordsIn(at(spec, "targets"));
  const codes = recordsIn(target?.["code"]);
  const rego = codes.find(({ engine }) => engine === "Rego")?.["source"] ?? target;
  const text = textIn(rego, "rego");
  const cel = codes.find(({ engine }) => engine === "K8sNativeValidation")?.["source"];
  if (text === "") return isPolicy(cel) ? { language: "CEL", policy: cel } : "no code in template";
  try {
    const libraries = textsIn(isRecord(rego) ? rego["libs"] : undefined);
    return { language: "Rego", modules: [text, ...libraries].map((one) => readModule(one)) };
  } catch (e) {
    if (!(e instanceof RegoSyntaxError)) throw e;
    return `invalid ConstraintTemplate: 1 error occurred: template:${e.row}: rego_parse_error: ${e.message}`;
  }
}

const isPolicy = (value: unknown): value is CelPolicy => isRecord(value);

/** Returns one message for each violation of a constraint. */
export function violationsOf(
  template: Template,
  constraint: Custom,
  review: Review,
  namespace: ApiObject | undefined,
  inventory: unknown,
): readonly string[] {
  const parameters = at(constraint.spec, "parameters") ?? {};
  if (template.language === "CEL") {
    const known = {
      object: () => review.object,
      oldObject: () => review.oldObject,
      anyObject: () => review.object ?? review.oldObject,
      request: () => review,
      namespaceObject: () => namespace ?? null,
      params: () => parameters,
    };
    const { policy } = template;
    return [...failuresOf(policy, scopeOf(policy, known))].map(({ text }) => text);
  }
  const { modules } = template;
  const input = { review: { ...review, _unstable: { namespace } }, parameters };
  try {
    const found = new Policy(modules, input, { inventory }).evaluateRule(modules[0]?.name ?? "", "violation");
    return [...partsOf(found)].map(([, violation]) => textIn(violation, "msg"));
  } catch (e) {
    if (!(e instanceof RegoError)) throw e;
    return [e.message];
  }
}

const isSelector = (value: unknown): value is LabelSelector => isRecord(value);
const selects = (selector: unknown, labels: Labels | undefined): boolean =>
  !isSelector(selector) || compileLabelSelector(selector).matches(labels ?? {});
const isOneOf = (name: string, patterns: readonly string[]): boolean =>
  patterns.some((pattern) => matchesWildcards(name, parseWildcards(pattern, "*")));

/** Whether an object meets a constraint's match criteria. */
export function isAbout(
  constraint: Custom,
  { kind, object, oldObject }: Review,
  namespace: ApiObject | undefined,
): boolean {
  const match = at(constraint.spec, "match");
  const metadata: ApiObject["metadata"] = (object ?? oldObject)?.metadata ?? {};
  const holder =
    kind.group === "" && kind.kind === "Namespace" ? (object ?? oldObject ?? undefined) : namespace;
  const home = holder?.metadata.name;
  const kinds = recordsIn(at(match, "kinds"));
  const has = (list: unknown, wanted: string): boolean => {
    const texts = textsIn(list);
    return texts.length === 0 || texts.includes("*") || texts.includes(wanted);
  };
  if (
    kinds.length > 0 &&
    !kinds.some((one) => has(one["apiGroups"], kind.group) && has(one["kinds"], kind.kind))
  )
    return false;
  const scope = textIn(match, "scope");
  if (scope === "Cluster" && metadata.namespace !== undefined) return false;
  if (scope === "Namespaced" && metadata.namespace === undefined) return false;
  const namespaces = textsIn(at(match, "namespaces"));
  if (home !== undefined && namespaces.length > 0 && !isOneOf(home, namespaces)) return false;
  if (home !== undefined && isOneOf(home, textsIn(at(match, "excludedNamespaces")))) return false;
  const name = textIn(match, "name");
  if (name !== "" && !isOneOf(metadata.name ?? "", [name])) return false;
  if (holder !== undefined && !selects(at(match, "namespaceSelector"), holder.metadata.labels)) return false;
  return selects(at(match, "labelSelector"), metadata.labels);
}
