/** Resolves the enabled subcharts, their aliases and their values. */
import { isGoMap } from "../kit/api";
import { fail } from "../kit/kubectl";
import { own, recordsIn, textsIn } from "../kit/shared";
import { nameOf, type Chart } from "./chart";
import { textOf } from "./functions/text";
import { valueAt } from "./value-path";
import { coalesce, mapOf, overlay, type Values } from "./values";

/** Limits the subchart count, which nested aliases can increase exponentially. */
const MAX_CHARTS = 1000;

const keysOf = (path: unknown): string[] => textOf(path).trim().split(".").filter(Boolean);

/** With `condition: a.b,c.d`, the first path that is set decides. Otherwise, any true tag enables the subchart. */
function isWanted(dependency: Values, values: Values, tags: Values): boolean {
  const said = (all: readonly unknown[]): boolean[] => all.filter((one) => typeof one === "boolean");
  const paths = textOf(dependency["condition"]).split(",");
  const tagged = said(textsIn(dependency["tags"]).map((tag) => own(tags, tag)));
  return (
    said(paths.map((path) => valueAt(values, keysOf(path))))[0] ??
    (tagged.length === 0 || tagged.includes(true))
  );
}

/** Resolves `import-values`: keys of the subchart's `exports`, or child-to-parent path mappings. */
function imported({ "import-values": wishes }: Values, values: Values): Values {
  return (Array.isArray(wishes) ? wishes : []).reduce((made: Values, wish: unknown) => {
    const { child, parent } = isGoMap(wish) ? wish : { child: `exports.${textOf(wish)}`, parent: "" };
    const taken = mapOf(valueAt(values, keysOf(child)));
    return overlay(
      made,
      keysOf(parent).reduceRight((inner, key) => ({ [key]: inner }), taken),
    );
  }, {});
}

/** An empty default counts as missing. Under the key of a subchart, it stays, to remove that subchart's default. */
const withoutNulls = (values: Values, subcharts: readonly unknown[] = []): Values =>
  Object.fromEntries(
    Object.entries(values)
      .filter(([, value]) => value !== null)
      .map(([key, value]) => [key, isGoMap(value) && !subcharts.includes(key) ? withoutNulls(value) : value]),
  );

/** Keeps only enabled subcharts, once per alias, and nests their values under those names. */
export function resolveSubcharts(
  chart: Chart,
  given: Values,
  outerTags?: Values,
  all = { charts: 0 },
): Chart {
  if (++all.charts > MAX_CHARTS) throw fail(`Kubarium renders up to ${MAX_CHARTS} charts in one`);
  const listed = recordsIn(chart.metadata["dependencies"]);
  const subcharts = [...chart.charts.map(nameOf), ...listed.map(({ alias }) => alias)];
  let values = coalesce(withoutNulls(chart.values, subcharts), given);
  const tags = outerTags ?? mapOf(values["tags"]);
  const charts: Chart[] = [];
  for (const inner of chart.charts) {
    const entries = listed.filter(({ name }) => name === nameOf(inner));
    for (const dependency of entries.length === 0 ? [{}] : entries) {
      const name = textOf(own(dependency, "alias") ?? nameOf(inner));
      const global = { global: mapOf(values["global"]) };
      const renamed = { ...inner, metadata: { ...inner.metadata, name } };
      const made = resolveSubcharts(renamed, overlay(mapOf(own(values, name)), global), tags, all);
      const withIt = { ...values, [name]: made.values };
      if (!isWanted(dependency, withIt, tags)) continue;
      values = overlay(imported(dependency, made.values), withIt);
      charts.push(made);
    }
  }
  return { ...chart, values, charts };
}
