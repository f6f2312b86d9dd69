/** Builds the `kubectl drain` command, and parses its errors. */
export const drainCommandLine = (node: string): string =>
  `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`;

export interface DrainError {
  readonly text: string;
  /** The retry delay, such as `5s`; undefined if kubectl gave up. */
  readonly retry?: string;
}

/** Parses a line of stderr. Returns undefined for warnings and informational lines. */
export function parseDrainError(line: string): DrainError | undefined {
  if (line.trim() === "" || line.startsWith("Warning:") || line.startsWith("There are pending"))
    return undefined;
  // "error when evicting pods/"web-1" -n "default" (will retry after 5s): Cannot evict pod as …"
  const [, retry, text = ""] = /\(will retry after (\w+)\): (.*)/.exec(line) ?? [];
  return retry === undefined ? { text: line.replace(/^error: /, "") } : { text, retry };
}
