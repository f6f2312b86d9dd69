/** Reads files in whatever form a cluster was saved in. */
import { isUseful, kindOfPath } from "./choose";
import { documentsOf } from "./documents";
import { ObjectsFound, type DumpObject } from "./objects";
import { problemOf, type Problem } from "./problem";
import { textOf } from "./text";
import { unpacked, type Unpacked } from "./unpack";
import { takenKind } from "../../sim/api/renewal/kinds";

/** A file that somebody chose. Its bytes are asked for only if its name says that there may be objects in it. */
export interface DumpFile {
  /** Within the folder that was chosen; the name alone of a single file. */
  readonly path: string;
  readonly bytes: () => Uint8Array | Promise<Uint8Array>;
}

export interface Dump {
  readonly objects: readonly DumpObject[];
  /** Kinds that a twin has no use for, with how many of each there were. */
  readonly leftOut: ReadonlyMap<string, number>;
  readonly problems: readonly Problem[];
}

/** Is told after each file; may take its time, so that a page can draw. */
export type Progress = (done: number, of: number, path: string) => void | Promise<void>;

export async function readDump(files: readonly DumpFile[], progress?: Progress): Promise<Dump> {
  const chosen = files.length === 1 ? files : files.filter(({ path }) => isUseful(path));
  const found = new ObjectsFound();
  const problems: Problem[] = [];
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

function takeFile(file: Unpacked, found: ObjectsFound, problems: Problem[]): void {
  const contents = unpacked(file, isUseful);
  for (const problem of contents.problems) problems.push(problem);
  for (const { path, bytes } of contents.files) {
    try {
      const hint = kindOfPath(path);
      const lost = (error: unknown): void => void problems.push(problemOf(path, error));
      for (const value of documentsOf(dumped(bytes), isWanted, lost)) found.add(value, path, hint);
    } catch (e) {
      problems.push(problemOf(path, e));
    }
  }
}

/** Logs in a dump may have bytes that no text has. */
const dumped = (bytes: Uint8Array): string => textOf(bytes) ?? new TextDecoder().decode(bytes);

const isWanted = (kind: string): boolean =>
  kind === "" || kind === "List" || takenKind(undefined, kind.replace(/List$/, "")) !== undefined;
