/** The `prometheus` command: flags, HTTP API and web UI. */
import { json, plain } from "../kit/responses";
import { formatMicroTime, parseTime } from "../kit/api";
import { SECOND, type Micros } from "../kit/kernel";
import {
  containersOn,
  EXPOSITION,
  family,
  imageOf,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { at, compareText, listIn, own, recordsIn, resolvePath } from "../kit/shared";
import { parseUrl } from "../kit/shell";
import { standIn } from "../kit/stand-in";
import { labelsIn, wordAt } from "./config";
import { numberText, unixOf } from "./notation";
import { Prometheus } from "./prometheus";
import { evaluate, fitting, isMatrix, readQuery } from "./promql";
import type { Rule } from "./rules";
import {
  fieldsOf,
  flagsOf,
  form,
  input,
  NOT_FOUND,
  page,
  portOf,
  redirect,
  serve,
  table,
  tag,
} from "./serving";
import { Beyond, Refusal, textOf, tidy, type Labels } from "./store";
import type { Target } from "./target";

const NEWEST = "3.8.0";

const healthOf = ({ last }: Target): string =>
  last === undefined ? "unknown" : last.error === "" ? "up" : "down";
const stateOf = ({ alerts }: Rule): string =>
  ["firing", "pending"].find((state) => [...alerts.values()].some((one) => one.state === state)) ??
  "inactive";

const alertsOf = ({ alerts }: Rule): readonly object[] =>
  [...alerts.values()].map(({ labels, annotations, state, since, value }) => ({
    labels,
    annotations,
    state,
    activeAt: formatMicroTime(since),
    value: Number.isFinite(value) ? value.toExponential().replace(/(e.)(\d)$/, "$10$2") : numberText(value),
  }));

const targetOf = (target: Target): object => ({
  discoveredLabels: target.discovered,
  labels: target.labels,
  scrapePool: target.job.name,
  scrapeUrl: target.url,
  lastError: target.last?.error ?? "",
  lastScrape: target.last === undefined ? "0001-01-01T00:00:00Z" : formatMicroTime(target.last.at),
  lastScrapeDuration: (target.last?.took ?? 0) / SECOND,
  health: healthOf(target),
  scrapeInterval: target.all["__scrape_interval__"],
  scrapeTimeout: target.all["__scrape_timeout__"],
});

const ruleOf = (rule: Rule): object => ({
  name: rule.name,
  query: rule.query,
  labels: rule.labels,
  ...(rule.isAlert && {
    state: stateOf(rule),
    duration: rule.wait / SECOND,
    annotations: rule.annotations,
    alerts: alertsOf(rule),
  }),
  health: rule.error === undefined ? "unknown" : rule.error === "" ? "ok" : "err",
  ...(rule.error && { lastError: rule.error }),
  type: rule.isAlert ? "alerting" : "recording",
});

function resultOf({ store }: Prometheus, { query = "", time = "" }: Labels, now: Micros): object {
  const then =
    time === "" ? now : /^[\d.]+$/.test(time) ? (Number(time) - unixOf(0)) * SECOND : parseTime(time);
  if (Number.isNaN(then)) throw new Refusal(`cannot parse "${time}" to a valid timestamp`);
  const value = evaluate(query, store, then);
  const pair = (when: Micros, number: number): unknown => [unixOf(when), numberText(number)];
  if (typeof value === "number") return { resultType: "scalar", result: pair(then, value) };
  if (!isMatrix(value))
    return {
      resultType: "vector",
      result: value.map((one) => ({ metric: one.labels, value: pair(then, one.value) })),
    };
  const result = value.series.map(({ labels, points }) => ({
    metric: labels,
    values: points.map((one) => pair(...one)),
  }));
  return { resultType: "matrix", result };
}

/** Handles the endpoints under `/api/v1/`. */
function dataOf(self: Prometheus, call: Call, path: string, fields: Labels): unknown {
  const { "match[]": match, state = "any", scrapePool } = fields;
  const series = (): readonly Labels[] =>
    [...self.store.labels()].filter(match ? fitting(readQuery(match)) : () => true);
  const each = (texts: readonly string[]): unknown => [...new Set(texts)].toSorted(compareText);
  const label = /^label\/([^/]+)\/values$/.exec(path)?.[1];
  if (label !== undefined) return each(series().flatMap((labels) => own(labels, label) ?? []));
  const shown = (job: string, but: string): boolean => state !== but && job === (scrapePool ?? job);
  switch (path) {
    case "query":
      return resultOf(self, fields, call.process.now);
    case "labels":
      return each(series().flatMap((labels) => Object.keys(labels)));
    case "targets":
      return {
        activeTargets: [...self.targets.values()]
          .filter(({ job }) => shown(job.name, "dropped"))
          .map(targetOf),
        droppedTargets: self.dropped
          .filter(([job]) => shown(job, "active"))
          .map(([job, labels]) => ({ discoveredLabels: tidy(labels), scrapePool: job })),
      };
    case "alerts":
      return { alerts: self.groups.flatMap(({ rules }) => rules.flatMap(alertsOf)) };
    case "rules":
      return {
        groups: self.groups.map((one) => ({
          ...one,
          rules: one.rules.map(ruleOf),
          interval: one.interval / SECOND,
        })),
      };
    case "status/config":
      return { yaml: self.config.text };
    case "status/buildinfo":
      return { version: versionOf(call.context, NEWEST) };
    default:
      throw new Beyond(`/api/v1/${path}`);
  }
}

function replyOf(
  self: Prometheus,
  call: Call,
  path: string,
  fields: Labels,
): readonly [body: object, status: number] {
  try {
    return [{ status: "success", data: dataOf(self, call, path, fields) }, 200];
  } catch (e) {
    if (!(e instanceof Refusal)) throw e;
    const isRead = e instanceof Beyond || /many-to-|labelset/.test(e.message);
    return [
      { status: "error", errorType: isRead ? "execution" : "bad_data", error: e.message },
      isRead ? 422 : 400,
    ];
  }
}

/** Renders a query response as HTML. */
export function resultTable(reply: unknown): string {
  if (at(reply, "status") !== "success")
    return tag("p", `Error executing query: ${wordAt(reply, "error", "no answer of Prometheus")}`);
  const result = at(reply, "data.result");
  const found = at(reply, "data.resultType") === "scalar" ? [{ value: result }] : result;
  const rows = recordsIn(found).map(({ metric, value, values }) => [
    metric === undefined ? "scalar" : textOf(labelsIn(metric)),
    listIn(value).slice(1).join("") ||
      listIn(values)
        .map((one) => listIn(one).toReversed().join(" @"))
        .join(", "),
  ]);
  return rows.length === 0
    ? tag("p", "Empty query result. Programs in Kubarium have only a few of their metrics.")
    : table(["Series", "Value"], rows);
}

/** A page's HTML fragments, or undefined for an unknown path. */
function partsOf(self: Prometheus, call: Call, path: string, fields: Labels): readonly string[] | undefined {
  const rules = self.groups.flatMap((group) => group.rules);
  switch (path) {
    case "/query": {
      const query = fields["g0.expr"] ?? "";
      return [
        form("get", "query", "Execute", input("Expression", "g0.expr", query)),
        query === "" ? "" : resultTable(replyOf(self, call, "query", { query })[0]),
        tag("p", "Kubarium shows tables, and draws no graphs."),
      ];
    }
    case "/targets":
      return self.config.jobs.flatMap((job) => {
        const all = [...self.targets.values()].filter((one) => one.job === job);
        const rows = all.map((one) => [
          one.url,
          textOf(one.labels),
          healthOf(one).toUpperCase(),
          one.last?.error ?? "",
        ]);
        const head = tag(
          "h3",
          `${job.name} (${all.filter((one) => healthOf(one) === "up").length} / ${all.length} up)`,
        );
        return all.length === 0 ? [head] : [head, table(["Endpoint", "Labels", "State", "Error"], rows)];
      });
    case "/alerts":
      if (!rules.some(({ isAlert }) => isAlert)) return [tag("p", "No alerting rules.")];
      return rules
        .filter(({ isAlert }) => isAlert)
        .flatMap((rule) => [
          tag("h3", `${rule.name} (${stateOf(rule)})`),
          tag("p", `${rule.query} ${rule.error ?? ""}`),
          table(
            ["Labels", "State", "Value"],
            [...rule.alerts.values()].map((one) => [textOf(one.labels), one.state, numberText(one.value)]),
          ),
        ]);
    case "/rules":
      return [
        table(
          ["Rule", "Expression", "Error"],
          rules.map(({ name, query, error = "" }) => [name, query, error]),
        ),
      ];
    case "/config":
      return [tag("pre", self.config.text)];
    default:
      return undefined;
  }
}

const LINKS = {
  Query: "query",
  Alerts: "alerts",
  Targets: "targets",
  Rules: "rules",
  Configuration: "config",
};

/** Whether a missing file would be generated by an unmodeled sidecar, such as Thanos. */
function isLeftToOthers({ files, context: { host, sandbox, container } }: Call, path: string): boolean {
  const ours = container.mounts.find(({ containerPath }) =>
    path.startsWith(`${resolvePath("/", containerPath)}/`),
  );
  return (
    !files.isFile(path) &&
    containersOn(host).some(
      ({ sandbox: of, config }) =>
        of.config === sandbox &&
        config.name !== container.name &&
        imageOf(config)?.anything !== undefined &&
        config.mounts.some(({ hostPath, readOnly }) => hostPath === ours?.hostPath && readOnly !== true),
    )
  );
}

export const prometheus: Executable = function* (call) {
  const flag = (name: string): string | undefined => flagsOf(call, name).at(-1);
  const version = versionOf(call.context, NEWEST);
  if (flag("version") !== undefined) return (call.out(`prometheus, version ${version}\n`), 0);
  const file = flag("config.file") ?? "prometheus.yml";
  if (isLeftToOthers(call, resolvePath(call.cwd, file))) return yield* standIn(call);
  const self = new Prometheus(call, file);
  self.log("INFO", "Starting Prometheus Server", { version });
  const wrong = self.load();
  if (wrong !== undefined)
    return (self.log("ERROR", `Error loading config (--config.file=${file})`, { err: wrong }), 2);
  self.log("INFO", "Server is ready to receive web requests.");
  const outside = (parseUrl(flag("web.external-url")?.replace(/^\//, "x/") ?? "")?.path ?? "").replace(
    /\/$/,
    "",
  );
  const prefix = (flag("web.route-prefix")?.replace(/^\/?/, "/") ?? outside).replace(/\/$/, "");
  const counts = new Map<string, number>();

  function reload({ method }: ProgramRequest): ProgramResponse {
    if (flag("web.enable-lifecycle") === undefined) return plain("Lifecycle API is not enabled.", 403);
    if (method !== "POST" && method !== "PUT") return plain("Only POST or PUT requests allowed", 405);
    const err = self.load();
    if (err !== undefined) self.log("ERROR", "Error reloading config", { err });
    return err === undefined ? plain("") : plain(`failed to reload config: ${err}\n`, 500);
  }

  function metrics(): string {
    const requests = [...counts].map(
      ([key, count]) => [{ code: key.slice(0, 3), handler: key.slice(3) }, count] as const,
    );
    return [
      family("process_resident_memory_bytes", "Memory that it uses.", call.process.memoryBytes),
      family("prometheus_build_info", "Its version, as a label.", [[{ version }, 1]]),
      family("prometheus_config_last_reload_successful", "Were its files right?", Number(self.isLoaded)),
      family("prometheus_http_requests_total", "Requests that it has answered.", requests),
      family("prometheus_tsdb_head_series", "Series that it keeps.", self.store.size),
    ].join("");
  }

  function answer(asked: ProgramRequest, path: string): ProgramResponse {
    if (path === "/" || path === "/graph")
      return redirect(`${outside}/query${/\?.*/.exec(asked.text)?.[0] ?? ""}`);
    if (path === "/-/healthy") return plain("Prometheus Server is Healthy.\n");
    if (path === "/-/ready") return plain("Prometheus Server is Ready.\n");
    if (path === "/-/reload") return reload(asked);
    if (path === "/metrics") return { status: 200, headers: EXPOSITION, body: metrics() };
    if (asked.text.split(/match(?:\[]|%5B%5D)=/i).length > 2)
      return json(
        { status: "error", errorType: "execution", error: new Beyond("several match[]").message },
        422,
      );
    if (path.startsWith("/api/v1/")) return json(...replyOf(self, call, path.slice(8), fieldsOf(asked)));
    const parts = partsOf(self, call, path, asked.query);
    const note =
      self.unheeded.size === 0 ? "" : tag("p", `Not modelled in Kubarium: ${[...self.unheeded].join(", ")}.`);
    return parts === undefined
      ? NOT_FOUND
      : page("Prometheus Time Series Collection and Processing Server", LINKS, [...parts, note]);
  }

  const address = flag("web.listen-address");
  return yield* serve(call, { ports: [portOf(address, 9090)], addresses: [address] }, 60, (asked) => {
    if (!asked.path.startsWith(prefix)) return asked.path === "/" ? redirect(prefix) : NOT_FOUND;
    const path = asked.path.slice(prefix.length) || "/";
    const made = answer(asked, path);
    const key = `${made.status}${path.replace(/label\/.*/, "label/:name/values")}`;
    if (made !== NOT_FOUND && (counts.size < 100 || counts.has(key)))
      counts.set(key, (counts.get(key) ?? 0) + 1);
    return made;
  });
};
