/** Formats Helm's release output. */
import { DAY_NAMES, daysFromCivil, MONTH_NAMES, weekday } from "../kit/api";
import { compactJson, fail, toYaml, type Context } from "../kit/kubectl";
import { textOf } from "./functions/text";
import { manifestText, readHooks } from "./manifests";
import type { Release } from "./releases";
import { coalesce, type Values } from "./values";

const SHORTEST = /(\.\d*?)0+(?=Z)/;

/** `Thu Jan  1 00:05:00 2026` */
export function ansic(time: string): string {
  const [year = 0, month = 1, day = 1] = time.slice(0, 10).split("-").map(Number);
  const name = DAY_NAMES[weekday(daysFromCivil(year, month, day))];
  return `${name} ${MONTH_NAMES[month - 1]} ${String(day).padStart(2)} ${time.slice(11, 19)} ${year}`;
}

/** `2026-01-01 00:05:00.5 +0000 UTC` */
const goTime = (time: string): string =>
  time.replace(SHORTEST, "$1").replace(".Z", "Z").replace("T", " ").replace("Z", " +0000 UTC");

const chartOf = ({ chart }: Release): string =>
  `${String(chart.metadata["name"])}-${String(chart.metadata["version"])}`;
const appOf = ({ chart }: Release): string => textOf(chart.metadata["appVersion"] ?? "");

/** Formats padded, tab-separated columns. */
function table(rows: readonly (readonly string[])[]): string {
  const widths = rows[0]?.map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0))) ?? [];
  return rows.map((row) => `${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join("\t")}\n`).join("");
}

const LIST = ["name", "namespace", "revision", "updated", "status", "chart", "app_version"] as const;

/** Prints rows as a table or in the `-o` format. */
export function printRows(
  context: Context,
  rows: readonly Readonly<Record<string, unknown>>[],
  columns: readonly string[],
): void {
  if (formatOf(context) !== "") return printValue(context, rows);
  const head = columns.map((column) => column.toUpperCase().replace("_", " "));
  const cells = rows.map((row) => columns.map((column) => textOf(row[column] ?? "")));
  context.out(
    table(context.flags.has("no-headers") && context.flags.bool("no-headers") ? cells : [head, ...cells]),
  );
}

/** @throws Failure if the format is invalid */
export function printValue(context: Context, value: unknown): void {
  context.out(formatOf(context) === "json" ? `${compactJson(value)}\n` : toYaml(value));
}

/** The `-o` format, or empty for a table. */
export function formatOf({ flags }: Context): string {
  const format = flags.has("output") ? flags.string("output") : "";
  if (["", "table", "json", "yaml"].includes(format)) return format === "table" ? "" : format;
  throw fail(`invalid argument "${format}" for "-o, --output" flag: invalid format type`);
}

export function printList(context: Context, releases: readonly Release[]): void {
  const rows = releases.map((release) => ({
    name: release.name,
    namespace: release.namespace,
    revision: String(release.version),
    updated: goTime(release.info.last_deployed),
    status: release.info.status,
    chart: chartOf(release),
    app_version: appOf(release),
  }));
  printRows(context, rows, LIST);
}

export function printHistory(context: Context, releases: readonly Release[]): void {
  const isTable = formatOf(context) === "";
  const rows = releases.map((release) => ({
    revision: release.version,
    updated: isTable ? ansic(release.info.last_deployed) : release.info.last_deployed,
    status: release.info.status,
    chart: chartOf(release),
    app_version: appOf(release),
    description: release.info.description,
  }));
  printRows(context, rows, ["revision", "updated", "status", "chart", "app_version", "description"]);
}

const yamlOrNull = (values: Values): string => (Object.keys(values).length === 0 ? "null\n" : toYaml(values));

export const valuesText = ({ chart, config }: Release): string =>
  `USER-SUPPLIED VALUES:\n${yamlOrNull(config)}\n` +
  `COMPUTED VALUES:\n${yamlOrNull(coalesce(chart.values ?? {}, config))}\n`;

export const objectsText = ({ hooks, manifest }: Release): string =>
  `HOOKS:\n${manifestText(readHooks(hooks))}MANIFEST:\n${manifest}\n`;

/** `more` is printed between the release summary and its notes. */
export function printStatus(context: Context, release: Release, more = ""): void {
  const { info } = release;
  if (formatOf(context) !== "") {
    const { chart: _, ...rest } = release;
    return printValue(context, rest);
  }
  const tests = release.hooks.some(({ events }) => events.includes("test"));
  context.out(
    `NAME: ${release.name}\nLAST DEPLOYED: ${ansic(info.last_deployed)}\nNAMESPACE: ${release.namespace}\n` +
      `STATUS: ${info.status}\nREVISION: ${release.version}\nDESCRIPTION: ${info.description}\n` +
      `${tests ? "" : "TEST SUITE: None\n"}${more}`,
  );
  if (info.notes !== undefined && info.notes !== "") context.out(`NOTES:\n${info.notes.trim()}\n`);
}
