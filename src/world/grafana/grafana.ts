/** Grafana: the admin account, data sources and Prometheus queries. */
import { json, JSON_TYPE, deferredResponse, newId, plain } from "../kit/responses";
import { decodeBase64, utf8 } from "../kit/api";
import { SECOND, type Task } from "../kit/kernel";
import {
  EXPOSITION,
  family,
  namesOf,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { at, escapeMarkup, jsonOrText, own, recordsIn, sha256 } from "../kit/shared";
import { fetchUrl, FileError, parseUrl } from "../kit/shell";
import { documentOf, labelsIn, wordAt } from "../prometheus/config";
import { fieldsOf, form, input, page, portOf, redirect, serve, table, tag } from "../prometheus/serving";
import { Refusal, type Labels } from "../prometheus/store";
import { failureText } from "../prometheus/target";
import { resultTable } from "../prometheus/web";
import { Dashboards } from "./dashboards";

interface Source {
  readonly id: number;
  readonly uid: string;
  readonly orgId: 1;
  readonly name: string;
  readonly type: string;
  readonly access: string;
  readonly url: string;
  readonly isDefault: boolean;
  readonly readOnly: boolean;
}

const SOURCES = "/connections/datasources";
const LINKS = {
  Home: "/",
  Dashboards: "/dashboards",
  Explore: "/explore",
  "Data sources": SOURCES,
  "Sign out": "/logout",
};
const WRONG = { message: "Invalid username or password", messageId: "password-auth.failed", statusCode: 401 };

const digestOf = (text: string): string => sha256(utf8(text));
const messageResponse = (message: string, status = 200): ProgramResponse => json({ message }, status);
const shown = (...parts: readonly string[]): ProgramResponse => page("Grafana", LINKS, parts);

/** Reads a setting from an environment variable, the file that a variable points to, or grafana.ini. */
function settingOf({ variables, files }: Call, section: string, key: string, usual = ""): string {
  const name = `GF_${section}_${key}`.replaceAll(".", "_").toUpperCase();
  const ini = files.read(variables.get("GF_PATHS_CONFIG") ?? "/etc/grafana/grafana.ini") ?? "";
  const lines = ini.split(/^\s*\[/m).find((part) => part.startsWith(`${section}]`)) ?? "";
  const written = new RegExp(`^ *${key} *=(.*)$`, "m").exec(lines)?.[1]?.trim();
  const file = variables.get(`${name}__FILE`);
  return variables.get(name) || (file && files.read(file)?.trim()) || written || usual;
}

class Grafana {
  readonly #call: Call;
  readonly #database: string;
  readonly #dashboards: Dashboards;
  readonly #sessions = new Set<string>();
  readonly #admin: readonly [name: string, digest: string];
  #sources: readonly Source[] = [];

  /** @throws Refusal, FileError */
  constructor(call: Call) {
    const { files, variables } = call;
    this.#call = call;
    const data = settingOf(call, "paths", "data", "/var/lib/grafana");
    const provisioning = settingOf(call, "paths", "provisioning", "/etc/grafana/provisioning");
    this.#database = `${data}/grafana.db`;
    this.#dashboards = new Dashboards(call, data, provisioning);
    // These settings apply only when the database is first created.
    const kept = jsonOrText(files.read(this.#database) ?? "");
    const first = (key: string): string => settingOf(call, "security", key, "admin");
    this.#admin = [
      wordAt(kept, "user", first("admin_user")),
      wordAt(kept, "digest", digestOf(first("admin_password"))),
    ];
    for (const one of recordsIn(at(kept, "sources"))) this.#add(labelsIn(one), one["readOnly"] === true);
    const folder = `${provisioning}/datasources`;
    for (const name of (files.list(folder) ?? []).filter((one) => /\.ya?ml$/.test(one))) {
      const text = (files.read(`${folder}/${name}`) ?? "").replace(
        /\$\{?(\w+)\}?/g,
        (_, key: string) => variables.get(key) ?? "",
      );
      for (const one of recordsIn(documentOf(text)["datasources"]))
        this.#add(labelsIn(one), one["editable"] !== true);
    }
    this.#keep(this.#sources);
  }

  #keep(sources: readonly Source[]): void {
    this.#sources = sources;
    const [user, digest] = this.#admin;
    try {
      this.#call.files.write(this.#database, JSON.stringify({ user, digest, sources }));
    } catch (e) {
      // The data directory may not be writable here, unlike in the real image. Fall back to memory.
      if (!(e instanceof FileError)) throw e;
    }
  }

  /** Adds a data source, replacing any with the same name. */
  #add(
    { name = "", type = "", url = "", access = "proxy", uid, isDefault }: Labels,
    readOnly: boolean,
  ): Source {
    const old = this.#sources.find((one) => one.name === name);
    const id = old?.id ?? Math.max(0, ...this.#sources.map((one) => one.id)) + 1;
    uid ||= old?.uid ?? `P${digestOf(name).slice(0, 16).toUpperCase()}`;
    const made: Source = {
      id,
      uid,
      orgId: 1,
      name,
      type,
      access,
      url,
      isDefault: isDefault === "true",
      readOnly,
    };
    this.#keep([...this.#sources.filter((one) => one !== old), made]);
    return made;
  }

  #isAdmin(user = "", password = ""): boolean {
    return user.toLowerCase() === this.#admin[0].toLowerCase() && digestOf(password) === this.#admin[1];
  }

  handle(asked: ProgramRequest): ProgramResponse {
    const { path, headers } = asked;
    const version = versionOf(this.#call.context, "12.3.0");
    if (path === "/api/health") return json({ database: "ok", version });
    if (path === "/healthz") return plain("Ok");
    if (path === "/robots.txt") return plain("User-agent: *\nDisallow: /\n");
    if (path === "/metrics")
      return {
        status: 200,
        headers: EXPOSITION,
        body: family("grafana_build_info", "Its version, as a label.", [[{ version }, 1]]),
      };
    if (path === "/login") return this.#login(asked);
    const session = /\bgrafana_session=([\w-]+)/.exec(headers["cookie"] ?? "")?.[1] ?? "";
    if (path === "/logout") return (this.#sessions.delete(session), redirect("/login"));
    const basic = /^Basic (.*)/.exec(headers["authorization"] ?? "")?.[1];
    const [user, ...password] = (decodeBase64(basic ?? "") ?? "").split(":");
    if (basic !== undefined && !this.#isAdmin(user, password.join(":"))) return json(WRONG, 401);
    const [isApi, isAdmin] = [path.startsWith("/api/"), basic !== undefined || this.#sessions.has(session)];
    const anonymous = (key: string): string => settingOf(this.#call, "auth.anonymous", key);
    if (!isAdmin && anonymous("enabled") !== "true")
      return isApi
        ? json({ message: "Unauthorized", messageId: "auth.unauthorized", statusCode: 401 }, 401)
        : redirect("/login");
    if (!isAdmin && asked.method !== "GET" && anonymous("org_role") !== "Admin")
      return messageResponse("Permission denied", 403);
    if (!isAdmin && path === "/api/user") return messageResponse("Unauthorized", 401);
    return isApi ? this.#api(asked) : deferredResponse(() => this.#page(asked));
  }

  #login(asked: ProgramRequest): ProgramResponse {
    const [{ user, password }, isPosted] = [fieldsOf(asked), asked.method === "POST"];
    const isJson = asked.headers["content-type"]?.includes("json") === true;
    if (isPosted && this.#isAdmin(user, password)) {
      const session = newId(this.#call.process, "grafana");
      this.#sessions.add(session);
      const cookie = { "set-cookie": `grafana_session=${session}; Path=/; HttpOnly; SameSite=Lax` };
      return isJson
        ? { ...json({ message: "Logged in", redirectUrl: "/" }), headers: { ...JSON_TYPE, ...cookie } }
        : redirect("/", cookie);
    }
    if (isPosted && isJson) return json(WRONG, 401);
    const inputs = [input("Email or username", "user", user), input("Password", "password", "", "password")];
    const parts = [
      tag("h1", "Welcome to Grafana"),
      isPosted ? tag("p", WRONG.message) : "",
      form("post", "/login", "Log in", ...inputs),
    ];
    return page("Grafana", {}, parts, isPosted ? 401 : 200);
  }

  #api(asked: ProgramRequest): ProgramResponse {
    const { path, method, text } = asked;
    const ofDashboards = this.#dashboards.api(asked);
    if (ofDashboards !== undefined) return ofDashboards;
    if (path === "/api/user" && method === "GET")
      return json({ id: 1, login: this.#admin[0], orgId: 1, isGrafanaAdmin: true });
    if (path === "/api/org" && method === "GET") return json({ id: 1, name: "Main Org." });
    if (path === "/api/datasources" && method === "GET") return json(this.#sources);
    const fields = fieldsOf(asked);
    if (path === "/api/datasources" && method === "POST") {
      if (!fields["name"] || !fields["type"] || !fields["access"])
        return messageResponse("bad request data", 400);
      if (this.#sources.some(({ name }) => name === fields["name"]))
        return messageResponse("data source with the same name already exists", 409);
      const datasource = this.#add(fields, false);
      return json({ datasource, id: datasource.id, message: "Datasource added", name: datasource.name });
    }
    const [, proxy, by = "id", key, rest] =
      /^\/api\/datasources\/(proxy\/)?(?:(uid|name)\/)?([^/?]+)(.*)$/.exec(text) ?? [];
    const source = this.#sources.find((one) => encodeURIComponent(own(labelsIn(one), by) ?? "") === key);
    if (key !== undefined && source === undefined) return messageResponse("Data source not found", 404);
    if (source && proxy && method === "GET")
      return deferredResponse(() => this.#queryDataSource(source, rest ?? ""));
    if (source && rest === "/health") return deferredResponse(() => this.#test(source));
    if (source && rest === "" && method === "GET") return json(source);
    if (source && rest === "" && method === "DELETE") {
      if (source.readOnly) return messageResponse("Cannot delete read-only data source", 403);
      this.#keep(this.#sources.filter((one) => one !== source));
      return messageResponse("Data source deleted");
    }
    return messageResponse(`${method} ${path}: not modelled in Kubarium`, 501);
  }

  *#queryDataSource({ type, url: base }: Source, path: string): Task<ProgramResponse> {
    const failed = (error: string, status: number): ProgramResponse =>
      json({ status: "error", error }, status);
    if (type !== "prometheus")
      return failed(`data sources of the type ${type}: not modelled in Kubarium`, 501);
    const address = base.replace(/\/$/, "") + path;
    const url = parseUrl(address);
    if (url === undefined) return failed(`invalid URL "${base}"`, 400);
    const answer = yield* fetchUrl(
      this.#call.process,
      { url },
      { names: namesOf(this.#call), timeout: 10 * SECOND },
    );
    return answer.ok
      ? { status: answer.status, headers: answer.headers, body: answer.body }
      : failed(failureText(address, answer.failure), 502);
  }

  *#query(source: Source, query: string): Task<unknown> {
    return jsonOrText(
      String((yield* this.#queryDataSource(source, `/api/v1/query?query=${encodeURIComponent(query)}`)).body),
    );
  }

  *#queryNamed(key: string, query: string): Task<unknown> {
    const usual = key === "default" && (this.#sources.find(({ isDefault }) => isDefault) ?? this.#sources[0]);
    const source = usual || this.#sources.find(({ uid, name }) => uid === key || name === key);
    return source ? yield* this.#query(source, query) : { error: `Datasource ${key} was not found` };
  }

  *#test(source: Source): Task<ProgramResponse> {
    const reply = yield* this.#query(source, "1+1");
    if (at(reply, "status") === "success")
      return json({ message: "Successfully queried the Prometheus API.", status: "OK" });
    const why = wordAt(reply, "error", "No answer of Prometheus");
    const message = `${why} - There was an error returned querying the Prometheus API.`;
    return json({ message, status: "ERROR" }, 400);
  }

  *#page(asked: ProgramRequest): Task<ProgramResponse> {
    const { name = "", url = "", source: uid, expr = "" } = fieldsOf(asked);
    if (asked.path === "/explore") {
      const all = this.#sources;
      const source = all.find((one) => one.uid === uid) ?? all.find(({ isDefault }) => isDefault) ?? all[0];
      if (source === undefined) return shown(tag("p", "There is no data source yet."));
      const options = all.map(
        (one) =>
          `<option value="${escapeMarkup(one.uid)}"${one === source ? " selected" : ""}>` +
          `${escapeMarkup(one.name)}</option>`,
      );
      const choice = `<p><label>Data source <select name="source">${options.join("")}</select></label></p>`;
      const result = expr === "" ? "" : resultTable(yield* this.#query(source, expr));
      return shown(
        tag("h1", "Explore"),
        form("get", "/explore", "Run query", choice, input("PromQL", "expr", expr)),
        result,
      );
    }
    if (!asked.path.includes("/datasources"))
      return shown(...(yield* this.#dashboards.page(asked, (key, query) => this.#queryNamed(key, query))));
    let news = "";
    if (asked.method === "POST") {
      const old = this.#sources.find((one) => one.name === name);
      if (name === "" || old?.readOnly === true)
        news = "It needs a name that no provisioned data source has.";
      else {
        const isDefault = String(old?.isDefault ?? this.#sources.length === 0);
        const tested = yield* this.#test(this.#add({ name, url, type: "prometheus", isDefault }, false));
        news = wordAt(jsonOrText(String(tested.body)), "message");
      }
    }
    return shown(
      tag("h1", "Data sources"),
      tag("p", news),
      table(
        ["Name", "Type", "URL"],
        this.#sources.map((one) => [one.name, one.type, one.url]),
      ),
      tag("h2", "Add or change a data source of Prometheus"),
      form(
        "post",
        SOURCES,
        "Save &amp; test",
        input("Name", "name", name || "prometheus"),
        input("Prometheus server URL", "url", url),
      ),
    );
  }
}

export const grafana: Executable = function* (call) {
  if (!call.context.isMain) return (call.err("grafana: not modelled here: nothing was done\n"), 1);
  try {
    const [self, port] = [new Grafana(call), portOf(settingOf(call, "server", "http_port"), 3000)];
    const address = settingOf(call, "server", "http_addr", "[::]");
    call.out(
      `logger=http.server level=info msg="HTTP Server Listen" address=${address}:${port} protocol=http\n`,
    );
    return yield* serve(call, { ports: [port], addresses: [address] }, 80, (asked) => self.handle(asked));
  } catch (e) {
    if (!(e instanceof Refusal)) throw e;
    call.err(`Error: Datasource provisioning error: ${e.message}\n`);
    return 1;
  }
};
