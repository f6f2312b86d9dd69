/** Reads a cluster dump in any supported format. */
import { isUseful, kindOfPath } from "./file-filter";
import { documentsOf } from "./documents";
import { ObjectCollector, type DumpObject } from "./objects";
import { problemOf, type ReadProblem } from "./problem";
import { textOf } from "./text";
import { unpackFile, type UnpackedFile } from "./unpack";
import { findMigratableKind } from "../../../kubernetes/api/renewal/kinds";

/** A file that the user selected. Its bytes are read only if its name suggests that it holds objects. */
export interface DumpFile {
  /** Relative to the selected folder, or just the name of a single file. */
  readonly path: string;
  readonly bytes: () => Uint8Array | Promise<Uint8Array>;
}

export interface Dump {
  readonly objects: readonly DumpObject[];
  /** Counts of skipped objects, by kind. */
  readonly leftOut: ReadonlyMap<string, number>;
  readonly problems: readonly ReadProblem[];
}

/** Called after each file. May be async so that the page can render. */
export type Progress = (done: number, of: number, path: string) => void | Promise<void>;

export async function readDump(files: readonly DumpFile[], progress?: Progress): Promise<Dump> {
  const chosen = files.length === 1 ? files : files.filter(({ path }) => isUseful(path));
  const found = new ObjectCollector();
  const problems: ReadProblem[] = [];
  for (const [i, { path, bytes }] of chosen.entries()) {
    try {
      takeFile({ path, bytes: await bytes() }, found, problems);
    } catch (e) {
      problems.push(problemOf(path, e));
    }
    await progress?.(i + 1, chosen.length, path);
  }
  return { objects: found.all, leftOut: found.leftOut, problems };
}

function takeFile(file: UnpackedFile, found: ObjectCollector, problems: ReadProblem[]): void {
  const contents = unpackFile(file, isUseful);
  for (const problem of contents.problems) problems.push(problem);
  for (const { path, bytes } of contents.files) {
    try {
      const hint = kindOfPath(path);
      const onError = (error: unknown): void => void problems.push(problemOf(path, error));
      for (const value of documentsOf(decodeLeniently(bytes), isWanted, onError))
        found.add(value, path, hint);
    } catch (e) {
      problems.push(problemOf(path, e));
    }
  }
}

/** Logs in a dump may contain invalid bytes. */
const decodeLeniently = (bytes: Uint8Array): string => textOf(bytes) ?? new TextDecoder().decode(bytes);

const isWanted = (kind: string): boolean =>
  kind === "" || kind === "List" || findMigratableKind(undefined, kind.replace(/List$/, "")) !== undefined;
