/** Reads a real cluster with the user's kubectl, which handles their certificates, tokens, plugins and proxies. */
import { spawn } from "node:child_process";
import process from "node:process";
import { err, ok, type Result } from "../../shared/result";
import { DUMP_COMMAND, DUMP_REQUEST } from "../../shared/contracts/twin";

export interface ClusterListing {
  readonly json: Uint8Array;
  /** Kinds that the user may not read. */
  readonly forbidden: readonly string[];
}

const FORBIDDEN = /^Error from server \(Forbidden\): ([\w.-]+) is forbidden/;
/** Prefixes of kubectl's errors, as opposed to warnings, log lines and plugin prompts. */
const ERROR = /^(?:error:|Error from server|Error in configuration|Unable to connect|The connection to)/;
/** The Go client's messages for a truncated response. */
const TRUNCATED_RESPONSE =
  /EOF|response body|stream error|deadline exceeded|connection reset|couldn't get|unable to decode|invalid char/;
const WARNING_OR_LOG = /^(?:Warning:|[IWE]\d{4} )/;

/**
 * Lists a cluster once. Fails on any error except a forbidden kind, because a partial twin would give false results.
 * @param context the kubeconfig context; required, so that the default is never used by accident
 * @param show receives kubectl's stderr as it arrives, because plugins print sign-in prompts there
 */
export function listCluster(
  context: string,
  program = "kubectl",
  show = (chunk: Uint8Array): void => void process.stderr.write(chunk),
): Promise<Result<ClusterListing, string>> {
  return new Promise((resolve) => {
    const kubectl = spawn(program, ["--context", context, ...DUMP_REQUEST], {
      stdio: ["inherit", "pipe", "pipe"],
    });
    const stdoutChunks: Buffer[] = [];
    const stderrChunks: Buffer[] = [];
    kubectl.stdout.on("data", (chunk: Buffer) => stdoutChunks.push(chunk));
    kubectl.stderr.on("data", (chunk: Buffer) => {
      stderrChunks.push(chunk);
      show(chunk);
    });
    kubectl.on("error", () =>
      resolve(
        err(
          `kubectl was not found. Create a dump on a machine that has it, then pass that file:\n  ${DUMP_COMMAND}`,
        ),
      ),
    );
    kubectl.on("close", (code, signal) =>
      resolve(outcomeOf(Buffer.concat(stdoutChunks), Buffer.concat(stderrChunks).toString(), signal ?? code)),
    );
  });
}

/** @param end kubectl's exit code, or the signal that ended it */
function outcomeOf(
  json: Uint8Array,
  stderr: string,
  end: number | string | null,
): Result<ClusterListing, string> {
  const lines = stderr.split(/\r?\n/).filter((line) => line.trim() !== "");
  const forbidden = lines.flatMap((line) => FORBIDDEN.exec(line)?.[1] ?? []);
  // When there are several errors, some have no prefix. Errors come last, after plugin output and log lines.
  const first = lines.findIndex((line) => ERROR.test(line));
  const errors = lines.filter(
    (line, i) =>
      !FORBIDDEN.test(line) &&
      (TRUNCATED_RESPONSE.test(line) || (first >= 0 && i >= first)) &&
      !WARNING_OR_LOG.test(line),
  );
  const isRefused = errors.some((line) => line.startsWith("Error from server"));
  const isExplained = end === 0 ? !isRefused : end === 1 && forbidden.length > 0 && errors.length === 0;
  if (isExplained && json.length > 0) return ok({ json, forbidden });
  const why = errors[0] ?? (isExplained ? "it returned no objects" : `it exited with ${end}`);
  return err(`kubectl could not read the whole cluster, so no twin was created: ${why}`);
}
