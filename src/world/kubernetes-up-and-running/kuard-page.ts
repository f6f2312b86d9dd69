/** kuard's page. Its tabs call kuard's API, as the real page's script does. */
import { html } from "../kit/responses";
import { queryOf } from "../kit/api";
import { button, postedFields } from "../kit/forms";
import type { Task } from "../kit/kernel";
import { MIB, type ProgramResponse, type ProgramRequest } from "../kit/runtime";
import { at, escapeMarkup, isRecord, readJson, recordsIn, textIn } from "../kit/shared";

type Api = (method: string, path: string, body?: unknown) => Task<unknown>;
type Tab = (api: Api, fields: Readonly<Record<string, string>>, asked: ProgramRequest) => Task<string>;

const row = (cells: readonly unknown[]): string =>
  `<tr><td>${cells.map((cell) => escapeMarkup(String(cell))).join("<td>")}\n`;

const table = (rows: readonly (readonly unknown[])[]): string => `<table>\n${rows.map(row).join("")}</table>`;

const buttons = (name: string, labels: readonly (readonly [value: number, label: string])[]): string =>
  `<form method="post">${labels.map(([value, label]) => button(name, String(value), label)).join(" ")}</form>\n`;

const probe = (path: string): Tab =>
  function* (api, { fail }) {
    if (fail !== undefined) yield* api("PUT", `${path}/api`, { failNext: Number(fail) });
    const said = yield* api("GET", `${path}/api`);
    const left = Number(at(said, "failNext"));
    const state = left === 0 ? "succeeding" : left < 0 ? "failing" : `failing for the next ${left} calls`;
    const times = [1, 2, 3, 5, 10].map((n) => [n, `Fail ${n}×`] as const);
    const history = recordsIn(at(said, "history")).map(({ id, when, code }) => [id, when, code]);
    return (
      `<p>The probe at ${path} is ${state}.</p>\n${buttons("fail", [[0, "Succeed"], [-1, "Fail"], ...times])}` +
      table([["ID", "When", "Status"], ...history])
    );
  };

/** Tabs by URL path. */
const TABS: Readonly<Record<string, readonly [title: string, tab: Tab]>> = {
  "/": [
    "Request Details",
    function* (_api, _fields, { ip, headers }) {
      return table([["Client addr", ip], ...Object.entries(headers)]);
    },
  ],
  "/-/env": [
    "Server Env",
    function* (api) {
      const variables = at(yield* api("GET", "/env/api"), "env");
      return table(isRecord(variables) ? Object.entries(variables) : []);
    },
  ],
  "/-/mem": [
    "Memory",
    function* (api, { size }) {
      if (size !== undefined)
        yield* api("POST", size === "0" ? "/mem/api/clear" : `/mem/api/alloc?size=${size}`);
      const used = Number(at(at(yield* api("GET", "/mem/api"), "memStats"), "Alloc"));
      const choices = buttons("size", [
        [500 * MIB, "Allocate 500 MiB"],
        [0, "Clear"],
      ]);
      return `<p>Alloc: ${Math.round(used / MIB)} MiB</p>\n${choices}`;
    },
  ],
  "/-/liveness": ["Liveness Probe", probe("/healthy")],
  "/-/readiness": ["Readiness Probe", probe("/ready")],
  "/-/dns": [
    "DNS Query",
    function* (api, { name, type = "A" }) {
      const said = name === undefined ? "" : yield* api("POST", "/dns/api", { name, type });
      return (
        `<form method="post"><label>DNS Type <input name="type" size="5" value="${escapeMarkup(type)}"></label> ` +
        `<label>Name <input name="name" value="${escapeMarkup(name ?? "")}"></label> <button>Query</button></form>\n` +
        `<pre>${escapeMarkup(typeof said === "string" ? said : textIn(said, "result"))}</pre>`
      );
    },
  ],
};

/**
 * @param head markup above the tabs
 * @param handler kuard's request handler
 */
export function* kuardPage(
  asked: ProgramRequest,
  head: string,
  handler: (asked: ProgramRequest) => ProgramResponse,
): Task<ProgramResponse> {
  const api: Api = function* (method, address, body) {
    const [path = "", search = ""] = address.split("?");
    const first = handler({ ...asked, method, path, query: queryOf(search).query, request: { body } });
    const text = String((first.later === undefined ? first : yield* first.later()).body);
    return readJson(text) ?? text;
  };
  const fields = postedFields(asked);
  const tab = Object.entries(TABS).find(([path]) => path === asked.path)?.[1][1];
  const links = Object.entries(TABS).map(([path, [title]]) => `<a href="${path}">${title}</a>`);
  const menu = [...links, '<a href="/fs/">File system browser</a>'].join(" · ");
  const main = tab === undefined ? "" : yield* tab(api, fields, asked);
  return html(
    `<html>\n<head><title>KUAR Demo</title></head>\n<body>\n${head}<p>${menu}</p>\n${main}\n</body>\n</html>\n`,
  );
}
