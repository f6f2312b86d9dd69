/** HTML helpers for the dashboard. */
import { html } from "../kit/responses";
import type { ResourceDefinition } from "../kit/api";
import type { Task } from "../kit/kernel";
import type { ProgramResponse } from "../kit/runtime";
import { escapeMarkup } from "../kit/shared";

/** Calls the API as the signed-in user. `problem` is the error message, if any. */
export type Api = (
  method: string,
  path: string,
  more?: { readonly body?: unknown; readonly type?: string; readonly accept?: string },
) => Task<{ readonly status: number; readonly text: string; readonly problem?: string }>;

/** Query or form parameters. */
export type Fields = Readonly<Record<string, string>>;

/** The placeholder for all namespaces. */
export const ALL = "_all";

export function pathOf(
  { group, apiVersion, resource, namespaced }: ResourceDefinition,
  namespace: string,
  name = "",
): string {
  const within = namespaced && namespace !== ALL ? `/namespaces/${encodeURIComponent(namespace)}` : "";
  const one = name === "" ? "" : `/${encodeURIComponent(name)}`;
  return `/${group === "" ? "api" : "apis"}/${apiVersion}${within}/${resource}${one}`;
}

const STYLE =
  "body{margin:0;padding:0;font:14px sans-serif}h1{margin:0;padding:10px 12px;background:#2759c4;color:#fff;" +
  "font-size:18px}nav,main{padding:8px 12px}nav{background:#eef1f6;line-height:1.7}nav a{margin-right:8px;" +
  "white-space:nowrap}a{color:#1d4ba8}h2{font-size:16px;margin:14px 0 4px}form{margin:6px 0}" +
  "table{border-collapse:collapse}td,th{padding:3px 12px 3px 0;text-align:left;border-bottom:1px solid #ddd;" +
  "white-space:nowrap}[role=alert]{padding:6px;background:#fde8e8;color:#8a1111}textarea{width:95%}";

export const page = (nav: string, main: string): ProgramResponse =>
  html(
    `<!DOCTYPE html>\n<title>Kubernetes Dashboard</title>\n<style>${STYLE}</style>\n` +
      `<h1>Kubernetes Dashboard</h1>\n${nav === "" ? "" : `<nav>${nav}</nav>\n`}<main>\n${main}\n</main>\n`,
  );

/** Page URLs differ only in the query string, so they work under any path prefix. */
export const addressOf = (query: Fields): string =>
  `?${Object.entries(query)
    .map((pair) => pair.map(encodeURIComponent).join("="))
    .join("&")}`;

export const link = (query: Fields, text: string): string =>
  `<a href="${escapeMarkup(addressOf(query))}">${escapeMarkup(text)}</a>`;

export const notice = (problem: string | undefined): string =>
  problem === undefined ? "" : `<p role="alert">${escapeMarkup(problem)}</p>\n`;
