/** `kubarium test-controller`: runs the tests under faults on controller files. */
import { availableParallelism } from "node:os";
import process from "node:process";
import { parseArgs } from "node:util";
import { printableJson } from "../../cli-support/printable";
import { EXERCISE_IDS } from "../../controller-tests/exercises";
import { TEST_IDS } from "../../controller-tests/results";
import { UserError } from "../../shared/user-error";
import { reportError } from "../program";
import { progressLine } from "../reporters/progress";
import { passesAll, publicReport, textReport } from "./report";
import { DEFAULT_TIMEOUT_SECONDS, testFiles } from "./test-files";

/** Each thread holds a whole simulation in memory. */
const MAX_THREADS = 4;

const FLAGS = {
  exercise: { type: "string" },
  with: { type: "string", multiple: true },
  timeout: { type: "string", default: String(DEFAULT_TIMEOUT_SECONDS) },
  json: { type: "boolean" },
  help: { type: "boolean" },
} as const;

const usage = (
  command: string,
): string => `usage: ${command} FILE… (--exercise ID | --with MANIFESTS) [options]

Runs each JavaScript controller on simulated clusters, in these tests:
${TEST_IDS.join(", ")}. Several files give one table.

  --exercise ID      ${EXERCISE_IDS.join(", ")}
  --with MANIFESTS   a file or folder with your own definitions and sample objects, or - for standard input.
                     The goal is the end state of the run without faults. Can be repeated
  --timeout SECONDS  real time that a test may hang (default ${DEFAULT_TIMEOUT_SECONDS}); it may take ten times
                     that in all. After a timeout, the file's later tests fail too
  --json             print { results: [{ file, tests: [{ id, passed, message }] }] }
  --help             this text

Exit code 0: all tests pass; 1: a test fails; 2: a flag is wrong, a file is missing, or the manifests are invalid.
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
      threads: Math.min(MAX_THREADS, availableParallelism()),
      onTest: (index, test) => show(`File ${index + 1} of ${files.length}: ${test}…`),
    },
  ).finally(() => show(""));
  console.log(values.json ? printableJson(publicReport(reports)) : textReport(reports));
  process.exitCode = reports.every(passesAll) ? 0 : 1;
}

/** @param command the command line that starts this program, for messages */
export const testControllerProgram = (args: readonly string[], command: string): Promise<void> =>
  runCommand(args, command).catch(reportError);
