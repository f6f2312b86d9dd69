/**
 * Caches lesson runs, so that other engines can replay them without solving the lessons again. Runs from another
 * build of the simulation are ignored.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { ENGINE } from "../../cluster/history/engine";
import type { RecordedRun } from "../harness/recorded-run";

const FOLDER = "node_modules/.cache/runs";
const fileOf = (name: string): string => `${FOLDER}/${name}.json`;

export function cacheRun(run: RecordedRun): void {
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(fileOf(run.name), JSON.stringify(run));
}

/** @returns the cached run as JSON, if any */
export function readCachedRun(name: string): string | undefined {
  let text: string;
  try {
    text = readFileSync(fileOf(name), "utf8");
  } catch {
    return undefined;
  }
  const { engine }: Partial<RecordedRun> = JSON.parse(text);
  return engine === ENGINE ? text : undefined;
}
