/** Loads the built-in catalog, or a teacher's own that this browser has opened before. */
import type { Catalog } from "../../../lessons/format/incident";
import type { Problem } from "../../../lessons/format/problem";
import { isCatalogFile, readCatalog } from "../../../lessons/format/read-catalog";
import { loadBuiltInCatalog } from "../../../lessons/incidents/built-in";
import { useLanguage } from "../actions/language";
import { OwnFiles, ownKeyOf, type OwnFile } from "../labs/own-files";

export interface LoadedCatalog {
  /** "" for the built-in catalog. A teacher's has `own-` and a hash of its title. */
  readonly key: string;
  readonly catalog: Catalog;
  /** Only a teacher's own catalog has it. */
  readonly file?: OwnFile;
  /** The errors in spite of which it opens. */
  readonly errors?: readonly Problem[];
}

/** @returns the file's errors if it cannot open */
export function readOwnCatalog(file: OwnFile): LoadedCatalog | { readonly problems: readonly Problem[] } {
  const read = readCatalog(file.source);
  if (read.ok) return { key: ownKeyOf(read.catalog.title), catalog: read.catalog, file };
  const { catalog, problems } = read;
  return catalog ? { key: ownKeyOf(catalog.title), catalog, file, errors: problems } : { problems };
}

export const ownCatalogs = new OwnFiles<LoadedCatalog>("own-catalogs", isCatalogFile, readOwnCatalog);

const builtIn = new Map<string, LoadedCatalog>();

/** The built-in catalog is in the page's language. @returns undefined for an unknown key */
export async function loadCatalog(key: string): Promise<LoadedCatalog | undefined> {
  if (key !== "") return ownCatalogs.load(key);
  const { language } = useLanguage.getState();
  const loaded = builtIn.get(language) ?? { key, catalog: await loadBuiltInCatalog(language) };
  builtIn.set(language, loaded);
  return loaded;
}
