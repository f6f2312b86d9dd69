/** The files that are tried, as they were written. */
import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { compareText } from "../../shared/compare";
import { isRecord } from "../../shared/record";
import { readYaml, splitDocuments } from "../../sim/api/text/yaml";
import { documentsOf } from "../../twin/reading/documents";
import type { Fields } from "../../twin/reading/objects";
import { textOf } from "../../twin/reading/text";
import { filesAt } from "../twin/files";

/** Stands for what another program writes. */
const STANDARD_INPUT = "-";

export interface Manifest {
  /** Where it was read. */
  readonly place: string;
  readonly text: string;
}

/** With it, a folder is for kustomize, and the manifests in it are parts. */
const KUSTOMIZATION = /^(?:kustomization\.ya?ml|Kustomization)$/;

function manifestIn(place: string, bytes: Uint8Array): Manifest {
  const text = textOf(bytes);
  if (text === undefined) throw new Error(`${place} is no text`);
  return { place, text };
}

/** All files at these places; of folders those that kubectl would take. @throws when one cannot be read */
export async function readManifests(places: readonly string[]): Promise<readonly Manifest[]> {
  const found: Manifest[] = [];
  for (const place of places) {
    if (place === STANDARD_INPUT) {
      found.push(manifestIn("standard-input.yaml", readFileSync(0)));
      continue;
    }
    const kind = statSync(place, { throwIfNoEntry: false });
    if (kind === undefined) throw new Error(`there is no file or folder ${place}`);
    const isFolder = kind.isDirectory();
    const all = filesAt([place]);
    if (isFolder && all.some((file) => KUSTOMIZATION.test(file.path)))
      throw new Error(
        `${place} is for kustomize. Try what it makes: kubectl kustomize ${place} | npx kubarium try -`,
      );
    const files = all.filter((file) => !isFolder || /\.(?:ya?ml|json)$/i.test(file.path));
    if (files.length === 0) throw new Error(`there are no manifests in ${place}`);
    for (const file of files.toSorted((a, b) => compareText(a.path, b.path)))
      found.push(manifestIn(isFolder ? path.join(place, file.path) : place, await file.bytes()));
  }
  return found;
}

/** The objects in them. What cannot be read is left out: kubectl says what is wrong with it. */
export function objectsIn(manifests: readonly Manifest[]): readonly Fields[] {
  const all = (value: unknown): readonly Fields[] => {
    if (!isRecord(value)) return [];
    const { items } = value;
    return Array.isArray(items) ? items.flatMap(all) : [value];
  };
  return manifests
    .flatMap(({ text }) => splitDocuments(text))
    .flatMap(valuesIn)
    .flatMap(all);
}

/** A document that begins with a brace may be YAML, too. What is no YAML may be several values of JSON. */
function valuesIn(document: string): readonly unknown[] {
  const read = readYaml(document);
  if (read.ok) return [read.value];
  return Array.from(
    documentsOf(
      document,
      () => true,
      () => undefined,
    ),
  );
}

/** Names an object among all: `Deployment/shop/web`. */
export function idOf({ kind, metadata }: Fields): string {
  const { namespace, name } = isRecord(metadata) ? metadata : {};
  return `${String(kind)}/${typeof namespace === "string" && namespace !== "" ? namespace : "default"}/${String(name)}`;
}
