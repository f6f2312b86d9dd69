import { parseTryFlags } from "../check/input/options";
import { runCheck } from "../check/program";
import type { CheckOptions, CheckReport } from "./api";
import { checkArgument, checkOptions, checkPaths } from "./arguments";

const FLAGS: Readonly<Record<string, string>> = {
  lose: "lose",
  drain: "drain",
  restart: "restart",
  atLeast: "at-least",
  external: "external",
  strict: "strict",
  baseline: "baseline",
  config: "config",
  twin: "twin",
  masters: "masters",
  workers: "workers",
  seed: "seed",
  onPremises: "on-premises",
} satisfies Record<keyof CheckOptions, string>;

/** Worker threads would inherit the caller's Node flags and compete with its test runner. */
const THREADS = 1;

function toFlags(name: string, value: unknown): string[] {
  if (value === undefined) return [];
  if (Array.isArray(value)) return value.flatMap((item) => toFlags(name, item));
  if (name === "strict" || name === "onPremises") {
    checkArgument(typeof value === "boolean", name, "true or false", value);
    return value === true ? [`--${FLAGS[name]}`] : [];
  }
  if (typeof value === "string" || typeof value === "number") return [`--${FLAGS[name]}=${value}`];
  throw new TypeError(`${name} takes only strings and numbers`);
}

export async function checkManifests(
  paths: readonly string[],
  options: CheckOptions = {},
): Promise<CheckReport> {
  checkPaths("paths", paths);
  checkOptions(options, Object.keys(FLAGS));
  const flags = Object.entries(options).flatMap(([name, value]) => toFlags(name, value));
  const parsed = parseTryFlags([...flags, "--", ...paths]);
  if (!parsed.ok) throw new TypeError(parsed.error);
  const sessions: Record<string, string> = {};
  const report = await runCheck(parsed.value, THREADS, (name, text) => void (sessions[name] = text));
  return { ...report, sessions };
}
