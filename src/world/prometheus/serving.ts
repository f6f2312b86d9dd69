/** Flag, server and HTML helpers shared by this folder's programs. */
import { bodyOf, html, plain } from "../kit/responses";
import { queryOf } from "../kit/api";
import { busybox, behaviorWith, type Entry } from "../kit/entry";
import { MS, type Task } from "../kit/kernel";
import {
  behave,
  MIB,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
  type Serving,
} from "../kit/runtime";
import { escapeMarkup, isRecord } from "../kit/shared";
import { UNKNOWN } from "../kit/stand-in";
import { labelsIn } from "./config";
import type { Labels } from "./store";

/** All values of a flag, as `--name=value` or `--name value`. */
export const flagsOf = ({ words }: Call, name: string): readonly string[] =>
  words.flatMap((word, i) => {
    const [, key, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    return key === name ? [value ?? words[i + 1] ?? ""] : [];
  });

/** The port in a flag or a setting such as `:9090`. */
export function portOf(address: string | undefined, usual: number): number {
  const port = Number(address?.split(":").at(-1));
  return Number.isInteger(port) && port > 0 && port < 65_536 ? port : usual;
}

export function serve(
  call: Call,
  listeners: Pick<Serving, "ports" | "addresses">,
  mebibytes: number,
  handleRequest: (asked: ProgramRequest) => ProgramResponse,
): Task<number> {
  const serving = { ...listeners, latency: [1 * MS, 4 * MS], cpuPerRequest: 1 * MS, handleRequest } as const;
  return behave(behaviorWith({ serving, memoryBytes: mebibytes * MIB }), call);
}

/** Merges a request's query parameters with its form or JSON body. */
export function fieldsOf(asked: ProgramRequest): Labels {
  const body = isRecord(asked.request) ? asked.request["body"] : undefined;
  return { ...asked.query, ...(isRecord(body) ? labelsIn(body) : queryOf(bodyOf(asked)).query) };
}

export const NOT_FOUND = plain("404 page not found\n", 404);
export const redirect = (location: string, more: Labels = {}): ProgramResponse => ({
  status: 302,
  headers: { location, ...more },
  body: "",
});

const STYLE =
  "body{font-family:sans-serif;margin:1em}nav a{margin-right:1em}table{border-collapse:collapse}" +
  "td,th{border:1px solid #bbb;padding:.3em .6em;text-align:left;overflow-wrap:anywhere}";

/** @param links URLs by link text */
export function page(title: string, links: Labels, parts: readonly string[], status = 200): ProgramResponse {
  const nav = Object.entries(links).map(([text, to]) => `<a href="${escapeMarkup(to)}">${text}</a>`);
  const head = `<!DOCTYPE html>\n<html><head><title>${title}</title><style>${STYLE}</style></head>`;
  return html(`${head}\n<body><nav>${nav.join(" ")}</nav>\n${parts.join("\n")}\n</body></html>\n`, status);
}

export const tag = (name: string, text: string): string => `<${name}>${escapeMarkup(text)}</${name}>`;

export function table(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[], name: string): string =>
    `<tr>${cells.map((cell) => tag(name, cell)).join("")}</tr>\n`;
  return `<table>\n${line(heads, "th")}${rows.map((row) => line(row, "td")).join("")}</table>`;
}

export const input = (label: string, name: string, value = "", type = "text"): string =>
  `<p><label>${label} <input type="${type}" name="${name}" value="${escapeMarkup(value)}" size="60"></label></p>`;

export const form = (
  method: "get" | "post",
  action: string,
  button: string,
  ...inputs: readonly string[]
): string =>
  `<form method="${method}" action="${escapeMarkup(action)}">${inputs.join("")}<button>${button}</button></form>`;

export const image = (
  program: string,
  run: Executable,
  names: string,
  mebibytes: number,
  more: Partial<Entry> = {},
): Entry => ({
  ...UNKNOWN,
  names,
  tags: "*",
  base: [busybox],
  size: mebibytes * MIB,
  entrypoint: [`/bin/${program}`],
  programs: { [program]: run },
  ...more,
});
