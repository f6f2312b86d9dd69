/** Loads charts from disk: templates, values and subcharts. */
import { yamlErrorLine, yamlLines } from "../kit/api";
import { bare, fail, resolvePath } from "../kit/kubectl";
import type { ProgramIo } from "../kit/shell";
import { filesBelow, filesOf, unpacked, type ChartDisk } from "./archives";
import { ChartFailure } from "./chart-failure";
import { textOf } from "./functions/text";
import { readStruct } from "./go-struct";
import { METADATA, metadataError } from "./metadata";
import { unpack } from "./repositories";
import { loadValues, type Values } from "./values";

export interface ChartFile {
  /** The path within the chart, e.g. `templates/service.yaml`. */
  readonly name: string;
  readonly text: string;
}

export interface Chart {
  /** `Chart.yaml`. */
  readonly metadata: Values;
  readonly values: Values;
  /** The texts of `Chart.yaml` and `values.yaml`, and a subchart's path, such as `charts/db/`. */
  readonly source?: { readonly metadata: string; readonly values: string; readonly path: string };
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
  if (io.files.list(folder) !== undefined || io.files.content(folder) !== undefined)
    return localFolder(io, folder, argument);
  if (/^\w+:\/\//.test(argument)) throw bare(`Error: ${NO_REPOSITORIES}`);
  if (/^[\w-]+\/[\w-]+$/.test(argument)) return unpack(io, argument, version);
  throw fail(`path ${JSON.stringify(argument)} not found`);
}

function localFolder(io: ChartDisk, path: string, argument: string): string {
  const folder = io.files.list(path) === undefined ? unpacked(io, path) : path;
  if (folder === undefined) throw fail(`file '${argument}' does not appear to be a gzipped archive`);
  return folder;
}

/** `requirements.yaml` is where charts of `apiVersion: v1` list their dependencies. It overrides `Chart.yaml`. */
const METADATA_FILES = ["Chart.yaml", "requirements.yaml"];

function readMetadata(texts: ReadonlyMap<string, string>, path: string): Values {
  const failure = (message: string, name: string, line: number): ChartFailure =>
    new ChartFailure(message, { kind: "chart", places: [{ file: path + name, line }] });
  const parts = METADATA_FILES.flatMap((name) => {
    const text = texts.get(name);
    if (text === undefined) return [];
    const read = readStruct(text, METADATA);
    if (!read.ok) throw failure(`cannot load ${name}: ${read.error}`, name, yamlErrorLine(text));
    return [{ name, text, fields: read.value.fields }];
  });
  const [first, second] = parts;
  if (first?.name !== "Chart.yaml")
    throw new ChartFailure("Chart.yaml file is missing", { kind: "chart", places: [] });
  const metadata = { apiVersion: "v1", ...first.fields, ...second?.fields };
  const [field, message] = metadataError(metadata) ?? [];
  if (field === undefined) return metadata;
  const { name, text } = parts.findLast(({ fields }) => field in fields) ?? first;
  throw failure(`validation: ${message}`, name, yamlLines(text).lineOf([field]));
}

const isInSubchart = (name: string): boolean => name.startsWith("charts/") && !name.endsWith(".prov");

/** Each entry of `charts/` must be a chart, unless its name begins with `_` or a dot. */
function readSubcharts(io: ChartDisk, { folder, names, path }: ChartPlace, parent: string): readonly Chart[] {
  const entries = Map.groupBy(names.filter(isInSubchart), (name) => name.split("/")[1] ?? "");
  return [...entries]
    .filter(([entry]) => !/^[_.]/.test(entry))
    .map(([entry, files]) => {
      const prefix = `charts/${entry}/`;
      const at = `${folder}/charts/${entry}`;
      const isPacked = entry.endsWith(".tgz");
      try {
        const inner = isPacked ? unpacked(io, at) : at;
        if (inner === undefined) throw new ChartFailure("gzip: invalid header", { kind: "chart" });
        const within = isPacked ? filesBelow(io, inner) : files.map((name) => name.slice(prefix.length));
        return chartAt(io, { folder: inner, names: within.filter(Boolean), path: path + prefix });
      } catch (e) {
        if (!(e instanceof ChartFailure)) throw e;
        throw new ChartFailure(`error unpacking subchart ${entry} in ${parent}: ${e.message}`, e.fault);
      }
    });
}

interface ChartPlace {
  readonly folder: string;
  /** The files that belong to the chart, with those of its subcharts. */
  readonly names: readonly string[];
  /** A subchart's path within the outermost chart. */
  readonly path: string;
}

/** Files that are not among `.Files`. */
const SPECIAL = /^(?:templates|crds)\/|^(?:Chart\.(?:yaml|lock)|values\.(?:yaml|schema\.json))$/;
const ONLY_V1 = /^requirements\.(?:yaml|lock)$/;

function chartAt(io: ChartDisk, place: ChartPlace): Chart {
  const { folder, names, path } = place;
  const all = names
    .filter((name) => !isInSubchart(name))
    .map((name) => ({ name, text: (io.files.read(`${folder}/${name}`) ?? "").replace(/^\uFEFF/, "") }));
  const texts = new Map(all.map(({ name, text }) => [name, text]));
  const source = { metadata: texts.get("Chart.yaml") ?? "", values: texts.get("values.yaml") ?? "", path };
  const metadata = readMetadata(texts, path);
  const isV1 = metadata["apiVersion"] === "v1";
  return {
    metadata,
    values: loadValues(source.values, `${path}values.yaml`, "cannot load values.yaml"),
    source,
    schema: texts.get("values.schema.json"),
    templates: all.filter(({ name }) => name.startsWith("templates/")),
    kinds: all.filter(({ name }) => name.startsWith("crds/") && /\.(?:ya?ml|json)$/i.test(name)),
    files: all.filter(({ name }) => !SPECIAL.test(name) && (isV1 || !ONLY_V1.test(name))),
    charts: readSubcharts(io, place, textOf(metadata["name"])),
  };
}

/** Only the outermost `.helmignore` applies, also to the files of subcharts. */
export const readChart = (io: ChartDisk, folder: string): Chart =>
  chartAt(io, { folder, names: filesOf(io, folder), path: "" });
