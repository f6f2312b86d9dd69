/** Evaluates a policy's expressions against a write (apiserver `pkg/admission/plugin/cel`). */
import type { Scope } from "./evaluate";
import { celValue } from "./cel";

interface Named {
  readonly name?: string | undefined;
  readonly expression: string;
}

/** A policy, whoever has it carried out. */
export interface CelPolicy {
  readonly variables?: readonly (Named & { readonly name: string })[] | undefined;
  readonly matchConditions?: readonly Named[] | undefined;
  readonly validations?:
    | readonly {
        readonly expression: string;
        readonly message?: string | undefined;
        readonly messageExpression?: string | undefined;
        readonly reason?: string | undefined;
      }[]
    | undefined;
  readonly failurePolicy?: string | undefined;
}

export interface Failure {
  readonly text: string;
  readonly reason?: string | undefined;
}

/** Builds the scope for expressions: the `known` bindings plus the policy's variables. */
export function scopeOf(
  { variables = [] }: CelPolicy,
  known: Readonly<Record<string, () => unknown>>,
): Scope {
  const values: Record<string, unknown> = {};
  const scope: Scope = (asked) =>
    asked === "variables" ? values : Object.hasOwn(known, asked) ? known[asked]?.() : undefined;
  // A variable may refer to earlier ones.
  for (const variable of variables) {
    const result = celValue(variable.expression, scope);
    if (result.ok) values[variable.name] = result.value;
  }
  return scope;
}

/** An expression that has no value. */
export const failed = (expression: string, error: string): Failure => ({
  text: `expression '${expression}' resulted in error: ${error}`,
});

/** Is a write one of those that a policy's conditions mean? What is wrong with a condition, if none rules it out. */
export function matchesConditions({ matchConditions = [] }: CelPolicy, scope: Scope): boolean | Failure {
  let broken: Failure | undefined;
  for (const { expression } of matchConditions) {
    const result = celValue(expression, scope);
    if (result.ok && result.value === false) return false;
    if (!result.ok) broken ??= failed(expression, result.error);
  }
  return broken ?? true;
}

/** What is wrong with a write. */
export function* failuresOf(policy: CelPolicy, scope: Scope): Generator<Failure> {
  const strict = policy.failurePolicy !== "Ignore";
  const meant = matchesConditions(policy, scope);
  if (typeof meant === "object" && strict) yield meant;
  if (meant !== true) return;
  for (const { expression, message, messageExpression, reason } of policy.validations ?? []) {
    const result = celValue(expression, scope);
    if (result.ok && result.value === true) continue;
    if (!result.ok) {
      if (strict) yield failed(expression, result.error);
      continue;
    }
    const made = messageExpression === undefined ? undefined : celValue(messageExpression, scope);
    const said = made?.ok === true && typeof made.value === "string" ? made.value.trim() : "";
    yield { text: said || message || `failed expression: ${expression.trim()}`, reason };
  }
}
