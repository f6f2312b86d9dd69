import { publicReport } from "../check/controller/report";
import { testFiles } from "../check/controller/test-files";
import type { ControllerReport, ControllerTestOptions } from "./api";
import { checkArgument, checkOptions, checkPaths } from "./arguments";

export async function testController(
  paths: readonly string[],
  options: ControllerTestOptions,
): Promise<ControllerReport> {
  checkPaths("paths", paths, "files");
  checkOptions(options, ["exercise", "with", "timeout"]);
  checkPaths("with", options.with ?? []);
  checkArgument(typeof (options.timeout ?? 0) === "number", "timeout", "a number", options.timeout);
  // More threads would compete with the caller's test runner.
  return publicReport(await testFiles(paths, options, { threads: 1, command: "kubarium test-controller" }));
}
