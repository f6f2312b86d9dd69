/** Runs all rules on one chart, in Helm's order (`chart/v2/lint/lint.go`). */
import { Failure } from "../../kit/kubectl";
import { recordsIn } from "../../kit/shared";
import { missingIn } from "../actions";
import type { ChartDisk } from "../archives";
import { nameOf, readChart, type Chart } from "../chart";
import { ChartFailure } from "../chart-failure";
import { readStruct } from "../go-struct";
import { render, type RenderContext } from "../render";
import { schemaErrors } from "../schema";
import { resolveSubcharts } from "../subcharts";
import { coalesce, type Values } from "../values";
import { chartFileVerdicts } from "./chart-file";
import { findingsIn, type Finding, type Verdict } from "./finding";
import { crdFindings, templateFindings } from "./objects";

export interface LintOptions extends Pick<RenderContext, "version" | "serves" | "skipsSchemas"> {
  readonly values: Values;
  readonly namespace: string;
  /** Gets Helm's log lines about `required` and `fail`, which do not stop a lint. */
  readonly log: (line: string) => void;
}

/** @returns the result, or the message of the failure */
function attempt<T extends object>(work: () => T): T | string {
  try {
    return work();
  } catch (e) {
    if (!(e instanceof Failure)) throw e;
    return e instanceof ChartFailure && e.fault.kind !== "schema" ? e.summary : e.message;
  }
}

function valuesVerdict(text: string | undefined, schema: string | undefined, options: LintOptions): Verdict {
  if (text === undefined) return ["INFO", "file does not exist"];
  const read = readStruct(text, { type: "common.Values", map: "any" });
  if (!read.ok) return ["ERROR", `unable to parse YAML: ${read.error}`];
  const values = coalesce(read.value.fields, options.values);
  return ["ERROR", options.skipsSchemas !== true && (schemaErrors(schema, values) || undefined)];
}

function renderedFindings(chart: Chart, { values, namespace, log, ...cluster }: LintOptions): Finding[] {
  const release = {
    Name: "test-release",
    Namespace: namespace,
    Revision: 0,
    IsInstall: false,
    IsUpgrade: false,
    Service: "Helm",
  } as const;
  try {
    resolveSubcharts(chart, values);
  } catch (e) {
    // Helm silently skips the templates if a subchart's values are no map.
    if (e instanceof ChartFailure) return [];
  }
  const pages = attempt(() => render(chart, values, { ...cluster, release, lintLog: log }));
  if (typeof pages === "string") return findingsIn("templates/", [["ERROR", pages]]);
  return templateFindings(chart, pages, cluster.version);
}

function dependencyVerdicts(chart: Chart): readonly Verdict[] {
  const declared = new Set(recordsIn(chart.metadata["dependencies"]).map(({ name }) => name));
  const undeclared = chart.charts.map(nameOf).filter((name) => !declared.has(name));
  const missing = missingIn(chart);
  return [
    [
      "ERROR",
      undeclared.length > 0 && `chart metadata is missing these dependencies: ${undeclared.join(",")}`,
    ],
    ["WARNING", missing.length > 0 && `chart directory is missing these dependencies: ${missing.join(",")}`],
  ];
}

/** @param folder an absolute path that has a `Chart.yaml` */
export function lintChart(disk: ChartDisk, folder: string, options: LintOptions): readonly Finding[] {
  const read = (name: string): string | undefined => disk.files.read(`${folder}/${name}`);
  const has = (name: string): boolean => disk.files.list(`${folder}/${name}`) !== undefined;
  const chart = attempt(() => readChart(disk, folder));
  const inFolder = (name: string, check: (loaded: Chart) => Finding[]): Finding[] =>
    typeof chart === "string" ? findingsIn(`${name}/`, [["ERROR", chart]]) : check(chart);
  return [
    ...findingsIn("Chart.yaml", chartFileVerdicts(read("Chart.yaml") ?? "")),
    ...findingsIn("values.yaml", [valuesVerdict(read("values.yaml"), read("values.schema.json"), options)]),
    ...(has("templates")
      ? inFolder("templates", (loaded) => renderedFindings(loaded, options))
      : findingsIn("templates/", [["WARNING", "directory does not exist"]])),
    ...(typeof chart === "string"
      ? findingsIn("", [["ERROR", `unable to load chart\n\t${chart}`]])
      : findingsIn(folder, dependencyVerdicts(chart))),
    ...(has("crds") ? inFolder("crds", crdFindings) : []),
  ];
}
