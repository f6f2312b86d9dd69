/** The closing lines of a report. They contain no user input, so they need no escaping. */
import { plural } from "../../i18n/en/plural";
import { fails, type WorkloadFinding } from "../evaluation/findings";
import type { SecretsUsed } from "../secrets/choose";
import type { Report } from "./report";

const SESSION_FILE_NOTES: Readonly<Record<SecretsUsed, readonly string[]>> = {
  none: [
    "Each file holds the cluster and your manifests as they are. No Secret or password was found to replace.",
  ],
  replaced: [
    "Each file holds the cluster and your manifests.",
    "Values of Secrets, and of variables that look like secrets, are replaced.",
    "Numbers, booleans, names of objects and all else stay as they are.",
  ],
  real: [
    "Judged with the real values of your Secrets, as the manifests behave differently with others.",
    "So no file is written.",
  ],
};

const hasFiles = ({ session, futures }: Report): boolean =>
  session !== undefined || futures.some((future) => future.session !== undefined);

/** Describes the contents of the session files, or why none was written. */
export const sessionFileNotes = (report: Report): readonly string[] =>
  hasFiles(report) || report.secrets === "real" ? SESSION_FILE_NOTES[report.secrets] : [];

export const neverWorking = ({ findings }: Report): readonly WorkloadFinding[] =>
  findings.filter((one) => one.kind === "never-works" && fails(one));

export function verdictText(report: Report): string {
  const skipped =
    report.notTried.length > 0 && report.futures.length > 0 ? " Not every future was tried." : "";
  return (report.holds ? successText(report) : failureText(report)) + skipped;
}

function failureText(report: Report): string {
  if (neverWorking(report).length > 0)
    return "It does not hold: not everything works, even when nothing happens.";
  if (report.unjudged.length > 0)
    return "No verdict: pods that ran in your cluster did not start in its twin.";
  const failed = report.futures.filter(({ holds }) => !holds).length;
  if (failed === 0 && report.strict)
    return "It does not hold with --strict, which requires that all futures run.";
  const hint = hasFiles(report) ? " Drop a file on the page to see why." : "";
  return `It does not hold in ${failed} of ${report.futures.length} futures.${hint}`;
}

function successText(report: Report): string {
  const { assumptions, atLeast, findings, futures, idle, untried, down, twinFaults } = report;
  const holds =
    assumptions.length === 0
      ? "It holds"
      : `It holds, with ${plural(assumptions.length, "assumption", "assumptions")}`;
  const known = findings.filter(({ status }) => status === "known").length;
  if (known > 0) return `${holds}, but for ${plural(known, "finding", "findings")} in the baseline.`;
  if (futures.length === 0) return "Nothing fails, but that says little: no future was run.";
  const byDefault = atLeast === 1 ? "a replica that works" : `${atLeast} replicas that work`;
  const replicas = Object.keys(report.atLeastOf).length > 0 ? "as many replicas as it needs" : byDefault;
  const scenarios = futures.length === 1 ? "the one future" : `each of ${futures.length} futures`;
  const tried = [idle, untried, down, twinFaults].some((list) => list.length > 0) ? " that was tried" : "";
  return `${holds}: in ${scenarios}, every workload${tried} has ${replicas} all the time.`;
}
