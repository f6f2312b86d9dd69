/** Evaluates instant PromQL queries over the parse tree from Prometheus's own grammar. */
import { parser } from "@prometheus-io/lezer-promql";
import { SECOND, type Micros } from "../kit/kernel";
import { own, memoize } from "../kit/shared";
import { chosen, EACH, FOLDS, nameless, operate, OVER_TIME, type Vector } from "./arithmetic";
import { durationOf, numberOf, patternOf, unixOf } from "./notation";
import { Beyond, Refusal, textOf, type Labels, type Sample, type Series, type Store } from "./store";

interface Node {
  readonly kind: string;
  readonly text: string;
  readonly parts: readonly Node[];
}

interface Matrix {
  readonly series: readonly Series[];
  readonly from: Micros;
  readonly to: Micros;
}

export type Value = number | Vector | Matrix;
export const isMatrix = (value: Value): value is Matrix => typeof value !== "number" && "series" in value;

const LONGEST = 2000;
const NOTHING: Node = { kind: "nothing", text: "", parts: [] };
const part = (node: Node | undefined, kind: string): Node | undefined =>
  node?.parts.find((one) => one.kind === kind);

/** The grammar attaches a suffix after `a + b` to the sum, but Prometheus attaches it to `b`. */
function rebound(node: Node): Node {
  const [first = NOTHING, ...rest] = node.parts;
  if (!/^(?:OffsetExpr|MatrixSelector)$/.test(node.kind) || !/^(?:Bi|U)naryExpr$/.test(first.kind))
    return node;
  const last = rebound({ ...node, parts: [first.parts.at(-1) ?? NOTHING, ...rest] });
  return { ...first, parts: [...first.parts.slice(0, -1), last] };
}

/** @throws Refusal if the query is not valid PromQL */
export const readQuery = memoize(200, (query: string): Node => {
  if (query.length > LONGEST) throw new Beyond(`queries of more than ${LONGEST} characters`);
  const cursor = parser.parse(query).cursor();
  const read = (): Node => {
    const { name: kind, from, to, type } = cursor;
    if (type.isError) {
      const lines = query.slice(0, from).split("\n");
      const what =
        query.slice(from).trim() === "" ? "end of input" : JSON.stringify(query.slice(from, from + 20));
      throw new Refusal(
        `${lines.length}:${(lines.at(-1) ?? "").length + 1}: parse error: unexpected ${what}`,
      );
    }
    const parts: Node[] = [];
    if (cursor.firstChild()) {
      do if (cursor.name !== "LineComment") parts.push(read());
      while (cursor.nextSibling());
      cursor.parent();
    }
    return rebound({ kind, text: query.slice(from, to), parts });
  };
  return read().parts[0] ?? NOTHING;
});

