/** Lab apps that display their pod's settings, permissions and database access. */
import { html, deferredResponse, plain } from "../kit/responses";
import { pods as PODS, serviceAccounts as ACCOUNTS, type Status } from "../kit/api";
import type { RestClient } from "../kit/client";
import { alpine, type Entry } from "../kit/entry";
import type { Task } from "../kit/kernel";
import { podClient } from "../kit/pod-client";
import { MIB, type ProgramResponse, type ProgramRequest, type Call, type Executable } from "../kit/runtime";
import { compareText } from "../kit/shared";
import { hello } from "../kit/web-app";
import { dotnet, page, serve, settingsIn } from "../kubernetes-in-a-month-of-lunches/applications";

const SOURCES = ["appsettings.json", "config/override.json", "secrets/secret.json", "env"];
const DEFAULTS = { Configurable: { Release: "21.04", Environment: "DEV" }, Features: { Caching: false } };

/** Lists each setting under the source that takes precedence. Files are reread on every request. */
function settingsPage(call: Call): ProgramResponse {
  const last = new Map<string, { readonly source: string; readonly line: string }>();
  for (const source of SOURCES)
    for (const [key, value] of settingsIn(call, source === "env" ? source : `/app/${source}`))
      last.set(key.toLowerCase(), { source, line: `${key}=${value}<br>` });
  const sorted = [...last].toSorted(([a], [b]) => compareText(a, b)).map(([, one]) => one);
  const parts = SOURCES.toSorted(compareText).flatMap((name) => {
    const lines = sorted.filter(({ source }) => source === name).map(({ line }) => line);
    return lines.length === 0 ? [] : [`<h5>${name}</h5>`, ...lines];
  });
  return html(page(...parts));
}

/** Optionally fails permanently after a configured number of requests. */
const configurable: Executable = (call) => {
  let left = Number(call.variables.get("Configurable__FailAfterCallCount")) || Infinity;
  return serve(call, ({ path }) => {
    if (path !== "/" && path !== "/healthz") return plain("", 404);
    if (left === 0) return plain("", 500);
    if (path === "/healthz") return plain("Ok");
    left--;
    return settingsPage(call);
  });
};

const row = (...cells: readonly unknown[]): string =>
  `<tr>${cells.map((cell) => `<td>${String(cell)}</td>`).join("")}</tr>`;

/** Shows error details only in development mode. */
function refused({ variables, out }: Call, { reason, message }: Status): ProgramResponse {
  const why = `HttpOperationException: Operation returned an invalid status code '${reason}'`;
  out(`fail: ${why}\n`);
  const showsDetails = variables.get("ASPNETCORE_ENVIRONMENT") === "Development";
  return html(page("<h1>Error.</h1>", ...(showsDetails ? [`<p>${why}</p>`, `<p>${message}</p>`] : [])), 500);
}

function* explore(call: Call, client: RestClient, { path, query }: ProgramRequest): Task<ProgramResponse> {
  const { ns = "default", name = "" } = query;
  const table = (title: string, rows: readonly string[]): ProgramResponse =>
    html(page(`<h1>${title}</h1>`, `<h2>Namespace: ${ns}</h2>`, "<table>", ...rows, "</table>"));
  switch (path.toLowerCase()) {
    case "/": {
      const found = yield* client.list(PODS, ns);
      if (!found.ok) return refused(call, found.error);
      const rows = found.value.items.map(({ metadata, spec, status }) => {
        const link = `<a href="/Delete?name=${metadata.name}&ns=${ns}">Delete</a>`;
        return row(metadata.name, spec.containers[0]?.image, spec.nodeName ?? "", status.phase, link);
      });
      return table("Pod List", rows);
    }
    case "/serviceaccounts": {
      const found = yield* client.list(ACCOUNTS, ns);
      if (!found.ok) return refused(call, found.error);
      const rows = found.value.items.map((one) =>
        row(one.metadata.name, one.automountServiceAccountToken ?? true),
      );
      return table("Service Accounts", rows);
    }
    case "/delete": {
      // An empty name would delete all pods.
      if (name === "") return plain("", 400);
      const gone = yield* client.delete(PODS, ns, name);
      return gone.ok ? table("Deleted", [row(name)]) : refused(call, gone.error);
    }
    default:
      return plain("", 404);
  }
}

/** Lists and deletes pods using its own ServiceAccount. */
const explorer: Executable = (call) => {
  const client = podClient(call, "kube-explorer");
  return serve(call, (asked) =>
    client === undefined
      ? html(
          page("<h1>Error.</h1>", "<p>It finds no token: give its pod a ServiceAccount of its own.</p>"),
          500,
        )
      : deferredResponse(() => explore(call, client, asked)),
  );
};

function adminer({ method }: ProgramRequest, { variables }: Call): ProgramResponse {
  if (method === "POST")
    return plain("Kubarium has Adminer's first page alone: psql and mysql log in.\n", 501);
  const design = variables.get("ADMINER_DESIGN");
  return html(
    page(
      "<title>Login - Adminer</title>",
      ...(design === undefined ? [] : [`<link rel="stylesheet" href="designs/${design}/adminer.css">`]),
      `<form method="post"><input name="auth[server]" value="${variables.get("ADMINER_DEFAULT_SERVER") || "db"}">`,
      '<input name="auth[username]"><input name="auth[password]" type="password"></form>',
    ),
  );
}

export const IMAGES: readonly Entry[] = [
  dotnet("sixeyed/configurable", "configurable.web.dll", configurable, {
    files: { "/app/appsettings.json": JSON.stringify(DEFAULTS, null, 2) },
  }),
  dotnet("kiamol/ch17-kube-explorer", "KubeExplorer.dll", explorer, { callsApi: true }),
  {
    names: "courselabs/bad-sleep",
    tags: "*",
    base: [alpine],
    size: 2 * MIB,
    tools: "alpine with curl",
    env: { SLEEP_SECONDS: "30" },
    cmd: ["sh", "-c", "sleep $SLEEP_SECONDS"],
  },
  hello("adminer", "*", { port: 8080, size: 30, handleRequest: adminer }),
];
