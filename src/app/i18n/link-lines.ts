/** Formats the reason of a broken link or of a diagnosed problem, and the field to check. */
import type { Problem, ProblemValues, DiagnosisValues } from "../../scene/model/problems";
import type { LinkMessages } from "./en/links";

type Reasons = LinkMessages["reasons"];

const hasReason = (problem: Problem, reasons: Reasons): problem is Problem<keyof Reasons> =>
  problem.key in reasons;

const ownReason = <Key extends keyof Reasons>(
  reasons: Reasons,
  key: Key,
  values: ProblemValues[Key],
  similar: Problem["similar"],
): string => reasons[key](values, similar);

export const diagnosisText = <Key extends keyof DiagnosisValues>(
  { diagnoses }: LinkMessages,
  { key, values }: { readonly key: Key; readonly values: DiagnosisValues[Key] },
  similar?: Problem["similar"],
): string => diagnoses[key](values, similar);

/** "" for a problem of which Kubernetes' own message says all that is known. */
export function linkReasonText(problem: Problem, words: LinkMessages): string {
  const { reasons, missing } = words;
  const { link, diagnosis, similar } = problem;
  if (link === undefined)
    return diagnosis && diagnosis.key !== "reported" ? diagnosisText(words, diagnosis, similar) : "";
  if (hasReason(problem, reasons)) return ownReason(reasons, problem.key, problem.values, similar);
  const [kind = "", , name = ""] = link.to?.split("/") ?? [];
  const blocker = problem.key === "pods" ? problem.values.blocker : undefined;
  return missing(kind, name, similar, blocker?.cause === "missing" ? blocker.key : undefined);
}

/** The end of a field's path. `name`, `key` and the key of a map say little without the field before them. */
const shortField = (path: string): string =>
  /(?:\b(?:data|hard|labels|limits|metadata)\..+|requests\.(?!storage).+|\w+(?:\[\d+\])?\.(?:name|key)|[^.]+)$/.exec(
    path,
  )?.[0] ?? path;

/** A link always has a field, but for these, no other value of it need help. */
const isPlaceOnly = ({ key, values, similar, diagnosis }: Problem): boolean =>
  // Its own message names the file.
  diagnosis?.key === "component" ||
  // An Ingress cannot name a Service of another namespace.
  (key === "broken-backend" && values.kind === "Ingress" && similar?.namespace !== undefined) ||
  (key === "no-controller" && values.cause === "not-running") ||
  (key === "closed-port" && values.mayBeOutdated === true);

/** "" if no field is known. */
export function checkText(problem: Problem, words: LinkMessages): string {
  const { check, link } = problem;
  if (check === undefined || isPlaceOnly(problem)) return "";
  const { kind, namespace, name, field } = check;
  return words.check(
    shortField(field),
    link?.from === `${kind}/${namespace}/${name}` ? "" : `${kind} ${name}`,
  );
}

export const causeAndCheck = (problem: Problem, words: LinkMessages): string =>
  `${linkReasonText(problem, words)} ${checkText(problem, words)}`.trim();

/**
 * The two lines of a caption or of Why.
 * @param status the link's status, as a sentence
 */
export function linkLines(problem: Problem, status: string, words: LinkMessages): [string, string] {
  if (problem.key !== "closed-port" || problem.values.cause !== "not-listening")
    return [status, causeAndCheck(problem, words)];
  const [sentence, reason] = words.closedPort(problem.values);
  return [sentence, `${reason} ${checkText(problem, words)}`];
}
