/** Evaluates a policy's expressions against a write (apiserver `pkg/admission/plugin/cel`). */
import type { Scope } from "./evaluate";
import { celValue } from "./cel";

interface Named {
  readonly name?: string | undefined;
  readonly expression: string;
}

/** The CEL fields of a policy, independent of the engine that enforces it. */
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
  const scope: Scope = (identifier) =>
    identifier === "variables"
      ? values
      : Object.hasOwn(known, identifier)
        ? known[identifier]?.()
        : undefined;
  // A variable may refer to earlier ones.
  for (const variable of variables) {
    const result = celValue(variable.expression, scope);
    if (result.ok) values[variable.name] = result.value;
  }
  return scope;
}

/** Builds the failure for an evaluation error. */
export const failed = (expression: string, error: string): Failure => ({
  text: `expression '${expression}' resulted in error: ${error}`,
});

/** Evaluates matchConditions. An error is returned only if no condition is false. */
export function matchesConditions({ matchConditions = [] }: CelPolicy, scope: Scope): boolean | Failure {
  let broken: Failure | undefined;
  for (const { expression } of matchConditions) {
    const result = celValue(expression, scope);
    if (result.ok && result.value === false) return false;
    if (!result.ok) broken ??= failed(expression, result.error);
  }
  return broken ?? true;
}

/** Yields the policy's validation failures. */
export function* failuresOf(policy: CelPolicy, scope: Scope): Generator<Failure> {
  const strict = policy.failurePolicy !== "Ignore";
  const matched = matchesConditions(policy, scope);
  if (typeof matched === "object" && strict) yield matched;
  if (matched !== true) return;
  for (const { expression, message, messageExpression, reason } of policy.validations ?? []) {
    const result = celValue(expression, scope);
    if (result.ok && result.value === true) continue;
    if (!result.ok) {
      if (strict) yield failed(expression, result.error);
      continue;
    }
    const made = messageExpression === undefined ? undefined : celValue(messageExpression, scope);
    const computedMessage = made?.ok === true && typeof made.value === "string" ? made.value.trim() : "";
    yield { text: computedMessage || message || `failed expression: ${expression.trim()}`, reason };
  }
}
