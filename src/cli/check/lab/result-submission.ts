/** Takes a lab's files from a result file. The file's own verdicts are never read, since a student can edit them. */
import { readResult } from "../../../app/lessons/results/result-file";
import type { ManifestFile } from "../../../shared/contracts/manifests";
import { err, ok, type Result } from "../../../shared/result";
import type { LabChoice } from "./choose-tasks";

export interface Submission {
  /** The files to test, or the reason why every task fails. */
  readonly files: Result<readonly ManifestFile[], string>;
  readonly student?: string;
  readonly notes?: readonly string[];
}

const OTHER_VERSION =
  "The result was saved for another version of the lab. Its files were tested against this one.";

export function submissionInResult(text: string, { name, lab }: LabChoice): Submission {
  const result = readResult(text);
  if ("key" in result)
    return {
      files: err(
        result.key === "other-format"
          ? `The result file has format ${result.format}, which this version of Kubarium cannot read.`
          : "The result file is damaged. Ask the student to save it again.",
      ),
    };
  const { name: student, labs = [] } = result;
  // The page's name for a teacher's own lab is not its path here.
  const work =
    labs.find(({ id }) => id === name) ??
    labs.find(({ version }) => version === lab.version) ??
    labs.find(({ title }) => title === lab.title);
  if (work === undefined) {
    const others = labs.map(({ title }) => `"${title}"`).join(", ");
    return {
      student,
      files: err(`The result file does not contain this lab${others && `, only ${others}`}.`),
    };
  }
  return { student, files: ok(work.files), notes: work.version === lab.version ? [] : [OTHER_VERSION] };
}
