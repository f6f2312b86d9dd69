/** Finds the Helm chart in a folder by the names of its files, and reads no YAML. */
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { CHART_FILE, chartFolders } from "../../../../shared/kubernetes/chart-folders";
import { baseName, directoryOf } from "../../../../shared/text/path";

export interface ChartLayout {
  /** The chart's directory with a trailing slash, or "" for the folder itself. */
  readonly root: string;
  /** Undefined if the templates have no `Chart.yaml`. */
  readonly metadata: ManifestFile | undefined;
  /** The `Chart.yaml` of each further chart that is no subchart. */
  readonly others: readonly string[];
}

const TEMPLATE = /^((?:[^/]+\/)*?)templates\/.*\.(?:ya?ml|tpl)$/;
/** Other tools use braces too, but not these names. */
const HELM_OBJECT = /\{\{[^{}]{0,200}?\.(?:Values|Release|Chart)\b/;
/** Many charts have a value `kind`, so that key alone makes no object. */
const OBJECT_KEYS = [/^\uFEFF?apiVersion:/m, /^\uFEFF?kind:/m];
const NO_VALUES = /(?:^|\/)(?:\.|Chart\.|(?:templates|crds)\/)/;
/** Only at the chart's root, since `env/test/` may hold values. */
const FOREIGN_DIRECTORIES = ["charts/", "test/", "tests/", "unittest/", "unittests/"];

export const isTemplate = (name: string): boolean => /(?:^|\/)templates\//.test(name);

export const byDepth = (a: string, b: string): number => a.split("/").length - b.split("/").length;

export function chartLayout(files: readonly ManifestFile[]): ChartLayout | undefined {
  const found = files.filter(({ name }) => baseName(name) === CHART_FILE);
  const [first] = found.toSorted((a, b) => byDepth(a.name, b.name));
  const isSubchartOf = (root: string, name: string): boolean => name.startsWith(`${root}charts/`);
  const implied = files.flatMap(({ name, text }) => {
    const root = TEMPLATE.exec(name)?.[1];
    const lacksMetadata = root !== undefined && found.every((one) => isSubchartOf(root, one.name));
    return lacksMetadata && HELM_OBJECT.test(text) ? root : [];
  });
  const [bare] = implied.toSorted(byDepth);
  if (bare !== undefined) return { root: bare, metadata: undefined, others: [] };
  if (first === undefined) return undefined;
  const root = directoryOf(first.name);
  const others = chartFolders(found.map(({ name }) => name)).filter((folder) => folder !== root);
  return { root, metadata: first, others: others.map((folder) => folder + CHART_FILE) };
}

export const describesObject = ({ text }: ManifestFile): boolean =>
  OBJECT_KEYS.every((key) => key.test(text));

/** The files that can follow `-f`. They may lie beside the chart. */
export function valuesFilesOf(
  files: readonly ManifestFile[],
  { root, others }: ChartLayout,
): readonly string[] {
  const foreign = [...FOREIGN_DIRECTORIES.map((one) => root + one), ...others.map(directoryOf)];
  return files
    .filter(({ name }) => /\.ya?ml$/.test(name) && name !== `${root}values.yaml`)
    .filter(({ name }) => !NO_VALUES.test(name.startsWith(root) ? name.slice(root.length) : name))
    .filter((file) => !foreign.some((one) => file.name.startsWith(one)) && !describesObject(file))
    .map(({ name }) => name);
}

/** Within a chart, the most telling file comes first. */
const FIRST_TABS = [
  /^templates\/deployment\.ya?ml$/,
  /^templates\/.*(?:deployment|statefulset)\.ya?ml$/,
  /^templates\/[^_].*\.ya?ml$/,
  /^values\.yaml$/,
  /^Chart\.yaml$/,
];

/** The tab on which a folder opens. */
export function firstTab(files: readonly ManifestFile[]): ManifestFile | undefined {
  const root = chartLayout(files)?.root;
  if (root === undefined) return files[0];
  const own = files.filter(({ name }) => name.startsWith(root));
  return FIRST_TABS.flatMap((pattern) => own.filter(({ name }) => pattern.test(name.slice(root.length))))[0];
}
