/** Validates values against each chart's `values.schema.json`. */
import { deepEqual, withoutFloats } from "../kit/api";
import { isRecord, own, readJson, recordsIn, textsIn, type ValuePath } from "../kit/shared";
import { nameOf, type Chart } from "./chart";
import { ChartFailure } from "./chart-failure";
import { expression } from "./functions/text";
import { membersIn } from "./value-path";
import type { Values } from "./values";

/** Deeper references are assumed to be cyclic. */
const DEEPEST = 50;
/** Maximum number of validation steps, well above what real schemas need. */
const MAX_STEPS = 100_000;

const kindOf = (value: unknown): string =>
  value === null ? "null" : Array.isArray(value) ? "array" : typeof value;
const shown = (value: unknown): string => (typeof value === "string" ? `'${value}'` : JSON.stringify(value));
const properties = (names: readonly string[]): string =>
  `propert${names.length === 1 ? "y" : "ies"} ${names.map(shown).join(", ")}`;

/** A value's size, and the schema keywords that bound it. */
function measure(value: unknown): readonly [size: number, least: string, most: string] | undefined {
  if (typeof value === "number") return [value, "minimum", "maximum"];
  if (typeof value === "string") return [Array.from(value).length, "minLength", "maxLength"];
  return Array.isArray(value) ? [value.length, "minItems", "maxItems"] : undefined;
}

/** The schemas that apply to a property, by name or by pattern. */
function schemasNaming(name: string, { properties: known, patternProperties: patterns }: Values): unknown[] {
  const fitting = Object.entries(isRecord(patterns) ? patterns : {}).filter(([pattern]) =>
    expression(pattern).test(name),
  );
  const named = isRecord(known) && Object.hasOwn(known, name) ? [known[name]] : [];
  return [...named, ...fitting.map(([, schema]) => schema)];
}

/** Validates a value without descending into its children. */
function ownProblems(value: unknown, schema: Values): string[] {
  const { type, pattern, required, additionalProperties } = schema;
  const allowed = "const" in schema ? [schema["const"]] : schema["enum"];
  const types = typeof type === "string" ? [type] : textsIn(type);
  const isWhole = Number.isInteger(value) && types.includes("integer");
  if (types.length > 0 && !types.includes(kindOf(value)) && !isWhole)
    return [`got ${kindOf(value)}, want ${types.join(" or ")}`];
  const found: string[] = [];
  if (Array.isArray(allowed) && !allowed.some((one) => deepEqual(one, value)))
    found.push(`value must be ${allowed.length === 1 ? "" : "one of "}${allowed.map(shown).join(", ")}`);
  if (typeof value === "string" && typeof pattern === "string" && !expression(pattern).test(value))
    found.push(`${shown(value)} does not match pattern ${shown(pattern)}`);
  const [size = 0, ...bounds] = measure(value) ?? [];
  for (const [i, word] of bounds.entries()) {
    const bound = schema[word];
    if (typeof bound === "number" && (i === 0 ? size < bound : size > bound))
      found.push(`${word}: got ${size}, want ${bound}`);
  }
  for (const [i, word] of ["exclusiveMinimum", "exclusiveMaximum"].entries()) {
    const bound = schema[word];
    if (typeof bound === "number" && typeof value === "number" && (i === 0 ? value <= bound : value >= bound))
      found.push(`${word}: got ${value}, want ${bound}`);
  }
  if (!isRecord(value)) return found;
  const missing = textsIn(required).filter((name) => !Object.hasOwn(value, name));
  if (missing.length > 0) found.push(`missing ${properties(missing)}`);
  const others = Object.keys(value).filter((name) => schemasNaming(name, schema).length === 0);
  if (additionalProperties === false && others.length > 0)
    found.push(`additional properties ${others.map(shown).join(", ")} not allowed`);
  return found;
}

interface Problem {
  readonly path: ValuePath;
  readonly text: string;
}

function problemsOf(values: unknown, root: unknown): readonly Problem[] {
  let steps = 0;
  function check(value: unknown, schema: unknown, path: ValuePath, depth: number): Problem[] {
    if (!isRecord(schema) || depth > DEEPEST || ++steps > MAX_STEPS) return [];
    const here = (other: unknown): Problem[] => check(value, other, path, depth + 1);
    const { $ref, allOf, items, additionalProperties } = schema;
    const found = ownProblems(value, schema);
    // Treat `oneOf` like `anyOf`, because `not`, `if` and `format`, which might exclude a second match, are ignored.
    for (const word of ["anyOf", "oneOf"])
      if (word in schema && recordsIn(schema[word]).every((one) => here(one).length > 0))
        found.push(`'${word}' failed`);
    const keys = typeof $ref === "string" && $ref.startsWith("#") ? $ref.split("/").slice(1) : undefined;
    const meant = keys?.reduce((at: unknown, key) => (isRecord(at) ? own(at, key) : undefined), root);
    const schemaOf = (key: string | number): unknown => {
      const naming = typeof key === "number" ? [items] : schemasNaming(key, schema);
      return naming.length === 0 ? additionalProperties : { allOf: naming };
    };
    return [
      ...found.map((problem) => ({
        path,
        text: `- at '${path.map((key) => `/${key}`).join("")}': ${problem}\n`,
      })),
      ...[meant, ...recordsIn(allOf)].flatMap(here),
      ...membersIn(value).flatMap(([key, member]) => check(member, schemaOf(key), [...path, key], depth + 1)),
    ];
  }
  return check(withoutFloats(values), root, [], 0);
}

const problemsUnder = (text: string | undefined, values: unknown): readonly Problem[] => {
  const schema = text === undefined ? true : readJson(text);
  return schema === undefined
    ? [{ path: [], text: "values.schema.json is no JSON\n" }]
    : problemsOf(values, schema);
};

/** The lines that say what one schema rejects. */
export const schemaErrors = (schema: string | undefined, values: Values): string =>
  problemsUnder(schema, values)
    .map(({ text }) => text)
    .join("");

/** The problems of each chart, after its name. */
function validationErrors(chart: Chart, values: unknown, prefix: ValuePath): readonly Problem[] {
  const found = problemsUnder(chart.schema, values);
  return [
    ...found.map(({ path, text }, i) => ({
      path: [...prefix, ...path],
      text: i === 0 ? `${nameOf(chart)}:\n${text}` : text,
    })),
    ...chart.charts.flatMap((one) =>
      validationErrors(one, isRecord(values) ? values[nameOf(one)] : {}, [...prefix, nameOf(one)]),
    ),
  ];
}

/** @throws Failure listing the validation errors of each chart */
export function checkValues(chart: Chart, values: Values): void {
  const problems = validationErrors(chart, values, []);
  if (problems[0] === undefined) return;
  const list = problems.map(({ text }) => text).join("");
  throw new ChartFailure(
    `values don't meet the specifications of the schema(s) in the following chart(s):\n${list}`,
    { kind: "schema", value: problems[0].path },
  );
}
