/**
 * Static checks of a CRD's validation rules (apiextensions-apiserver `pkg/apiserver/schema/cel/compilation.go`).
 * Types come only from the schema and costs are a lower bound, so some rules pass that a real API server rejects.
 */
import { own } from "../../../shared/data/own";
import { recordsIn, textIn } from "../../../shared/data/record";
import { additionalOf, propertyOf, type Schema } from "../custom/schema";
import { forbiddenField, invalid, type FieldError } from "../field-error";
import { compileError, readCel } from "./cel";
import { MACROS } from "./evaluate";
import type { Node } from "./syntax";
import { unescaped } from "./values";

const BUDGET = 10_000_000;
/** Unbounded values are limited by the maximum request size. */
const REQUEST_BYTES = 3 * 1024 * 1024;
/** The CEL name and minimum JSON size of each scalar type that the checker distinguishes. */
const SCALARS: Readonly<Record<string, { readonly name: string; readonly bytes: number }>> = {
  boolean: { name: "bool", bytes: 4 },
  integer: { name: "int", bytes: 1 },
  string: { name: "string", bytes: 2 },
};
/** Fields that every object has, regardless of its schema. */
const IMPLICIT: ReadonlySet<string> = new Set(["apiVersion", "kind", "metadata"]);

type Names = ReadonlyMap<string, Schema | undefined>;

interface Found {
  /** Undefined if the type is unknown. */
  readonly schema?: Schema | undefined;
  readonly cost: number;
}

/** Excludes int-or-string, and formatted strings, which CEL treats as timestamps, durations or bytes. */
const scalarOf = (schema: Schema | undefined): (typeof SCALARS)[string] | undefined =>
  schema?.["x-kubernetes-int-or-string"] === true ||
  (schema?.type === "string" && schema.format !== undefined)
    ? undefined
    : own(SCALARS, schema?.type ?? "");

/** Estimates the maximum number of such values in one request; 1 if their minimum size is unknown. */
function fitting(schema: Schema | undefined): number {
  const bytes = schema?.type === "array" ? 2 : scalarOf(schema)?.bytes;
  return bytes === undefined ? 1 : Math.floor(REQUEST_BYTES / (bytes + 1));
}

/** The cost of traversing the longest allowed string, at 0.1 per byte. */
function reading(schema: Schema | undefined): number {
  if (schema === undefined || scalarOf(schema)?.name !== "string" || schema.enum !== undefined) return 1;
  return Math.ceil((schema.maxLength ?? REQUEST_BYTES) / 10);
}

function literal(value: unknown): Schema | undefined {
  if (typeof value === "string") return { type: "string", maxLength: value.length };
  if (typeof value === "boolean") return { type: "boolean" };
  return Number.isInteger(value) ? { type: "integer" } : undefined;
}

class Check {
  /** The first error, and the part of the rule that caused it. */
  problem: readonly [what: string, near: string] | undefined;

  of(node: Node, names: Names): Found {
    switch (node.kind) {
      case "value":
        return { schema: node.isReal === true ? undefined : literal(node.value), cost: 0 };
      case "name":
        return { schema: names.get(node.name), cost: 1 };
      case "member": {
        const { schema, cost } = this.of(node.of, names);
        const member = this.#member(schema, node.name);
        return { schema: node.optional ? undefined : member, cost };
      }
      case "index": {
        const { schema, cost } = this.of(node.of, names);
        const item = node.optional ? undefined : schema && (schema.items ?? additionalOf(schema));
        return { schema: item, cost: cost + this.of(node.at, names).cost };
      }
      case "choice": {
        const ways = [node.yes, node.no].map((way) => this.of(way, names).cost);
        return { cost: this.of(node.condition, names).cost + Math.max(...ways) };
      }
      case "list":
        return { cost: this.#sum(node.items, names) };
      case "map":
        return { cost: this.#sum(node.entries.flat(), names) };
      case "unary":
        return { cost: this.of(node.operand, names).cost };
      case "binary":
        return this.#binary(node, names);
      default:
        return { cost: this.#call(node, names) };
    }
  }

  #sum(nodes: readonly Node[], names: Names): number {
    return nodes.reduce((sum, node) => sum + this.of(node, names).cost, 0);
  }

  #member(schema: Schema | undefined, name: string): Schema | undefined {
    if (schema?.properties === undefined) return schema && additionalOf(schema);
    if (IMPLICIT.has(name)) return undefined;
    const known = propertyOf(schema, name) ?? propertyOf(schema, unescaped(name));
    if (known === undefined) this.problem ??= [`undefined field '${name}'`, `.${name}`];
    return known;
  }

  #binary({ operator, left, right }: Extract<Node, { kind: "binary" }>, names: Names): Found {
    const [a, b] = [this.of(left, names), this.of(right, names)];
    const [one, other] = [scalarOf(a.schema)?.name, scalarOf(b.schema)?.name];
    if (/^[=!<>]/.test(operator) && one !== undefined && other !== undefined && one !== other)
      this.problem ??= [
        `found no matching overload for '_${operator}_' applied to '(${one}, ${other})'`,
        operator,
      ];
    return { cost: a.cost + b.cost };
  }

