/** argocd-server: a simplified login page and Application list. */
import { deferredResponse, plain } from "../kit/responses";
import { encodeBase64, secrets, utf8 } from "../kit/api";
import { selfSigned } from "../kit/certificates";
import type { RestClient } from "../kit/client";
import { behaviorWith } from "../kit/entry";
import { backTo, button, fieldsOf, form, sheet } from "../kit/forms";
import { MS, SECOND, type Task } from "../kit/kernel";
import { behave, MIB, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { password } from "../kit/secrets";
import { at, escapeMarkup, sha256, textIn } from "../kit/shared";
import { standInResponse } from "../kit/stand-in";
import { hashIn, refusal, SECRET, withPassword } from "./admin-password";
import { APPLICATIONS } from "./applications";

const [PORT, METRICS] = [8080, 8083];
const INITIAL = "argocd-initial-admin-secret";
const COLUMNS = ["metadata.name", "status.sync.status", "status.health.status", "spec.source.repoURL"];
const LOGIN = form(
  "/login",
  '<label>Username <input name="username"></label> <label>Password <input name="password" type="password"></label> ' +
    button("do", "login", "Sign In"),
);

const shown = (body: string, status = 200): ProgramResponse => ({ ...sheet("Argo CD", body), status });
const withToken = (token: string): ProgramResponse => ({
  ...backTo("/"),
  headers: { location: "/applications", "set-cookie": `argocd.token=${token}; path=/; httpOnly` },
});

/** Generates and publishes the initial admin password if none is set. @returns an error message, if any */
function* firstPassword(client: RestClient, call: Call): Task<string | undefined> {
  const { namespace } = call.context.sandbox;
  const kept = yield* client.get(secrets, namespace, SECRET);
  if (kept.ok && hashIn(kept.value) !== "") return undefined;
  const first = password("password")(call)["password"] ?? "";
  const data = { password: encodeBase64(first) };
  const body = {
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: INITIAL, namespace },
    type: "Opaque",
    data,
  };
  // The resourceVersion precondition lets only one replica win.
  const metadata = kept.ok ? { resourceVersion: kept.value.metadata.resourceVersion } : {};
  const patch = { type: "merge", body: { ...withPassword(first), metadata } } as const;
  const set = kept.ok ? yield* client.patch(secrets, namespace, SECRET, patch) : undefined;
  if (set?.ok === false) return set.error.reason === "Conflict" ? undefined : set.error.message;
  yield* client.delete(secrets, namespace, INITIAL);
  const made = yield* client.create(secrets, namespace, body);
  return made.ok ? undefined : made.error.message;
}

function* listed(client: RestClient, namespace: string, toSync: string): Task<ProgramResponse> {
  if (toSync !== "") {
    const body = { operation: { initiatedBy: { username: "admin" }, sync: {} } };
    const begun = yield* client.patch(APPLICATIONS, namespace, toSync, { type: "merge", body });
    return begun.ok
      ? backTo("/applications")
      : shown(escapeMarkup(`Unable to sync: ${begun.error.message}`), 400);
  }
  const found = yield* client.list(APPLICATIONS, namespace);
  if (!found.ok) return shown(escapeMarkup(`Unable to load data: ${found.error.message}`), 500);
  const rows = found.value.items.map((app) => {
    const last = at(app, "operation") === undefined ? at(app, "status.operationState.message") : "Syncing";
    const texts = [...COLUMNS.map((path) => at(app, path)), last];
    const cells = texts.map((text) => `<td>${escapeMarkup(typeof text === "string" ? text : "")}</td>`);
    return `<tr>${cells.join("")}<td>${form("/applications", button("sync", app.metadata.name, "Sync"))}</td></tr>\n`;
  });
  const head = ["Name", "Sync", "Health", "Repository", "Last sync"]
    .map((name) => `<th>${name}</th>`)
    .join("");
  const list =
    rows.length === 0 ? "<p>No applications yet</p>" : `<table><tr>${head}</tr>\n${rows.join("")}</table>`;
  return shown(`${list}\n<p><a href="/applications">Refresh</a> <a href="/auth/logout">Log out</a></p>`);
}

function* visited(client: RestClient, namespace: string, asked: ProgramRequest): Task<ProgramResponse> {
  const kept = yield* client.get(secrets, namespace, SECRET);
  if (!kept.ok) return shown(escapeMarkup(`Unable to load data: ${kept.error.message}`), 500);
  const field = (name: string): string => textIn(fieldsOf(asked), name);
  // A new password ends all sessions.
  const token = sha256(utf8(hashIn(kept.value)));
  if (asked.method === "POST" && asked.path === "/login") {
    const why = refusal(kept.value, field("username"), field("password"));
    return why === undefined ? withToken(token) : shown(`<p>${why}</p>\n${LOGIN}`, 401);
  }
  const isIn = asked.headers["cookie"]?.includes(`argocd.token=${token}`) === true;
  return isIn ? yield* listed(client, namespace, field("sync")) : shown(LOGIN);
}

export function* argocdServer(client: RestClient, call: Call): Task<number> {
  const { namespace, podUid } = call.context.sandbox;
  const problem = yield* firstPassword(client, call);
  if (problem !== undefined) {
    call.err(`${JSON.stringify({ level: "fatal", msg: problem })}\n`);
    return 1;
  }
  const isInsecure =
    call.words.some((word) => /^--insecure(?:=true)?$/.test(word)) ||
    call.variables.get("ARGOCD_SERVER_INSECURE")?.toLowerCase() === "true";
  const names = [
    "localhost",
    ...["", `.${namespace}`, `.${namespace}.svc`].map((end) => `argocd-server${end}`),
  ];
  const certificate = { ...selfSigned([["O", "Argo CD"]], names, podUid), redirectsPlain: true };
  const handleRequest = (asked: ProgramRequest): ProgramResponse => {
    if (asked.port === METRICS) return standInResponse(asked, call);
    if (asked.path === "/healthz") return plain("ok\n");
    if (asked.path === "/auth/logout") return withToken("");
    if (asked.path.startsWith("/api/")) return plain("Kubarium has no model of Argo CD's API.\n", 501);
    return deferredResponse(() => visited(client, namespace, asked));
  };
  const serving = {
    ports: [PORT, METRICS],
    latency: [MS, 4 * MS],
    cpuPerRequest: MS,
    certificate: (port: number) => (port === PORT && !isInsecure ? certificate : undefined),
    handleRequest,
  } as const;
  return yield* behave(behaviorWith({ serving, startup: SECOND / 2, memoryBytes: 24 * MIB }), call);
}
