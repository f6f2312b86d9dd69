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

/** What a line has shown; with a `condition` it lasts. */
export interface Problem {
  readonly condition: string | undefined;
  readonly reason: string;
  readonly message: string;
}

export interface Monitor {
  /** In whose name its Events are. */
  readonly source: string;
  /** As they are while all is well. */
  readonly conditions: readonly Condition[];
  /** What has been written since it last looked. */
  readonly look: () => readonly Problem[];
}

/** Linux cuts longer lines of its log. */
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

/** What is added to a file from now on, whole line by whole line. */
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

/** The first versions had no plugins, and read the kernel's log. */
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

/** A rule fits a line that ends with its pattern. @throws ExpressionError */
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

/** The monitor that a file describes, or why that cannot begin; an error ends the detector. */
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
