/** The baseline lists a repository's accepted findings. Only new or worse findings fail the check. */
import { existsSync } from "node:fs";
import { UserError } from "../../../shared/user-error";
import { compareText } from "../../../shared/text/compare";
import { isRecord } from "../../../shared/data/record";
import { printableJson } from "../../support/printable";
import {
  FINDING_KINDS,
  SCENARIO_KINDS,
  keyOf,
  type Violation,
  type WorkloadFinding,
} from "../evaluation/findings";
import { readVersioned } from "./versioned-file";

const FORMAT = "kubarium-baseline";
const VERSION = 1;
const MARK = new RegExp(`^(?:\\{?[ \\t]{0,4}"format"|format): ?"?${FORMAT}\\b`, "m");

export const isBaseline = (text: string): boolean => MARK.test(text) && !text.includes("apiVersion");

/** Serializes a baseline. Findings are sorted to keep diffs easy to review. */
export function baselineOf(all: readonly WorkloadFinding[]): string {
  const findings = all
    .filter(({ status }) => status !== "excused")
    .sort((a, b) => compareText(keyOf(a), keyOf(b)))
    .map(({ workload, future, kind, least, endless }) => ({ workload, future, kind, least, endless }));
  return `${printableJson({ format: FORMAT, version: VERSION, findings })}\n`;
}

const isKeyOf = <T extends object>(table: T, key: unknown): key is keyof T =>
  typeof key === "string" && Object.hasOwn(table, key);

/** @throws a `UserError` if the file is missing or invalid */
export function readBaseline(file: string): readonly Violation[] {
  const advice = "Create one with --write-baseline.";
  if (!existsSync(file)) throw new UserError(`baseline not found: ${file}. ${advice}`);
  const { format, findings: entries } = readVersioned(file, VERSION);
  const findings = entries === null ? [] : entries;
  if (format !== FORMAT || !Array.isArray(findings))
    throw new UserError(
      `${file} is not a baseline: it needs "format": "${FORMAT}" and a "findings" list. ${advice}`,
    );
  return findings.map((entry: unknown, i): Violation => {
    const wrong = (text: string): Error => new UserError(`${file}, finding ${i + 1}: ${text}`);
    const { workload, future, kind, least, endless } = isRecord(entry) ? entry : {};
    if (typeof workload !== "string" || workload.split("/").length !== 3)
      throw wrong("workload must be KIND/NAMESPACE/NAME, such as Deployment/default/web");
    if (!isKeyOf(SCENARIO_KINDS, future))
      throw wrong(`future must be one of ${Object.keys(SCENARIO_KINDS).join(", ")}`);
    if (!isKeyOf(FINDING_KINDS, kind))
      throw wrong(`kind must be one of ${Object.keys(FINDING_KINDS).join(", ")}`);
    if (typeof endless !== "boolean") throw wrong("endless must be true or false");
    if (least === undefined) return { workload, future, kind, endless };
    if (typeof least !== "number" || !Number.isInteger(least) || least < 0)
      throw wrong("least must be a whole number, without quotes");
    return { workload, future, kind, least, endless };
  });
}

/** An accepted `too-few-replicas` covers the milder `not-replaced`, so that an improvement does not fail. */
const isAbout = (known: Violation, found: Violation): boolean =>
  keyOf(known) === keyOf(found) ||
  (found.kind === "not-replaced" && keyOf(known) === keyOf({ ...found, kind: "too-few-replicas" }));

export function statusIn(baseline: readonly Violation[], found: Violation): "new" | "worse" | "known" {
  const same = baseline.filter((known) => isAbout(known, found));
  if (same.length === 0) return "new";
  const covers = ({ least = 0, endless }: Violation): boolean =>
    least <= (found.least ?? least) && (endless || !found.endless);
  return same.some(covers) ? "known" : "worse";
}

/** The baseline entries that match no finding. */
export const unmatchedIn = (
  baseline: readonly Violation[],
  all: readonly Violation[],
): readonly Violation[] => baseline.filter((known) => !all.some((found) => isAbout(known, found)));
