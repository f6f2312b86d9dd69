import { chooseTasks } from "../check/lab/choose-tasks";
import { testPaths } from "../check/lab/test-paths";
import type { LabReport, LabTestOptions } from "./api";
import { checkArgument, checkOptions, checkPaths } from "./arguments";

export async function testLab(paths: readonly string[], options: LabTestOptions): Promise<LabReport> {
  checkPaths("paths", paths);
  checkOptions(options, ["lab", "task"]);
  const { lab, task } = options;
  checkArgument(typeof lab === "string", "lab", "a lab's id or the path of its file", lab);
  checkArgument(task === undefined || typeof task === "string", "task", "a task's id", task);
  return { results: await testPaths(paths, await chooseTasks(lab, task)) };
}