  #call({ name, target, args }: Extract<Node, { kind: "call" }>, names: Names): number {
    const [first, ...more] = args;
    if (target === undefined) {
      if (name === "has" && first?.kind !== "member")
        this.problem ??= ["invalid argument to has() macro", "("];
      return this.#sum(args, names);
    }
    const { schema, cost } = this.of(target, names);
    // Any identifier before the last argument may be a macro variable that shadows an outer one.
    const inner = new Map(names);
    for (const arg of args.slice(0, -1)) if (arg.kind === "name") inner.delete(arg.name);
    if (MACROS.has(name) && first?.kind === "name") {
      // With two variables, the first is the index.
      const item = more.length === 1 ? schema?.items : undefined;
      const turns = schema?.type === "array" ? (schema.maxItems ?? fitting(schema.items)) : 1;
      return cost + turns * (2 + this.#sum(more, inner.set(first.name, item)));
    }
    const reads =
      (name === "contains" || name === "matches") && !(first?.kind === "value" && first.value === "");
    return cost + this.#sum(args, inner) + (reads ? reading(schema) : 0);
  }
}

/** `times` is the maximum number of evaluations per object. */
function ruleProblem(text: string, schema: Schema, field: string, times: number): FieldError | undefined {
  const node = readCel(text);
  if (!node.ok) return invalid(field, text, node.error);
  const check = new Check();
  const factor = (times * check.of(node.value, new Map([["self", schema]])).cost) / BUDGET;
  if (check.problem !== undefined) {
    const [what, near] = check.problem;
    return invalid(field, text, compileError(text, what, Math.max(0, text.indexOf(near))));
  }
  if (factor <= 1) return undefined;
  return forbiddenField(
    field,
    `estimated rule cost exceeds budget by factor of ${factor > 100 ? "more than 100" : factor.toFixed(1)}x ` +
      "(try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and " +
      "strings are declared)",
  );
}

/** `cardinality` is the maximum number of such values per object; Infinity inside an unbounded list. */
export function schemaRuleProblems(schema: Schema, field: string, cardinality = 1): FieldError[] {
  const times = cardinality === Infinity ? fitting(schema) : cardinality;
  const { items, properties = {}, maxItems = Infinity } = schema;
  const additional = additionalOf(schema);
  return [
    ...recordsIn(schema["x-kubernetes-validations"]).flatMap(
      (rule, i) =>
        ruleProblem(textIn(rule, "rule"), schema, `${field}.x-kubernetes-validations[${i}].rule`, times) ??
        [],
    ),
    ...Object.entries(properties).flatMap(([name, one]) =>
      schemaRuleProblems(one, `${field}.properties[${name}]`, cardinality),
    ),
    ...(additional === undefined
      ? []
      : schemaRuleProblems(additional, `${field}.additionalProperties`, cardinality)),
    ...(items === undefined ? [] : schemaRuleProblems(items, `${field}.items`, cardinality * maxItems || 0)),
  ];
}
