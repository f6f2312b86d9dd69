/** Applies a student's files, or says why they fail every task. */
import { checkManifests } from "../../scene/manifests/check";
import { folderPath } from "../../shared/contracts/folders";
import type { ManifestFile } from "../../shared/contracts/manifests";
import type { SubmissionProblem } from "./results";
import type { TestCluster } from "./test-cluster";

const FOLDER = "submission";

export function applySubmission(
  session: TestCluster,
  files: readonly ManifestFile[],
): SubmissionProblem | undefined {
  const { problems, objects } = checkManifests(session.cluster, files);
  const problem = problems.find(({ severity }) => severity === "error");
  if (problem) return { type: "invalid", problem };
  if (objects.length === 0) return undefined;
  const line = `kubectl apply --recursive -f ${folderPath(FOLDER)}`;
  const folders = [{ id: FOLDER, name: FOLDER, written: files, removed: [] }];
  const first = session.runLine(line, { folders });
  const { code, printed } = first.code === 0 ? first : session.runLine(line);
  return code === 0 ? undefined : { type: "rejected", message: printed };
}
