/** The closing lines of a report. They contain no user input, so they need no escaping. */
import { plural } from "../../../app/i18n/en/plural";
import { fails, type WorkloadFinding } from "../evaluation/findings";
import type { SecretsUsed } from "../secrets/choose";
import type { Report } from "./report";

const SESSION_FILE_NOTES: Readonly<Record<SecretsUsed, readonly string[]>> = {
  none: [
    "Each session file contains the cluster and your unmodified manifests. No Secret or password was found.",
  ],
  replaced: [
    "Each session file contains the cluster and your manifests.",
    "Values of Secrets, and of variables that look like secrets, are replaced.",
    "Everything else is unchanged.",
  ],
  real: [
    "The check used the real values of your Secrets, because the manifests behave differently with placeholders.",
    "To protect those values, no session file is written.",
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
    report.notTried.length > 0 && report.futures.length > 0 ? " Some scenarios were skipped." : "";
  return (report.holds ? successText(report) : failureText(report)) + skipped;
}

function failureText(report: Report): string {
  if (neverWorking(report).length > 0) return "Check failed: some objects do not work, even without a fault.";
  if (report.unjudged.length > 0)
    return "No verdict: pods that ran in your cluster did not start in its twin.";
  const failed = report.futures.filter(({ holds }) => !holds).length;
  if (failed === 0 && report.strict) return "Check failed: --strict requires that all scenarios run.";
  const hint = hasFiles(report) ? " Drop a session file on the Kubarium page to replay the failure." : "";
  return `Check failed in ${failed} of ${report.futures.length} scenarios.${hint}`;
}

function successText(report: Report): string {
  const { assumptions, atLeast, findings, futures, idle, untried, down, twinFaults } = report;
  const holds =
    assumptions.length === 0
      ? "Check passed"
      : `Check passed with ${plural(assumptions.length, "assumption", "assumptions")}`;
  const known = findings.filter(({ status }) => status === "known").length;
  if (known > 0) return `${holds}, ignoring ${plural(known, "finding", "findings")} in the baseline.`;
  if (futures.length === 0) return "No failures were found, but no scenario was run.";
  const byDefault = atLeast === 1 ? "at least 1 available replica" : `at least ${atLeast} available replicas`;
  const replicas =
    Object.keys(report.atLeastOf).length > 0 ? "its required number of available replicas" : byDefault;
  const scenarios = futures.length === 1 ? "the only scenario" : `all ${futures.length} scenarios`;
  const tried = [idle, untried, down, twinFaults].some((list) => list.length > 0) ? " tested" : "";
  return `${holds}: in ${scenarios}, every${tried} workload kept ${replicas}.`;
}
