/** A single-page Kibana that lists Elasticsearch indices and their latest documents. */
import { html, json, deferredResponse, plain } from "../kit/responses";
import { debian, type Entry } from "../kit/entry";
import { SECOND, type Task } from "../kit/kernel";
import {
  MIB,
  namesOf,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
} from "../kit/runtime";
import { at, escapeMarkup, isRecord, jsonOrText, recordsIn, textIn } from "../kit/shared";
import { fetchUrl, parseUrl } from "../kit/shell";
import { standIn, UNKNOWN } from "../kit/stand-in";

/** Reads the Elasticsearch URL from the environment or kibana.yml. */
function serverOf({ variables, files }: Call): string | undefined {
  const text = (files.read("/usr/share/kibana/config/kibana.yml") ?? "")
    .replaceAll(/#.*/g, "")
    .replaceAll(/\$\{(\w+)\}/g, (_, name: string) => variables.get(name) ?? "");
  const [, written = ""] = text.split(/\b(?:hosts|url):/);
  const given = variables.get("ELASTICSEARCH_HOSTS") ?? variables.get("ELASTICSEARCH_URL") ?? written;
  return /https?:\/\/[\w.:-]+/.exec(given)?.[0];
}

/** Returns undefined if there is no response. */
function* queryElasticsearch(call: Call, path: string): Task<unknown> {
  const url = parseUrl((serverOf(call) ?? "http://elasticsearch:9200") + path);
  const got = url && (yield* fetchUrl(call.process, { url }, { names: namesOf(call), timeout: 5 * SECOND }));
  return got?.ok === true ? jsonOrText(got.body) : undefined;
}

function rowOf({ _source: source }: Readonly<Record<string, unknown>>): string {
  const { "@timestamp": _, message, ...others } = isRecord(source) ? source : {};
  const cells = [
    textIn(source, "@timestamp"),
    typeof message === "string" ? message : "",
    JSON.stringify(others),
  ];
  return `<tr>${cells.map((cell) => `<td>${escapeMarkup(cell)}</td>`).join("")}</tr>\n`;
}

function* discover(
  { path, query: { index = "*", q = "" } }: ProgramRequest,
  call: Call,
): Task<ProgramResponse> {
  const indices = yield* queryElasticsearch(call, "/_cat/indices?format=json");
  if (indices === undefined) return plain("Kibana server is not ready yet", 503);
  if (path.startsWith("/api/"))
    return path === "/api/status"
      ? json({ status: { overall: { state: "green", level: "available" } } })
      : json({ message: `${path} is not simulated` }, 404);
  const pattern = encodeURIComponent(index || "*");
  const found = yield* queryElasticsearch(
    call,
    `/${pattern}/_search?size=50&sort=@timestamp:desc&q=${encodeURIComponent(q || "*")}`,
  );
  const links = recordsIn(indices).map((one) => {
    const name = escapeMarkup(textIn(one, "index"));
    return `<li><a href="?index=${name}">${name}</a>: ${escapeMarkup(textIn(one, "docs.count"))} documents</li>\n`;
  });
  const rows = recordsIn(at(found, "hits.hits")).map(rowOf).join("");
  const problem =
    escapeMarkup(textIn(at(found, "error"), "reason")) || "No results match your search criteria";
  const parts = [
    `<ul>\n${links.join("")}</ul>`,
    `<form><label>Index pattern <input name="index" value="${escapeMarkup(index)}"></label> ` +
      `<label>Search <input name="q" value="${escapeMarkup(q)}"></label> <button>Refresh</button></form>`,
    rows === ""
      ? `<p>${problem}</p>`
      : `<table cellpadding="4">\n<tr><th>Time</th><th>Message</th><th>Other fields</th></tr>\n${rows}</table>`,
  ];
  const none = Array.isArray(indices)
    ? "Couldn't find any Elasticsearch data"
    : "A stand-in runs for this Elasticsearch: it keeps nothing";
  const body = links.length === 0 ? `<p>${none}</p>` : parts.join("\n");
  return html(
    `<!DOCTYPE html>\n<title>Kibana</title>\n<body style="font-family: sans-serif">\n` +
      `<h2>Discover</h2>\n${body}\n</body>\n`,
  );
}

/** From version 8, Kibana authenticates over TLS, so a stand-in runs unless a plain HTTP server is configured. */
const isPlain = (call: Call): boolean =>
  serverOf(call)?.startsWith("http:") ?? Number.parseInt(versionOf(call.context, "9"), 10) < 8;

export const KIBANA: Entry = {
  ...UNKNOWN,
  names: "kibana docker.elastic.co/kibana/kibana docker.elastic.co/kibana/kibana-oss",
  tags: "*",
  base: [debian],
  size: 300 * MIB,
  exposes: [5601],
  anything: (call) =>
    standIn(call, isPlain(call) ? (asked) => deferredResponse(() => discover(asked, call)) : undefined),
};
