import { isRecord } from "../../shared/data/record";
import { err, ok, type Result } from "../../shared/result";
import { describeInput } from "../../shared/text/describe-input";
import { MAX_CHECKPOINTS } from "./checkpoints";
import { isTexts } from "../command-validation";
import type { Checkpoint, ClusterConfig, Command, History, HistoryEntry } from "../commands";
import { COMMANDS, definitionOf } from "../commands";
import { configError } from "../config";
import { HISTORY_VERSION } from "./engine";

/**
 * The limit allows for a long day of polling clients. A history holds every request, because each one affects the
 * cluster.
 */
export const MAX_ENTRIES = 200_000;

/** Validates an untrusted history (from a link or file), and migrates it to the current version. */
export function parseHistory(input: unknown): Result<History, string> {
  if (!isRecord(input)) return err("a history must be an object");
  const { version, engine } = input;
  if (version !== 1 && version !== 2 && version !== HISTORY_VERSION)
    return err(versionError("history", version, HISTORY_VERSION));
  const config = parseConfig(input["config"]);
  if (!config.ok) return config;
  const entries = parseEntries(input["entries"]);
  if (!entries.ok) return entries;
  const base = { version: HISTORY_VERSION, config: config.value, entries: entries.value } as const;
  if (version === 1) return ok({ ...base, engine: "", checkpoints: [] });
  if (!isEngine(engine)) return err(`a history needs an engine id, not ${describeInput(engine)}`);
  const checkpoints = parseCheckpoints(input["checkpoints"]);
  return checkpoints.ok ? ok({ ...base, engine, checkpoints: checkpoints.value }) : checkpoints;
}

/** Returns the error for an unsupported format version. `newest` is the highest supported one. */
export function versionError(what: string, version: unknown, newest: number): string {
  return typeof version === "number" && version > newest
    ? `this ${what} is from a newer release: its format has version ${version}, and this release reads up to ${newest}`
    : `unknown ${what} version ${describeInput(version)}`;
}

export function parseConfig(input: unknown): Result<ClusterConfig, string> {
  if (!isRecord(input)) return err("a history needs a configuration");
  const { seed, masters, workers, cloud, workload, traffic, empty, machines, twin } =
    input as unknown as ClusterConfig;
  const config = {
    ...{ seed, masters, workers, cloud, workload, traffic },
    ...(empty !== undefined && { empty }),
    ...(machines !== undefined && { machines }),
    ...(twin !== undefined && { twin }),
  };
  const error = configError(config);
  return error === undefined ? ok(config) : err(error);
}

export function parseEntries(input: unknown): Result<readonly HistoryEntry[], string> {
  if (!Array.isArray(input)) return err("a history needs a list of entries");
  if (input.length > MAX_ENTRIES) return err(`a history has at most ${MAX_ENTRIES} entries`);
  let last = 0;
  for (const [i, entry] of (input as readonly (HistoryEntry | null)[]).entries()) {
    if (!Number.isSafeInteger(entry?.at) || entry!.at < last)
      return err(`entry ${i + 1}: times must be whole microseconds in ascending order`);
    last = entry!.at;
    const problem = commandError(entry!.command);
    if (problem !== undefined) return err(`entry ${i + 1}: ${problem}`);
  }
  return ok(input as readonly HistoryEntry[]);
}

export function parseCheckpoints(input: unknown): Result<readonly Checkpoint[], string> {
  if (!Array.isArray(input)) return err("a history needs a list of checkpoints");
  if (input.length > MAX_CHECKPOINTS) return err(`a history has at most ${MAX_CHECKPOINTS} checkpoints`);
  let last = -1;
  for (const point of input as readonly (Checkpoint | null)[]) {
    if (!Number.isSafeInteger(point?.at) || point!.at <= last)
      return err("checkpoints must be sorted by time");
    last = point!.at;
    const { hash, seen = hash } = point!;
    if (![hash, seen].every((text) => typeof text === "string" && /^[0-9a-f]{8}$/.test(text)))
      return err("the hash of a checkpoint must have eight hexadecimal digits");
  }
  return ok(input as readonly Checkpoint[]);
}

/** True for a build id, or "" for an unknown build. */
export function isEngine(value: unknown): value is string {
  return typeof value === "string" && /^[0-9a-z]{0,40}$/.test(value);
}

/** Returns an error for the first unknown field, which may be a typo. */
export function unknownFieldError(
  what: string,
  value: object,
  ...known: readonly (readonly string[])[]
): string | undefined {
  const unknownField = Object.keys(value).find((name) => !known.some((names) => names.includes(name)));
  return unknownField === undefined
    ? undefined
    : `${what} has an unknown field ${describeInput(unknownField)}`;
}

/** Validates a command's shape. Whether its host exists is checked when it executes. */
export function commandError(command: unknown): string | undefined {
  if (typeof command !== "object" || command === null) return "a command must be an object";
  const type = (command as Command).type;
  if (typeof type !== "string") return "a command needs a type";
  const fields = Object.hasOwn(COMMANDS, type) ? COMMANDS[type].strings : undefined;
  if (fields === undefined) return `unknown command ${describeInput(type)}`;
  for (const f of fields) {
    if (typeof (command as unknown as Record<string, unknown>)[f] !== "string")
      return `${type} needs a string "${f}"`;
  }
  // Unknown fields are allowed as the author's notes. They are ignored and preserved.
  return standInsError((command as Command).insteadOf) ?? definitionOf(type).validate?.(command as Command);
}

function standInsError(insteadOf: unknown): string | undefined {
  if (insteadOf === undefined) return undefined;
  const arePairs =
    Array.isArray(insteadOf) &&
    insteadOf.every((pair) => Array.isArray(pair) && pair.length === 2 && isTexts(pair));
  return arePairs ? undefined : "insteadOf must be a list of pairs of names";
}
