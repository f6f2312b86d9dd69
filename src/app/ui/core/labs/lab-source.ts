/** Loads a built-in lab, or a teacher's own that this browser has opened before. */
import type { Lab } from "../../../lessons/format/lab";
import type { Problem } from "../../../lessons/format/problem";
import { isLabFile, readLab, withoutSolutions } from "../../../lessons/format/read-lab";
import { findLab } from "../../../lessons/units/labs";
import { useLanguage } from "../actions/language";
import { OwnFiles, ownKeyOf, type OwnFile } from "./own-files";

export interface LoadedLab {
  /** Names the lab in an address, in progress and for its folder. A built-in lab has its id. */
  readonly key: string;
  readonly lab: Lab;
  /** Only a teacher's own lab has it. */
  readonly file?: OwnFile;
  /** The errors in spite of which it opens. */
  readonly errors?: readonly Problem[];
}

/** @returns the file's errors if it cannot open */
export function readOwnLab(file: OwnFile): LoadedLab | { readonly problems: readonly Problem[] } {
  const read = readLab(file.source);
  if (read.ok) return { key: ownKeyOf(read.lab.title), lab: read.lab, file };
  const { lab, problems } = read;
  return lab ? { key: ownKeyOf(lab.title), lab, file, errors: problems } : { problems };
}

const ownFiles = new OwnFiles<LoadedLab>("own-labs", isLabFile, readOwnLab);

export const keepOwnLab = (loaded: LoadedLab): Promise<void> => ownFiles.keep(loaded);
export const receiveOwnLab = (loaded: LoadedLab): Promise<void> =>
  ownFiles.receive(loaded, loaded.lab.title, withoutSolutions);
export const useStoredLabs = ownFiles.useStored;
export const carriedLabs = (): readonly LoadedLab[] => ownFiles.carried();
export const currentCarriedLabs = (): readonly LoadedLab[] => ownFiles.currentCarried();
export const ownLabs = (): readonly LoadedLab[] => ownFiles.all();

/** A built-in lab is in the page's language. @returns undefined for an unknown key */
export async function loadLab(key: string): Promise<LoadedLab | undefined> {
  const builtIn = findLab(key);
  if (!builtIn) return ownFiles.load(key);
  const read = readLab(await builtIn.loadFile(useLanguage.getState().language));
  return read.ok ? { key, lab: read.lab } : undefined;
}
