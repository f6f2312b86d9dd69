/** Flags shared by several Helm commands, and their meaning. */
import type { Micros } from "../kit/kernel";
import { fail, goQuote, type Context, type Flag } from "../kit/kubectl";
import { compareText } from "../kit/shared";

export const VALUE_FLAGS: readonly Flag[] = [
  {
    name: "values",
    short: "f",
    type: "strings",
    help: "File or address of values, or - for what is piped in; may be repeated.",
  },
  { name: "set", type: "array", help: "Values: a.b=1,c[0]=x; may be repeated." },
  { name: "set-string", type: "array", help: "The same, and all are texts." },
  { name: "set-file", type: "array", help: "The same, with what is in files: a=path." },
  { name: "set-json", type: "array", help: 'One value in JSON: a={"b":1}.' },
  { name: "set-literal", type: "array", help: "One text as it is, commas and all." },
  { name: "skip-schema-validation", type: "bool", help: "Do not hold values to values.schema.json." },
];
export const REUSE_FLAGS: readonly Flag[] = [
  { name: "reuse-values", type: "bool", help: "Keep the last revision's values, and its chart's defaults." },
  {
    name: "reset-then-reuse-values",
    type: "bool",
    help: "Keep its values, but take the new chart's defaults.",
  },
  { name: "reset-values", type: "bool", help: "Forget the values of the last revision." },
];
export const KUBE_VERSION: Flag = {
  name: "kube-version",
  type: "string",
  help: "The version of Kubernetes that templates are told.",
};
export const OUTPUT_FLAG: Flag = { name: "output", short: "o", type: "string", help: "table, json or yaml." };
export const PLAIN_HTTP: Flag = {
  name: "plain-http",
  type: "bool",
  help: "Makes no difference: no TLS is asked for.",
};
/** Flags that select a chart from a repository. */
export const SOURCE_FLAGS: readonly Flag[] = [
  { name: "version", type: "string", help: "Which version of the chart; the newest one without it." },
  { name: "repo", type: "string", help: "Address of a repository that was not added." },
  { name: "devel", type: "bool", help: "Also versions that are not released." },
  PLAIN_HTTP,
];
export const SKIP_KINDS: Flag = {
  name: "skip-crds",
  type: "bool",
  help: "Without the kinds that lie in crds/.",
};
export const DRY_RUN: Flag = {
  name: "dry-run",
  type: "string",
  bare: "unset",
  help: "Only show what would be made; server: also ask the cluster what charts look up.",
};

/** False also if the command has no such flag. */
export const isOn = ({ flags }: Context, name: string): boolean => flags.has(name) && flags.bool(name);

/** Whether to roll back on failure. */
export const isAtomic = (context: Context): boolean =>
  isOn(context, "rollback-on-failure") || isOn(context, "atomic");

/** Whether `--wait` is enabled, with or without a strategy, or implied. */
export const isWaiting = (context: Context): boolean =>
  isAtomic(context) || !["false", "hookOnly"].includes(context.flags.string("wait"));

/** `--timeout` applies to each wait separately. */
export const deadlineOf = ({ io, flags }: Context): Micros => io.process.now + flags.duration("timeout");

const TRUE = ["1", "t", "T", "true", "TRUE", "True"];
const FALSE = new Set(["0", "f", "F", "false", "FALSE", "False"]);

export function dryRunOf({ flags }: Context): "none" | "client" | "server" {
  const value = flags.string("dry-run");
  return value === "server" ? value : ["unset", "client", ...TRUE].includes(value) ? "client" : "none";
}

const REPLACED: ReadonlyMap<string, string> = new Map([
  ["atomic", "--rollback-on-failure"],
  ["force", "--force-replace"],
  ["validate", "'--dry-run=server'"],
]);
const EXCLUSIVE = [
  ["force", "force-conflicts"],
  ["force-replace", "force-conflicts"],
  ["validate", "dry-run"],
] as const;

const warn = (context: Context, text: string): void => context.err(`level=WARN msg=${goQuote(text)}\n`);

/** Warns of deprecated flags, and refuses invalid ones, for the commands that render or change a release. */
export function checkFlags(context: Context): void {
  const { flags } = context;
  for (const [name, instead] of REPLACED)
    if (flags.changed(name)) context.err(`Flag --${name} has been deprecated, use ${instead} instead\n`);
  if (flags.changed("wait")) checkWait(context, flags.string("wait"));
  for (const group of EXCLUSIVE)
    if (group.every((name) => flags.changed(name)))
      throw fail(
        `if any flags in the group [${group.join(" ")}] are set none of the others can be; ` +
          `[${group.toSorted(compareText).join(" ")}] were all set`,
      );
  if (flags.changed("dry-run") && flags.known.includes(DRY_RUN))
    checkDryRun(context, flags.string("dry-run"));
  if (flags.changed("server-side") && !["true", "auto"].includes(flags.string("server-side")))
    throw fail("only --server-side=true works here: client-side apply is not simulated in Kubarium");
}

function checkWait(context: Context, value: string): void {
  if (value === "true" || value === "false") {
    const instead = value === "true" ? "watcher" : "hookOnly";
    warn(context, `--wait=${value} is deprecated (boolean value) and can be replaced with --wait=${instead}`);
  } else if (!["watcher", "hookOnly", "legacy"].includes(value))
    throw fail(
      `invalid argument ${goQuote(value)} for "--wait" flag: invalid wait input ${goQuote(value)}. ` +
        "Valid inputs are watcher, hookOnly, and legacy",
    );
}

function checkDryRun(context: Context, value: string): void {
  const isBoolean = TRUE.includes(value) || FALSE.has(value);
  const invalid = `invalid dry-run value (${goQuote(value)}). Must be`;
  if (!isBoolean && !["unset", "none", "client", "server"].includes(value))
    throw fail(`${invalid} "none", "server", or "client"`);
  const meaning = dryRunOf(context);
  if (meaning === "none" && context.path.at(-1)?.name === "template")
    throw fail(`${invalid} "server" or "client"`);
  const instead = `be replaced with '--dry-run=${meaning}'`;
  if (isBoolean) warn(context, `boolean '--dry-run=${value}' flag is deprecated and must ${instead}`);
  else if (value === "unset") warn(context, `--dry-run is deprecated and should ${instead}`);
}
