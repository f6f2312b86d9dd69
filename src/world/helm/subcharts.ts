/** Resolves the enabled subcharts, their aliases and their values, as Helm does (`dependencies.go`). */
import { goText, isGoMap, withFloats } from "../kit/api";
import { fail } from "../kit/kubectl";
import { compareText, listIn, own, recordsIn, textIn, textsIn } from "../kit/shared";
import { nameOf, type Chart } from "./chart";
import { ChartFailure } from "./chart-failure";
import { inRange } from "./functions/versions";
import { goTypeOf } from "./go-struct";
import { valueAt } from "./value-path";
import { coalesce, mapOf, type Values } from "./values";

/** Limits the subchart count, which nested aliases can increase exponentially. */
const MAX_CHARTS = 1000;

/** One pass that merges the values of a chart and its subcharts. */
interface Pass {
  readonly keepsNulls: boolean;
  /** Precedes an error's message. */
  readonly context: string;
}

const DEPENDENCIES = "chart dependencies processing failed: ";

const withoutNulls = (values: Values): Values =>
  Object.fromEntries(
    Object.entries(values)
      .filter(([, value]) => value !== null)
      .map(([key, value]) => [key, isGoMap(value) ? withoutNulls(value) : value]),
  );

/** An empty default counts as missing. Under the key of a subchart, `null` stays, to remove that subchart's default. */
function withDefaults({ values, charts }: Chart, given: Values, { keepsNulls }: Pass): Values {
  if (keepsNulls) return coalesce(values, given, true);
  const made = new Map(Object.entries({ ...withoutNulls(values), ...given }));
  for (const [key, value] of Object.entries(given)) {
    const below = own(values, key);
    if (value === null && below !== undefined) made.delete(key);
    if (!isGoMap(value) || !isGoMap(below)) continue;
    const isSubchart = charts.some((inner) => nameOf(inner) === key);
    made.set(key, coalesce(isSubchart ? below : withoutNulls(below), value, isSubchart));
  }
  return Object.fromEntries(made);
}

/** The parent's global values win, except where only one of the two is a map. */
function withGlobals(values: Values, parent: Values): Values {
  const [{ global: inner = {} }, { global: outer = {} }] = [values, parent];
  if (!isGoMap(inner) || !isGoMap(outer)) return values;
  const fitting = Object.entries(outer).filter(
    ([key, value]) => !Object.hasOwn(inner, key) || isGoMap(inner[key]) === isGoMap(value),
  );
  return { ...values, global: coalesce(inner, Object.fromEntries(fitting), true) };
}

/** Go's `%t`, with which Helm prints a value of any type. */
function asBoolean(value: unknown): string {
  if (typeof value === "boolean") return String(value);
  if (value === null) return "%!t(<nil>)";
  const member = (one: unknown): string => (one === null ? "<nil>" : asBoolean(one));
  if (Array.isArray(value)) return `[${value.map(member).join(" ")}]`;
  if (!isGoMap(value)) return `%!t(${goTypeOf(value)}=${goText(withFloats(value))})`;
  const keys = Object.keys(value).sort(compareText);
  return `map[${keys.map((key) => `${member(key)}:${member(value[key])}`).join(" ")}]`;
}

/** Merges values over a chart's defaults, and nests each subchart's under its name. */
function merged(chart: Chart, given: Values, pass: Pass, path: readonly string[] = []): Values {
  const outer = withDefaults(chart, given, pass);
  const values = new Map(Object.entries(outer));
  for (const inner of chart.charts) {
    const name = nameOf(inner);
    const mine = values.has(name) ? values.get(name) : {};
    if (!isGoMap(mine))
      throw new ChartFailure(`${pass.context}type mismatch on ${name}: ${asBoolean(mine)}`, {
        kind: "values",
        value: [...path, name],
      });
    values.set(name, merged(inner, withGlobals(mine, outer), pass, [...path, name]));
  }
  return Object.fromEntries(values);
}

const aliasOf = (dependency: Values): string => textIn(dependency, "alias") || textIn(dependency, "name");

