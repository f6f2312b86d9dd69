/** Finds the files that a chart or a kustomization in the folder reads, and that are no manifests by themselves. */
import { readYaml } from "../../../kubernetes/api/text/yaml";
import type { ManifestFile, ToolInput } from "../../../shared/contracts/manifests";
import { memoize } from "../../../shared/data/memoize";
import { at, isRecord, listIn, textsIn } from "../../../shared/data/record";
import { KUSTOMIZATION_FILE } from "../../../shared/kubernetes/kustomization-file";
import { baseName, directoryOf, resolvePath } from "../../../shared/text/path";

const CHART_PART = /^(?:Chart\.yaml|values[^/]*\.(?:ya?ml|json)|(?:templates|charts|ci)\/.*)$/;
/** The keys of a kustomization that only list whole objects, or that complete none. */
const INERT = new Set([
  "apiVersion",
  "kind",
  "metadata",
  "resources",
  "bases",
  "namespace",
  "namePrefix",
  "nameSuffix",
]);

function readKustomization(text: string): {
  readonly inputs: readonly string[];
  readonly completes: boolean;
} {
  const read = readYaml(text);
  const value = read.ok && isRecord(read.value) ? read.value : {};
  const itemsOf = (...keys: readonly string[]): unknown[] => keys.flatMap((key) => listIn(value[key]));
  const inputs = textsIn([
    ...itemsOf("patches", "patchesStrategicMerge", "transformers", "generators", "configurations", "crds"),
    ...itemsOf("patches", "patchesJson6902", "replacements").map((item) => at(item, "path")),
    ...itemsOf("configMapGenerator", "secretGenerator").flatMap((item) => listIn(at(item, "files"))),
    ...itemsOf("helmCharts").map((item) => at(item, "valuesFile")),
    at(value, "openapi.path"),
  ]);
  // A generator's file may be written as KEY=PATH.
  const paths = inputs.map((input) => input.slice(input.indexOf("=") + 1));
  return { inputs: paths, completes: Object.keys(value).some((key) => !INERT.has(key)) };
}

const kustomizationIn = memoize(32, readKustomization);

export interface FolderTools {
  readonly toolOf: (name: string) => ToolInput["tool"] | undefined;
  /** Kustomize may rename the objects, and alternative overlays may define the same one. */
  readonly hasKustomization: boolean;
  /** A kustomization may add the fields that an object lacks, such as its selector. */
  readonly completesObjects: boolean;
}

export function folderTools(files: readonly ManifestFile[]): FolderTools {
  const charts = files
    .filter(({ name }) => baseName(name) === "Chart.yaml")
    .map(({ name }) => directoryOf(name));
  const inputs = new Set<string>();
  let completesObjects = false;
  for (const { name, text } of files) {
    if (!KUSTOMIZATION_FILE.test(baseName(name))) continue;
    const kustomization = kustomizationIn(text);
    completesObjects ||= kustomization.completes;
    for (const path of [baseName(name), ...kustomization.inputs])
      inputs.add(resolvePath(`/${directoryOf(name)}`, path));
  }
  const toolOf = (name: string): ToolInput["tool"] | undefined => {
    if (inputs.has(`/${name}`)) return "kustomize";
    return charts.some((chart) => name.startsWith(chart) && CHART_PART.test(name.slice(chart.length)))
      ? "helm"
      : undefined;
  };
  return { toolOf, hasKustomization: inputs.size > 0, completesObjects };
}