function stringOf({ text }: Node): string {
  if (text.startsWith("`")) return text.slice(1, -1);
  return text.slice(1, -1).replace(/\\(.)/g, (_, c: string) => {
    if (/[abfrvxuU0-7]/.test(c)) throw new Beyond(`the escape \\${c}`);
    if (!/[nt\\"']/.test(c)) throw new Refusal(`parse error: unknown escape sequence '${c}'`);
    return c === "n" ? "\n" : c === "t" ? "\t" : c;
  });
}

const nameOf = (node: Node): string => (node.kind === "QuotedLabelName" ? stringOf(node) : node.text);
const namesIn = (node: Node | undefined): readonly string[] => node?.parts.map(nameOf) ?? [];

function secondsOf({ text }: Node): number {
  const [, sign, bare = ""] = /^([-+]?)\s*(.*)$/s.exec(text.replaceAll("_", "")) ?? [];
  if (/[-+*/(^%]/.test(bare.replace(/e[-+]/i, ""))) throw new Beyond("arithmetic in durations");
  return (sign === "-" ? -1 : 1) * (/^\d.*[smhdwy]$/.test(bare) ? durationOf(bare) / SECOND : numberOf(bare));
}

type Matcher = readonly [name: string, sign: string, value: string];

function matchersOf(selector: Node): readonly Matcher[] {
  const name = part(selector, "Identifier");
  const others = (part(selector, "LabelMatchers")?.parts ?? []).map((one): Matcher => {
    const [label = NOTHING, sign, value = NOTHING] = one.parts;
    return sign === undefined
      ? ["__name__", "=", stringOf(one)]
      : [nameOf(label), sign.text, stringOf(value)];
  });
  return name === undefined ? others : [["__name__", "=", name.text], ...others];
}

/** Compiles a selector to a label predicate. */
export function fitting(selector: Node): (labels: Labels) => boolean {
  if (selector.kind !== "VectorSelector")
    throw new Refusal("parse error: ranges and offsets are only allowed for vector selectors");
  const tests = matchersOf(selector).map(([name, sign, value]) => {
    const fits = sign.endsWith("~") ? patternOf(value) : (text: string) => text === value;
    return (labels: Labels): boolean => (fits(own(labels, name) ?? "") === false) === sign.startsWith("!");
  });
  const all = (labels: Labels): boolean => tests.every((test) => test(labels));
  if (all({})) throw new Refusal("parse error: vector selector must contain at least one non-empty matcher");
  return all;
}

const typeOf = (value: Value): string =>
  typeof value === "number" ? "scalar" : isMatrix(value) ? "range vector" : "instant vector";
const mistyped = (wanted: string, where: string, value: Value): Refusal =>
  new Refusal(`parse error: expected type ${wanted} in ${where}, got ${typeOf(value)}`);

function vectorOf(value: Value, where: string): Vector {
  if (typeof value === "number" || isMatrix(value)) throw mistyped("instant vector", where, value);
  return value;
}

const sorted = (vector: Vector, sign: number): Vector =>
  vector.toSorted(
    (a, b) => Number(Number.isNaN(a.value)) - Number(Number.isNaN(b.value)) || sign * (a.value - b.value),
  );

/** @throws Refusal */
export const evaluate = (query: string, store: Store, now: Micros): Value =>
  distinct(valueOf(readQuery(query), store, now));

function distinct(value: Value): Value {
  if (typeof value === "number" || isMatrix(value)) return value;
  if (new Set(value.map(({ labels }) => textOf(labels))).size === value.length) return value;
  throw new Refusal("vector cannot contain metrics with the same labelset");
}

function valueOf(node: Node, store: Store, now: Micros): Value {
  const [first = NOTHING, last = NOTHING] = [node.parts[0], node.parts.at(-1)];
  const of = (inner: Node): Value => distinct(valueOf(inner, store, now));
  const given = part(node, "FunctionCallBody")?.parts ?? [];
  switch (node.kind) {
    case "NumberDurationLiteral":
      return secondsOf(node);
    case "ParenExpr":
      return of(first);
    case "VectorSelector":
      return store
        .select(fitting(node), now)
        .map(({ labels, points }) => ({ labels, value: points.at(-1)?.[1] ?? 0 }));
    case "MatrixSelector": {
      const span = secondsOf(last) * SECOND;
      if (!(span > 0)) throw new Refusal("parse error: duration must be greater than 0");
      return { series: store.select(fitting(first), now, span), from: now - span, to: now };
    }
    case "OffsetExpr":
      if (first.kind !== "MatrixSelector") fitting(first);
      return valueOf(first, store, now - secondsOf(last) * SECOND);
    case "UnaryExpr":
      return first.text === "+" ? of(last) : binary(NOTHING, "*", -1, of(last));
    case "BinaryExpr": {
      const [sign, left] = [node.parts[1]?.text.toLowerCase() ?? "", of(first)];
      // `^` binds more tightly than unary minus.
      if (sign === "^" && typeof left === "number" && first.text.startsWith("-"))
        return binary(NOTHING, "*", -1, binary(node, sign, -left, of(last)));
      return binary(node, sign, left, of(last));
    }
    case "AggregateExpr":
      return aggregate(first.text.toLowerCase(), part(node, "AggregateModifier"), given.map(of));
    case "FunctionCall":
      return first.text === "time" && given.length === 0 ? unixOf(now) : call(first.text, given, of);
    default:
      throw new Beyond(node.kind === "SubqueryExpr" ? "subqueries" : `the expression ${node.text}`);
  }
}

function binary(node: Node, sign: string, left: Value, right: Value): Value {
  if (isMatrix(left) || isMatrix(right))
    throw new Refusal("parse error: binary expression must contain only scalar and instant vector types");
  if (part(node, "FillModifier") !== undefined) throw new Beyond("fill");
  const [how, names, side, taken] = part(node, "MatchingModifierClause")?.parts ?? [];
  const many = side && (side.kind === "GroupLeft" ? "left" : "right");
  if (namesIn(names).length > 0 && (typeof left === "number" || typeof right === "number"))
    throw new Refusal("parse error: vector matching only allowed between instant vectors");
  if (many !== undefined && /^(?:and|or|unless)$/.test(sign))
    throw new Refusal(`parse error: no grouping allowed for "${sign}" operation`);
  const [isBool, isOn] = [part(node, "BoolModifier") !== undefined, how?.kind === "On"];
  return operate({ sign, isBool, isOn, names: namesIn(names), many, taken: namesIn(taken) }, left, right);
}

function aggregate(name: string, modifier: Node | undefined, given: readonly Value[]): Vector {
  const [fold, [count], ranks] = [own(FOLDS, name), given, name === "topk" || name === "bottomk"];
  if (fold === undefined && !ranks) throw new Beyond(`the aggregation ${name}`);
  if (given.length !== (ranks ? 2 : 1) || (ranks && typeof count !== "number"))
    throw new Refusal("parse error: wrong arguments for aggregate expression provided");
  const [names, only] = [namesIn(part(modifier, "GroupingLabels")), part(modifier, "Without") === undefined];
  const groups = new Map<string, { readonly labels: Labels; readonly members: Sample[] }>();
  for (const sample of vectorOf(given.at(-1) ?? [], "aggregation expression")) {
    const labels = chosen(sample.labels, names, only);
    const group = groups.get(textOf(labels)) ?? { labels, members: [] };
    groups.set(textOf(labels), group);
    group.members.push(sample);
  }
  return [...groups.values()].flatMap(({ labels, members }) =>
    fold === undefined
      ? sorted(members, name === "topk" ? -1 : 1).slice(0, Math.max(0, Number(count)))
      : [{ labels, value: fold(members.map(({ value }) => value)) }],
  );
}

function call(name: string, given: readonly Node[], of: (node: Node) => Value): Value {
  const [overTime, each, where] = [own(OVER_TIME, name), own(EACH, name), `call to function "${name}"`];
  if (!overTime && !each && !/^(?:absent|scalar|sort|sort_desc|vector)$/.test(name))
    throw new Beyond(`the function ${name}`);
  const [node] = given;
  if (name === "round" && given.length === 2) throw new Beyond("round to a multiple");
  if (node === undefined || given.length > 1)
    throw new Refusal(`parse error: expected 1 argument(s) in call to "${name}", got ${given.length}`);
  const value = of(node);
  if (overTime !== undefined) {
    if (!isMatrix(value)) throw mistyped("range vector", where, value);
    return value.series.flatMap(({ labels, points }) => {
      const made = overTime(points, value.from, value.to);
      return made === undefined ? [] : [{ labels: nameless(labels), value: made }];
    });
  }
  if (name === "vector") {
    if (typeof value !== "number") throw mistyped("scalar", where, value);
    return [{ labels: {}, value }];
  }
  const vector = vectorOf(value, where);
  if (each !== undefined)
    return vector.map((one) => ({ labels: nameless(one.labels), value: each(one.value) }));
  if (name === "scalar") return vector.length === 1 ? (vector[0]?.value ?? NaN) : NaN;
  if (name !== "absent") return sorted(vector, name === "sort" ? 1 : -1);
  let selector = node;
  while (/^(?:Paren|Offset)Expr$/.test(selector.kind)) selector = selector.parts[0] ?? NOTHING;
  const matchers = matchersOf(selector);
  const known = matchers.flatMap(([label, sign, text]) =>
    sign === "=" && matchers.filter(([other]) => other === label).length === 1
      ? [[label, text] as const]
      : [],
  );
  return vector.length > 0 ? [] : [{ labels: nameless(Object.fromEntries(known)), value: 1 }];
}
