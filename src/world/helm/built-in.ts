/** The charts of the simulated repositories, which have fewer values than the public charts of their names. */
import { isRecord, parseValuePath, textIn } from "../kit/shared";
import type { Chart } from "./chart";
import { SIMPLIFIED } from "./repositories";
import { describeRender } from "./sources/describe";
import type { RenderTrace } from "./sources/trace";
import type { ValueLayer } from "./values";

const isBuiltIn = ({ metadata: { annotations } }: Chart): boolean =>
  isRecord(annotations) && SIMPLIFIED in annotations;

/** @param chart with its enabled subcharts, under their aliases */
export const includesBuiltIn = (chart: Chart): boolean =>
  isBuiltIn(chart) || chart.charts.some(includesBuiltIn);

/** The innermost chart to which a value is addressed. */
function ownerOf(chart: Chart, [key, ...rest]: readonly unknown[]): Chart {
  const inner = chart.charts.find(({ metadata }) => metadata["name"] === key);
  return inner === undefined ? chart : ownerOf(inner, rest);
}

/**
 * Names the values that the user gave to a built-in chart, and that none of its templates read. For the user's own
 * chart, Helm stays silent about those.
 */
export function ignoredValuesWarning(chart: Chart, given: readonly ValueLayer[], trace: RenderTrace): string {
  // The values.yaml of the user's chart gives values to its subcharts, too.
  const own: ValueLayer = { kind: "file", name: "values.yaml", text: chart.source?.values ?? "" };
  const layers = isBuiltIn(chart) ? given : [own, ...given];
  if (layers.length === 0) return "";
  const { values } = describeRender({ chart, release: "", layers, trace, failure: undefined });
  const ignored = Map.groupBy(
    values.filter(({ isUsed }) => !isUsed),
    ({ path }) => ownerOf(chart, parseValuePath(path)),
  );
  return [...ignored]
    .filter(([owner]) => isBuiltIn(owner))
    .map(
      ([{ metadata }, unused]) =>
        `WARNING: Kubarium's simplified chart "${textIn(metadata, "name")}" did not use these values: ` +
        `${unused.map(({ path }) => path).join(", ")}\n` +
        "The real chart may use them. `helm show values` lists the values of this one.\n",
    )
    .join("");
}
