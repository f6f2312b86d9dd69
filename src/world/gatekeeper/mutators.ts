/** Applies Gatekeeper's Assign, AssignMetadata and ModifySet mutators. */
import type { Review } from "../kit/admission-review";
import { deepEqual } from "../kit/api";
import type { Custom } from "../kit/operands";
import { isAmong } from "../kit/policy-engine";
import { at, isRecord, listIn, own, recordsIn, textIn } from "../kit/shared";

/** A path segment: a field, or list items selected by key. `containers[name: *]` consists of one of each. */
type Step = { readonly field: string } | { readonly key: string; readonly value: string };

/** Maximum length of a location path. */
const LONGEST = 256;

function stepsOf(location: string): readonly Step[] {
  if (location.length > LONGEST) return [];
  const parts = location.matchAll(/\[\s*(\w+)\s*:\s*"?([^"\]]*?)"?\s*\]|"([^"]*)"|([^.["\s]+)/g);
  return [...parts].map(([, key, value = "", quoted, word = ""]) =>
    key === undefined ? { field: quoted ?? word } : { key, value },
  );
}

/** A mutation: its path, the new value, and path tests by depth. */
interface Wish {
  readonly steps: readonly Step[];
  readonly tests: ReadonlyMap<number, boolean>;
  readonly make: (old: unknown) => unknown;
}

/** Applies a mutation. Missing parents are created unless they would be empty. */
function changed(value: unknown, wish: Wish, depth: number): unknown {
  if (wish.tests.get(depth) === (value === undefined)) return value;
  const step = wish.steps[depth];
  if (step === undefined) return wish.make(value);
  if ("field" in step) {
    const fields = isRecord(value) ? value : {};
    const inner = changed(own(fields, step.field), wish, depth + 1);
    return inner === undefined ? value : { ...fields, [step.field]: inner };
  }
  const all = listIn(value);
  const isMeant = (one: unknown): boolean => step.value === "*" || textIn(one, step.key) === step.value;
  if (all.some(isMeant)) return all.map((one) => (isMeant(one) ? changed(one, wish, depth + 1) : one));
  const more = step.value === "*" ? undefined : changed(undefined, wish, depth + 1);
  return isRecord(more) ? [...all, { [step.key]: step.value, ...more }] : value;
}

function makerOf(kind: string, parameters: unknown, { name, namespace }: Review): Wish["make"] {
  if (kind === "ModifySet") {
    const values = listIn(at(parameters, "values.fromList"));
    const lacks = (list: readonly unknown[]) => (one: unknown) =>
      !list.some((other) => deepEqual(one, other));
    if (textIn(parameters, "operation") === "prune")
      return (old) => (old === undefined ? old : listIn(old).filter(lacks(values)));
    return (old) => [...listIn(old), ...values.filter(lacks(listIn(old)))];
  }
  const field = textIn(at(parameters, "assign.fromMetadata"), "field");
  const value = field === "" ? at(parameters, "assign.value") : field === "name" ? name : namespace;
  // Labels and annotations are added, never changed.
  return kind === "AssignMetadata" ? (old) => old ?? value : () => value;
}

/** Applies a matching mutator to an object. */
export function mutated(object: unknown, kind: string, { spec }: Custom, review: Review): unknown {
  const { group, version, kind: asked } = review.kind;
  const applies = recordsIn(at(spec, "applyTo")).some(
    (to) => isAmong(group, to["groups"]) && isAmong(version, to["versions"]) && isAmong(asked, to["kinds"]),
  );
  if (kind !== "AssignMetadata" && !applies) return object;
  const parameters = at(spec, "parameters");
  const tests = recordsIn(at(parameters, "pathTests")).map(
    (test) => [stepsOf(textIn(test, "subPath")).length, test["condition"] === "MustExist"] as const,
  );
  const steps = stepsOf(textIn(spec, "location"));
  if (steps.length === 0) return object;
  return changed(object, { steps, tests: new Map(tests), make: makerOf(kind, parameters, review) }, 0);
}
