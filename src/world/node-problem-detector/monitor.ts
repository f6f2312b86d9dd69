/** A Node Problem Detector monitor: tails one log and matches its lines against rules. */
import { parseGoDuration } from "../kit/api";
import type { Micros } from "../kit/kernel";
import type { Call } from "../kit/runtime";
import {
  at,
  compileExpression,
  err,
  ExpressionError,
  isRecord,
  ok,
  readJson,
  recordsIn,
  textIn,
  type Result,
} from "../kit/shared";

export interface Condition {
  readonly type: string;
  readonly status: "True" | "False";
  readonly reason: string;
  readonly message: string;
}

/** A problem found in a log line. It is permanent if `condition` is set. */
export interface Problem {
  readonly condition: string | undefined;
  readonly reason: string;
  readonly message: string;
}

export interface Monitor {
  /** The source of the monitor's Events. */
  readonly source: string;
  /** The default conditions of a healthy node. */
  readonly conditions: readonly Condition[];
  /** Returns the problems logged since the previous call. */
  readonly look: () => readonly Problem[];
}

/** The kernel truncates longer log lines. */
const LONGEST_LINE = 1024;

type Lines = () => readonly string[];

function journalLines({ context: { host }, process }: Call, unit: string, lookback: Micros): Lines {
  const since = Math.max(host.bootedAt, process.now - lookback);
  let seen = 0;
  return () => {
    const entries = host.journal.entries(unit, seen).filter((entry) => entry.at >= since);
    seen = host.journal.count;
    return entries.map(({ text }) => (typeof text === "string" ? text : text()));
  };
}

/** Tails a file from its current end, returning complete lines only. */
function fileLines({ files }: Call, path: string): Lines {
  const read = (): readonly string[] => (files.read(path) ?? "").split("\n").slice(0, -1);
  let seen = read().length;
  return () => {
    const lines = read();
    const fresh = lines.slice(seen);
    seen = lines.length;
    return fresh;
  };
}

/** Early versions had no plugins and always read the kernel log. */
function linesOf(call: Call, config: object): Lines | string {
  const [plugin, path] = [textIn(config, "plugin") || "kmsg", textIn(config, "logPath")];
  const lookback = parseGoDuration(textIn(config, "lookback")) ?? 0;
  if (plugin === "filelog")
    return call.files.isFile(path) ? fileLines(call, path) : `failed to stat the file "${path}"`;
  if (plugin === "journald")
    return journalLines(call, textIn(at(config, "pluginConfig"), "source"), lookback);
  if (plugin !== "kmsg") return `No create function found for plugin "${plugin}"`;
  return call.context.container.privileged === true
    ? journalLines(call, "kernel", lookback)
    : "failed to create kmsg parser: open /dev/kmsg: no such file or directory";
}

/** A rule's pattern must match the end of a line. @throws ExpressionError */
function rulesOf(config: object): (line: string) => readonly Problem[] {
  const rules = recordsIn(at(config, "rules")).map((rule) => ({
    pattern: compileExpression(`(?:${textIn(rule, "pattern")})$`),
    condition: rule["type"] === "temporary" ? undefined : textIn(rule, "condition"),
    reason: textIn(rule, "reason"),
  }));
  return (line) => {
    const message = line.trim().slice(0, LONGEST_LINE);
    return rules.flatMap(({ pattern, ...rest }) => (pattern.test(message) ? [{ ...rest, message }] : []));
  };
}

/**
 * Loads a monitor from a file, or returns the reason that it cannot start. An error result is fatal to the detector.
 */
export function monitorAt(call: Call, path: string): Result<Monitor | string, string> {
  const text = call.files.read(path);
  if (text === undefined)
    return err(`Failed to read configuration file "${path}": open ${path}: no such file or directory`);
  const config = readJson(text);
  if (!isRecord(config)) return err(`Failed to unmarshal configuration file "${path}"`);
  const conditions = recordsIn(config["conditions"]).map((one): Condition => ({
    type: textIn(one, "type"),
    status: "False",
    reason: textIn(one, "reason"),
    message: textIn(one, "message"),
  }));
  try {
    const [lines, problemsIn] = [linesOf(call, config), rulesOf(config)];
    if (typeof lines === "string") return ok(lines);
    return ok({ source: textIn(config, "source"), conditions, look: () => lines().flatMap(problemsIn) });
  } catch (e) {
    if (!(e instanceof ExpressionError)) throw e;
    return err(`Failed to validate ${path} matching rules: ${e.message}`);
  }
}
