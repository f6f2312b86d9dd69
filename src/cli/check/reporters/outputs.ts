/** Writes the report files. */
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { isBaseline } from "../input/baseline";
import { PIPED, type Manifest } from "../input/manifests";
import { markdownOf } from "./markdown";
import type { TryOptions } from "../input/options";
import { junitOf } from "./junit";
import type { Report } from "./report";
import { sarifOf } from "./sarif";

export function writeOutput(file: string, text: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  // Append to GitHub's step summary, because other commands write to it too.
  writeFileSync(file, text, { flag: file === process.env["GITHUB_STEP_SUMMARY"] ? "a" : "w" });
}

export function writeReports(report: Report, { junit, sarif, markdown, twin }: TryOptions): void {
  if (junit !== undefined) writeOutput(junit, junitOf(report));
  if (sarif !== undefined)
    writeOutput(sarif, sarifOf(report, process.env["GITHUB_WORKSPACE"] ?? ".", twin ?? PIPED));
  if (markdown !== undefined) writeOutput(markdown, markdownOf(report));
}

/** Settings, baselines and the output of earlier runs may be in the same folder as the manifests. */
export const isOwnFile = ({ place, text }: Manifest): boolean =>
  /(?:^|[\\/])\.kubarium\.yaml$|\.(?:kubarium|sarif)\.json$/.test(place) || isBaseline(text);
