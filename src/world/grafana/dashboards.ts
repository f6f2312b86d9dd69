/** Grafana dashboards, posted or provisioned from folders. Each panel is a table of current values. */
import { bodyOf, json } from "../kit/responses";
import type { Task } from "../kit/kernel";
import type { ProgramResponse, ProgramRequest, Call } from "../kit/runtime";
import { at, escapeMarkup, isRecord, longHash, readJson, recordsIn, textIn, textsIn } from "../kit/shared";
import { FileError } from "../kit/shell";
import { documentOf, wordAt } from "../prometheus/config";
import { tag } from "../prometheus/serving";
import { resultTable } from "../prometheus/web";

/** Queries a data source by uid, name or "default". @returns the Prometheus response */
type Query = (source: string, expression: string) => Task<unknown>;
type Board = Readonly<Record<string, unknown>>;

const VARIABLE = /\$(?:[a-z_]\w*|\{[a-z_][\w:]*\})/gi;
const SPANS = Object.entries({ __rate_interval: "2m", __interval: "1m", __range: "1h" });
const urlOf = (board: Board): string => `/d/${encodeURIComponent(wordAt(board, "uid"))}`;
const withUid = (one: Board): Board => ({ ...one, uid: one["uid"] || longHash(wordAt(one, "title"), 2) });

/** Variables have the values that were saved with the dashboard. */
function* panelsOf(board: Board, query: Query): Task<readonly string[]> {
  const values = new Map(SPANS);
  for (const one of recordsIn(at(board, "templating.list"))) {
    const saved = textsIn([at(one, "current.value")].flat());
    const chosen = saved.length > 1 ? `(${saved.join("|")})` : saved.join("");
    const value = one["type"] === "datasource" ? "default" : chosen.replace("$__all", ".*");
    if (value !== "") values.set(textIn(one, "name"), value);
  }
  const filled = (text: string): string =>
    text.replace(VARIABLE, (all) => values.get(/\w+/.exec(all)?.[0] ?? "") ?? all);
  const parts = [tag("h1", textIn(board, "title")), tag("p", "Kubarium shows what the queries give now.")];
  const tops = recordsIn([board["rows"], board["panels"]].flat());
  for (const panel of tops.flatMap((top) => [top, ...recordsIn(top["panels"])])) {
    const unit = wordAt(panel, "fieldConfig.defaults.unit");
    parts.push(tag("h3", filled(textIn(panel, "title")) + (unit && ` (${unit})`)));
    for (const target of recordsIn(panel["targets"]).filter(({ hide }) => hide !== true)) {
      const [text, from] = [filled(textIn(target, "expr")), target["datasource"] ?? panel["datasource"]];
      const source = filled(typeof from === "string" ? from : textIn(from, "uid")) || "default";
      const error = text === "" ? "it is no PromQL" : text.match(VARIABLE)?.[0].concat(" has no saved value");
      parts.push(resultTable(error === undefined ? yield* query(source, text) : { error }));
    }
  }
  return parts;
}

export class Dashboards {
  readonly #files: Call["files"];
  readonly #file: string;
  readonly #folders: readonly string[];
  #posted: readonly Board[];

  /** @param data, provisioning Grafana's data and provisioning directories @throws Refusal */
  constructor({ files }: Call, data: string, provisioning: string) {
    [this.#files, this.#file] = [files, `${data}/dashboards.json`];
    this.#posted = recordsIn(readJson(files.read(this.#file) ?? ""));
    this.#folders = this.#textsIn(`${provisioning}/dashboards`, /\.ya?ml$/)
      .flatMap((text) => recordsIn(documentOf(text)["providers"]))
      .map((provider) => wordAt(provider, "options.path").replace(/\/$/, ""));
  }

  #textsIn(folder: string, ending: RegExp): readonly string[] {
    const names = (this.#files.list(folder) ?? []).filter((name) => ending.test(name));
    return names.map((name) => this.#files.read(`${folder}/${name}`) ?? "");
  }

  #all(): readonly Board[] {
    const provided = this.#folders.flatMap((folder) => this.#textsIn(folder, /\.json$/)).map(readJson);
    return [
      ...recordsIn(provided)
        .filter(({ title }) => title)
        .map(withUid),
      ...this.#posted,
    ];
  }

  #save(body: unknown): ProgramResponse {
    const given = at(body, "dashboard");
    if (!isRecord(given) || !given["title"]) return json({ message: "Dashboard title cannot be empty" }, 400);
    const old = this.#all().find((one) => urlOf(one) === urlOf(withUid(given)));
    if (old && !this.#posted.includes(old))
      return json({ message: "Cannot save provisioned dashboard" }, 400);
    if (old && at(body, "overwrite") !== true && old["version"] !== given["version"])
      return json({ message: "It has been changed by someone else", status: "version-mismatch" }, 412);
    const board = withUid({ ...given, version: Number(old?.["version"] ?? 0) + 1 });
    this.#posted = [...this.#posted.filter((one) => one !== old), board];
    try {
      this.#files.write(this.#file, JSON.stringify(this.#posted));
    } catch (e) {
      // Without a writable directory, dashboards are kept in memory only.
      if (!(e instanceof FileError)) throw e;
    }
    return json({ status: "success", uid: board["uid"], url: urlOf(board), version: board["version"] });
  }

  /** Returns undefined for unsupported requests. */
  api(asked: ProgramRequest): ProgramResponse | undefined {
    if (asked.path === "/api/dashboards/db" && asked.method === "POST")
      return this.#save(readJson(bodyOf(asked)));
    const { query = "", type = "dash-db", ...more } = asked.query;
    if (asked.path !== "/api/search" || type !== "dash-db" || Object.keys(more).length > 0) return undefined;
    const hits = this.#all().filter((one) =>
      wordAt(one, "title").toLowerCase().includes(query.toLowerCase()),
    );
    return json(hits.map((one) => ({ uid: one["uid"], title: one["title"], url: urlOf(one), type })));
  }

  /** Renders a dashboard for paths under `/d/`, and the dashboard list otherwise. */
  *page({ path }: ProgramRequest, query: Query): Task<readonly string[]> {
    const board = this.#all().find((one) => `${path}/`.startsWith(`${urlOf(one)}/`));
    if (path.startsWith("/d/"))
      return board ? yield* panelsOf(board, query) : [tag("h1", "Dashboard not found")];
    const link = (one: Board): string =>
      `<p><a href="${urlOf(one)}">${escapeMarkup(wordAt(one, "title"))}</a></p>`;
    return [tag("h1", "Dashboards"), ...this.#all().map(link)];
  }
}