/** With `condition: a.b,c.d`, the first path to a boolean decides. Otherwise, any true tag enables the subchart. */
function isWanted(dependency: Values, values: Values, path: readonly string[]): boolean {
  const said = (all: readonly unknown[]): boolean[] => all.filter((one) => typeof one === "boolean");
  const conditions = textIn(dependency, "condition").trim().split(",");
  const tagged = said(textsIn(dependency["tags"]).map((tag) => valueAt(values, ["tags", tag])));
  return (
    said(conditions.map((one) => valueAt(values, [...path, ...one.split(".")])))[0] ??
    (tagged.length === 0 || tagged.includes(true))
  );
}

const countOf = ({ charts }: Chart): number => charts.reduce((sum, inner) => sum + countOf(inner), 1);

/** Keeps only enabled subcharts, once per alias. One of another version than the listed one gets no alias. */
function withEnabled(chart: Chart, given: Values, path: readonly string[], all: { charts: number }): Chart {
  const isListing = "dependencies" in chart.metadata;
  all.charts += isListing ? 1 : countOf(chart);
  if (all.charts > MAX_CHARTS) throw fail(`Kubarium renders up to ${MAX_CHARTS} charts in one`);
  if (!isListing) return chart;
  const listed = recordsIn(chart.metadata["dependencies"]);
  const isMeant = (dependency: Values, { metadata }: Chart): boolean =>
    dependency["name"] === metadata["name"] &&
    inRange(textIn(dependency, "version"), textIn(metadata, "version")) === true;
  const charts = [
    ...chart.charts.filter((inner) => !listed.some((dependency) => isMeant(dependency, inner))),
    ...listed.flatMap((dependency) => {
      const inner = chart.charts.find((one) => isMeant(dependency, one));
      return inner ? [{ ...inner, metadata: { ...inner.metadata, name: aliasOf(dependency) } }] : [];
    }),
  ];
  const values = merged({ ...chart, charts }, given, { keepsNulls: false, context: DEPENDENCIES });
  const disabled = new Set(listed.filter((one) => !isWanted(one, values, path)).map(aliasOf));
  return {
    ...chart,
    charts: charts
      .filter((inner) => !disabled.has(nameOf(inner)))
      .map((inner) => withEnabled(inner, values, [...path, nameOf(inner)], all)),
  };
}

/** Resolves `import-values`: keys of `exports`, or paths in child and parent. Only defaults are imported. */
function withImports(outer: Chart): Chart {
  const chart = { ...outer, charts: outer.charts.map(withImports) };
  if (!("dependencies" in chart.metadata)) return chart;
  const defaults = merged(chart, {}, { keepsNulls: true, context: DEPENDENCIES });
  let imported: Values = {};
  for (const dependency of recordsIn(chart.metadata["dependencies"])) {
    const name = aliasOf(dependency);
    if (!chart.charts.some((inner) => nameOf(inner) === name)) continue;
    for (const wish of listIn(dependency["import-values"])) {
      const { child, parent } = isGoMap(wish) ? wish : { child: `exports.${goText(wish)}`, parent: "." };
      const taken = valueAt(defaults, [name, ...goText(child).split(".")]);
      if (!isGoMap(taken)) continue;
      const keys = parent === "." ? [] : goText(parent).split(".");
      const placed = keys.reduceRight((inner, key) => ({ [key]: inner }), taken);
      imported = coalesce(placed, imported, true);
    }
  }
  return { ...chart, values: coalesce(imported, defaults, true) };
}

const withValues = (chart: Chart, values: Values): Chart => ({
  ...chart,
  values,
  charts: chart.charts.map((inner) => withValues(inner, mapOf(own(values, nameOf(inner))))),
});

/** The chart with its enabled subcharts, each with the values that its templates get. */
export function resolveSubcharts(chart: Chart, given: Values): Chart {
  const whole = withImports(withEnabled(chart, given, [], { charts: 0 }));
  return withValues(whole, merged(whole, given, { keepsNulls: false, context: "" }));
}
