/** Kiali: shows mesh traffic from Prometheus, as a table instead of a graph. */
import { html, deferredResponse, plain } from "../kit/responses";
import type { Entry } from "../kit/entry";
import { SECOND, type Task } from "../kit/kernel";
import { namesOf, type ProgramResponse, type Call } from "../kit/runtime";
import { at, compareText, escapeMarkup, jsonOrText, listIn, recordsIn, textIn } from "../kit/shared";
import { fetchUrl } from "../kit/shell";
import { hello } from "../kit/web-app";
import { ROOT } from "./access";

const PROMETHEUS = {
  scheme: "http",
  host: `prometheus.${ROOT}`,
  port: 9090,
  path: "/api/v1/query?query=istio_requests_total",
} as const;

const page = (body: string): ProgramResponse =>
  html(
    `<!DOCTYPE html>\n<title>Kiali</title>\n<body style="font-family: sans-serif">\n` +
      `<h2>Traffic Graph</h2>\n${body}\n</body>\n`,
  );

function* graph(call: Call): Task<ProgramResponse> {
  const got = yield* fetchUrl(
    call.process,
    { url: PROMETHEUS },
    { names: namesOf(call), timeout: 10 * SECOND },
  );
  const result = got.ok ? at(jsonOrText(got.body), "data.result") : undefined;
  if (result === undefined)
    return page(`<p>Cannot load the graph: no counts from ${PROMETHEUS.host}:${PROMETHEUS.port}.</p>`);
  const edges = new Map<string, number>();
  for (const { metric, value } of recordsIn(result)) {
    const end = (side: string): string =>
      `${textIn(metric, `${side}_workload_namespace`)}/${textIn(metric, `${side}_workload`)}`;
    const cells = [end("source"), end("destination"), textIn(metric, "response_code")];
    const row = cells.map((cell) => `<td>${escapeMarkup(cell)}</td>`).join("");
    edges.set(row, (edges.get(row) ?? 0) + Number(listIn(value)[1]));
  }
  if (edges.size === 0) return page("<p>Empty Graph: no requests have been counted yet.</p>");
  const rows = [...edges]
    .toSorted(([a], [b]) => compareText(a, b))
    .map(([row, count]) => `<tr>${row}<td>${count}</td></tr>\n`);
  const head = "<tr><th>From</th><th>To</th><th>Status</th><th>Requests</th></tr>";
  return page(
    `<table border="1" cellpadding="4" style="border-collapse: collapse">\n${head}\n${rows.join("")}</table>`,
  );
}

export const KIALI: Entry = hello("quay.io/kiali/kiali", "any", {
  port: 20_001,
  size: 90,
  image: { user: "1000" },
  handleRequest: ({ path }, call) =>
    path.endsWith("/healthz") ? plain("") : deferredResponse(() => graph(call)),
});
