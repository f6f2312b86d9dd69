/** `kubarium test-controller`: runs fault-injection tests against controller source files. */
import process from "node:process";
import { parseArgs } from "node:util";
import { printableJson } from "../../support/printable";
import { EXERCISE_IDS } from "../../../engine/controller-tests/exercises";
import { TEST_IDS } from "../../../engine/controller-tests/results";
import { UserError } from "../../../shared/user-error";
import { threadCount } from "../grading/test-thread";
import { reportError } from "../program";
import { progressLine } from "../reporters/progress";
import { passesAll, publicReport, textReport } from "./report";
import { DEFAULT_TIMEOUT_SECONDS, testFiles } from "./test-files";

const FLAGS = {
  exercise: { type: "string" },
  with: { type: "string", multiple: true },
  timeout: { type: "string", default: String(DEFAULT_TIMEOUT_SECONDS) },
  json: { type: "boolean" },
  help: { type: "boolean", short: "h" },
} as const;

const usage = (
  command: string,
): string => `Test JavaScript controllers on simulated clusters with injected faults.

Usage: ${command} FILE… (--exercise ID | --with MANIFESTS) [options]

Options:
  --exercise ID      test against a built-in exercise: ${EXERCISE_IDS.join(", ")}
  --with MANIFESTS   test against your own CRDs and sample objects: a file, a folder, or - for
                     standard input. Can be repeated. Each test must reach the same final
                     state as a run without faults
  --timeout SECONDS  stop a test that makes no progress for this much real time (default ${DEFAULT_TIMEOUT_SECONDS}),
                     or that takes ten times as long in total. The file's remaining tests also fail
  --json             print { results: [{ file, tests: [{ id, passed, message }] }] }
  -h, --help         show this help

Tests:
  ${TEST_IDS.join(", ")}

Exit codes:
  0  all tests passed
  1  a test failed
  2  an option or manifest is invalid, or a file is missing

Examples:
  ${command} site.js --exercise site
  ${command} submissions/*.js --with crd.yaml --with samples.yaml
`;

async function runCommand(args: readonly string[], command: string): Promise<void> {
  const { values, positionals: files } = parseArgs({
    args: [...args],
    options: FLAGS,
    allowPositionals: true,
  });
  if (values.help) {
    console.log(usage(command));
    return;
  }
  if (args.length === 0) throw new UserError(usage(command));
  // The shell expands `--with *.yaml` to one value and further positionals.
  const manifest = values.with && files.find((file) => /\.(?:ya?ml|json)$/i.test(file));
  if (manifest) throw new UserError(`${manifest} is not a controller: repeat --with for each manifest`);
  const show = progressLine();
  const reports = await testFiles(
    files,
    { ...values, timeout: Number(values.timeout) },
    {
      command,
      threads: threadCount(),
      onTest: (index, test) => show(`File ${index + 1} of ${files.length}: ${test}…`),
    },
  ).finally(() => show(""));
  console.log(values.json ? printableJson(publicReport(reports)) : textReport(reports));
  process.exitCode = reports.every(passesAll) ? 0 : 1;
}

/** @param command the command line that starts this program, for messages */
export const testControllerProgram = (args: readonly string[], command: string): Promise<void> =>
  runCommand(args, command).catch(reportError);
