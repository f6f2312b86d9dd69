/** Loads charts from disk: templates, values and subcharts. */
import { readYaml } from "../kit/api";
import { bare, fail, resolvePath } from "../kit/kubectl";
import { isRecord } from "../kit/shared";
import type { ProgramIo } from "../kit/shell";
import { filesOf, unpacked } from "./archives";
import { textOf } from "./functions/text";
import { unpack } from "./repositories";
import { readValues, type Values } from "./values";

export interface ChartFile {
  /** The path within the chart, e.g. `templates/service.yaml`. */
  readonly name: string;
  readonly text: string;
}

export interface Chart {
  /** `Chart.yaml`. */
  readonly metadata: Values;
  readonly values: Values;
  /** `values.schema.json`. */
  readonly schema?: string | undefined;
  readonly templates: readonly ChartFile[];
  /** CRDs, which are installed first and are not templated. */
  readonly kinds: readonly ChartFile[];
  readonly files: readonly ChartFile[];
  readonly charts: readonly Chart[];
}

export const nameOf = (chart: Chart): string => textOf(chart.metadata["name"] ?? "");

/** Error for unsupported chart sources, with the alternatives. */
const NO_REPOSITORIES =
  "this cannot be had here: helm takes charts from repositories (helm repo add), and archives that end in .tgz.\n" +
  "Your own Helm works with this cluster: click the plug in the top bar, paste the line that it shows into your\n" +
  "own shell, and run helm there. Here, helm knows the charts on this disk: try helm create shop";

/** Loads the chart specified by an argument. @throws Failure if it is not found */
export const loadChart = (io: ProgramIo, argument: string, version = ""): Chart =>
  readChart(io, chartFolder(io, argument, version));

/** Returns a chart's directory, unpacking it first if it comes from a repository. */
export function chartFolder(io: ProgramIo, argument: string, version = ""): string {
  const folder = resolvePath(io, argument);
  if (io.files.list(folder) !== undefined) return folder;
  if (io.files.content(folder) !== undefined) {
    const chart = unpacked(io, folder);
    if (chart === undefined) throw fail(`file '${argument}' does not appear to be a gzipped archive`);
    return chart;
  }
  if (/^\w+:\/\//.test(argument)) throw bare(`Error: ${NO_REPOSITORIES}`);
  if (/^[\w-]+\/[\w-]+$/.test(argument)) return unpack(io, argument, version);
  throw fail(`path ${JSON.stringify(argument)} not found`);
}

function readChart(io: ProgramIo, folder: string): Chart {
  const text = io.files.read(`${folder}/Chart.yaml`);
  if (text === undefined) throw fail("Chart.yaml file is missing");
  const read = readYaml(text);
  if (!read.ok) throw fail(`cannot load Chart.yaml: error converting YAML to JSON: ${read.error}`);
  const metadata = isRecord(read.value) ? read.value : {};
  for (const key of ["name", "version"])
    if (metadata[key] === undefined) throw fail(`validation: chart.metadata.${key} is required`);
  const version = String(metadata["version"]);
  if (!/^v?\d+(?:\.\d+){0,2}(?:-[\da-z.-]+)?(?:\+[\da-z.-]+)?$/i.test(version))
    throw fail(`validation: chart.metadata.version ${JSON.stringify(version)} is invalid`);
  const all = filesOf(io, folder)
    .filter((name) => !name.startsWith("charts/"))
    .map((name) => ({ name, text: io.files.read(`${folder}/${name}`) ?? "" }));
  const under = (place: string): ChartFile[] => all.filter(({ name }) => name.startsWith(place));
  return {
    metadata,
    values: readValues(io.files.read(`${folder}/values.yaml`) ?? "", "values.yaml"),
    schema: io.files.read(`${folder}/values.schema.json`),
    templates: under("templates/"),
    kinds: under("crds/"),
    files: all.filter(
      ({ name }) =>
        !/^(?:templates|crds|charts)\/|^(?:Chart\.yaml|values\.(?:yaml|schema\.json))$/.test(name),
    ),
    charts: (io.files.list(`${folder}/charts`) ?? [])
      .filter((name) => /\/$|\.tgz$/.test(name))
      .map((name) => loadChart(io, `${folder}/charts/${name.replace(/\/$/, "")}`)),
  };
}
