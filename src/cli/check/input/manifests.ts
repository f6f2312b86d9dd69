/** Reads manifest files and the objects in them. */
import { existsSync, statSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { buffer } from "node:stream/consumers";
import { UserError } from "../../../shared/user-error";
import { compareText } from "../../../shared/text/compare";
import { firstPart } from "../../../shared/text/path";
import { isRecord } from "../../../shared/data/record";
import { KUSTOMIZATION_FILE } from "../../../shared/kubernetes/kustomization-file";
import { shellWord } from "../../../shared/text/shell-word";
import { findByName, findKind } from "../../../kubernetes/api/registry";
import { itemsOf, valuesIn } from "../../../kubernetes/api/text/manifest";
import type { Fields } from "../../../engine/twin/reading/objects";
import { textOf } from "../../../engine/twin/reading/text";
import { filesAt } from "../../support/dump-files";

const STANDARD_INPUT: ReadonlySet<string> = new Set(["-", "/dev/stdin", "/dev/fd/0"]);

/** The file name under which standard input is reported. */
export const PIPED = "standard-input.yaml";

export interface Manifest {
  /** The file's path. */
  readonly place: string;
  readonly text: string;
}

const CHART = "Chart.yaml";

/** Returns the folder of the topmost chart in `files`, or of the chart that `place` belongs to. */
function chartAt(place: string, files: readonly string[]): string | undefined {
  const above = path.join(place, "..");
  if (["templates", CHART].includes(path.basename(place)) && existsSync(path.join(above, CHART)))
    return above;
  const [top] = files.filter((file) => path.basename(file) === CHART).toSorted((a, b) => a.length - b.length);
  return top === undefined ? undefined : path.join(place, path.dirname(top));
}

function manifestIn(place: string, bytes: Uint8Array): Manifest {
  const text = textOf(bytes);
  if (text === undefined) throw new UserError(`${place} is not a text file`);
  return { place, text: text.includes("\n") ? text : text.replaceAll("\r", "\n") };
}

/** Reads files, and the YAML and JSON files of folders. @throws if one cannot be read */
export async function readManifests(
  places: readonly string[],
  command = "kubarium try",
): Promise<readonly Manifest[]> {
  const found: Manifest[] = [];
  for (const place of places) {
    if (STANDARD_INPUT.has(place)) {
      found.push(manifestIn(PIPED, await buffer(process.stdin)));
      continue;
    }
    const kind = statSync(place, { throwIfNoEntry: false });
    if (kind === undefined) throw new UserError(`no such file or folder: ${place}`);
    const isFolder = kind.isDirectory();
    const all = filesAt([place]);
    if (isFolder && all.some((file) => KUSTOMIZATION_FILE.test(file.path)))
      throw new UserError(
        `${place} is a kustomization. Render it first: kubectl kustomize ${shellWord(place)} | ${command} -`,
      );
    const chart = chartAt(place, isFolder ? all.map((file) => file.path) : []);
    if (chart !== undefined)
      throw new UserError(
        `${chart} is a Helm chart. Render it first: helm template ${shellWord(chart)} | ${command} -`,
      );
    const files = all.filter((file) => !isFolder || /\.(?:ya?ml|json)$/i.test(file.path));
    if (files.length === 0) throw new UserError(`there are no manifests in ${place}`);
    for (const file of files.toSorted((a, b) => compareText(a.path, b.path)))
      found.push(manifestIn(isFolder ? path.join(place, file.path) : place, await file.bytes()));
  }
  return found;
}

/** Skips documents that do not parse; kubectl reports those. */
export const objectsIn = (manifests: readonly Manifest[]): readonly Fields[] =>
  manifests
    .flatMap(({ text }) => valuesIn(text))
    .flatMap((read) => (read.ok && isRecord(read.value) ? itemsOf(read.value) : []));

/**
 * Returns an id such as `Deployment/shop/web`. A custom kind with a built-in kind's name includes its group:
 * `Job.batch.volcano.sh/a/b`.
 */
export function idOf({ apiVersion, kind, metadata }: Fields): string {
  const { namespace, name } = isRecord(metadata) ? metadata : {};
  const isNamesake = findByName(String(kind).toLowerCase()) && !findKind(String(apiVersion), String(kind));
  const group = isNamesake ? `.${firstPart(String(apiVersion))}` : "";
  const place = typeof namespace === "string" && namespace !== "" ? namespace : "default";
  return `${String(kind)}${group}/${place}/${String(name)}`;
}

/** Whether every document parses, so that the file can be serialized again without loss. */
export const isReadable = ({ text }: Manifest): boolean =>
  valuesIn(text).every((read) => read.ok && isRecord(read.value ?? {}));

export const listOf = (place: string, items: readonly Fields[]): Manifest => ({
  place,
  text: JSON.stringify({ apiVersion: "v1", kind: "List", items }, null, 2),
});
