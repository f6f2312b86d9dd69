/** Reads and validates kustomization files (kustomize `api/types/kustomization.go`). */
import { isRecord } from "../../../shared/data/record";
import { readYaml } from "../../../kubernetes/api/text/yaml";
import { fail } from "../cli/failure";
import { goQuote } from "../cli/quote";
import { type Dict } from "./resource";

const FILES = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

const FIELDS: ReadonlySet<string> = new Set([
  ..."apiVersion kind metadata resources bases components namePrefix nameSuffix namespace commonLabels".split(
    " ",
  ),
  ..."labels commonAnnotations images replicas patches patchesStrategicMerge patchesJson6902".split(" "),
  ..."configMapGenerator secretGenerator generatorOptions replacements sortOptions vars transformers helmCharts".split(
    " ",
  ),
]);
const NOT_SIMULATED: ReadonlySet<string> = new Set(
  (
    "crds configurations generators validators openapi buildMetadata helmGlobals " +
    "helmChartInflationGenerator"
  ).split(" "),
);
/** Deprecated fields and their replacements. */
const DEPRECATED: readonly (readonly [string, string])[] = [
  ["commonLabels", "labels"],
  ["bases", "resources"],
  ["patchesJson6902", "patches"],
  ["patchesStrategicMerge", "patches"],
  ["vars", "replacements"],
];

export interface Folder {
  read(path: string): string | undefined;
  list(path: string): readonly string[] | undefined;
  /** Prints a warning to stderr. */
  warn(text: string): void;
}

/** @throws Failure if the kustomization file is missing or invalid */
export function readKustomization(files: Folder, folder: string): Dict {
  const texts = FILES.map((name) => files.read(`${folder}/${name}`)).filter((text) => text !== undefined);
  const [text] = texts;
  if (text === undefined) {
    const names = "'kustomization.yaml', 'kustomization.yml' or 'Kustomization'";
    throw fail(`unable to find one of ${names} in directory '${folder}'`);
  }
  if (texts.length > 1) throw fail(`Found multiple kustomization files under: ${folder}\n`);
  const read = readYaml(text);
  if (!read.ok) throw fail(`invalid Kustomization: error converting YAML to JSON: ${read.error}`);
  const { value } = read;
  if (value === null || value === undefined) throw fail("kustomization.yaml is empty");
  if (!isRecord(value))
    throw fail("invalid Kustomization: json: cannot unmarshal into Go value of type types.Kustomization");
  for (const field of Object.keys(value)) {
    if (NOT_SIMULATED.has(field))
      throw fail(`Kubarium's kustomize does not support the field ${goQuote(field)} yet`);
    if (!FIELDS.has(field)) throw fail(`invalid Kustomization: json: unknown field ${goQuote(field)}`);
  }
  for (const [old, fresh] of DEPRECATED) {
    if (value[old] === undefined) continue;
    const fix = "Run 'kustomize edit fix' to update your Kustomization automatically.";
    files.warn(`# Warning: '${old}' is deprecated. Please use '${fresh}' instead. ${fix}\n`);
  }
  return value;
}

/** Returns a list field. @throws Failure if it has another type */
export function listOf(kustomization: Dict, field: string): readonly unknown[] {
  const value = kustomization[field];
  if (value === undefined || value === null) return [];
  if (Array.isArray(value)) return value as unknown[];
  throw fail(`invalid Kustomization: json: cannot unmarshal ${typeof value} into Go struct field .${field}`);
}

/** Like `listOf`, but requires the items to be objects. */
export function dictsOf(kustomization: Dict, field: string): readonly Dict[] {
  return listOf(kustomization, field).map((value) => {
    if (isRecord(value)) return value;
    throw fail(
      `invalid Kustomization: json: cannot unmarshal ${typeof value} into Go struct field .${field}`,
    );
  });
}

export function textsOf(object: Dict, field: string): Readonly<Record<string, string>> {
  const value = object[field];
  return isRecord(value) ? Object.fromEntries(Object.entries(value).map(([k, v]) => [k, String(v)])) : {};
}
