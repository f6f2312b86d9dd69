/** Sample apps from exam courses: CKAD-exercises, Benjamin Muschko, KodeKloud. */
import { bodyOf, html, json, JSON_TYPE, deferredResponse, plain } from "../kit/responses";
import { formatTime, queryOf } from "../kit/api";
import { alpine, type Entry } from "../kit/entry";
import { MINUTE, SECOND, type Micros, type Process, type Task } from "../kit/kernel";
import { TOKEN } from "../kit/pod-client";
import { MIB, namesOf, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { at as within, escapeMarkup, isRecord, readJson, recordsIn, textIn } from "../kit/shared";
import { dialTcp, fetchUrl, FileError, resolve, type HttpFailure } from "../kit/shell";
import { hello } from "../kit/web-app";
import { METHOD } from "../sql-databases/server";
import { WEBHOOKS } from "./webhooks";

/** A Node.js app that logs one line when it starts listening. */
const onNode = (
  name: string,
  port: number,
  line: string,
  handleRequest: (asked: ProgramRequest, call: Call) => ProgramResponse,
): Entry =>
  hello(`bmuschko/${name}`, "*", {
    port,
    size: 80,
    tools: "debian with curl",
    image: { more: ["ps", "wget"] },
    more: { logFormat: { start: () => [line] } },
    handleRequest,
  });

const runningAt = (port: number): string => `Server running at http://0.0.0.0:${port}/`;

/** Connection errors as reported by Python on Alpine Linux. */
const ERRNOS: Readonly<Partial<Record<HttpFailure, string>>> = {
  "unknown-host": "-2 Name does not resolve",
  "no-dns": "-3 Try again",
  refused: "111 Connection refused",
};

/** Logs in to MySQL, then calls `say` with the error's number and cause, if any. */
const loggingIn = (
  call: Call,
  host: string,
  login: object,
  say: (wrong?: string) => ProgramResponse,
): ProgramResponse =>
  deferredResponse(function* () {
    const url = { scheme: "http", host, port: 3306, path: "/" } as const;
    const body = JSON.stringify({ ...login, statement: "SELECT 1" });
    const options = { names: namesOf(call), timeout: 10 * SECOND };
    const said = yield* fetchUrl(call.process, { url, method: METHOD, body }, options);
    if (said.ok) return say(textIn(readJson(said.body), "error") || undefined);
    const cause = ERRNOS[said.failure] ?? "110 Operation timed out";
    return say(`2003: Can't connect to MySQL server on '${host}:3306' (${cause})`);
  });

function webApp(_: ProgramRequest, call: Call): ProgramResponse {
  const [host = "localhost", user = "", password = ""] = ["HOST", "USER", "PASSWORD"].map((name) =>
    call.variables.get(`DB_${name}`),
  );
  // The error codes match Python's MySQL client.
  return loggingIn(call, host, { user, password, database: "" }, (wrong) =>
    wrong === undefined
      ? plain("Successfully connected to database!")
      : plain(`Failed to connect to database: ${wrong.replaceAll(/^\d[^:]*: | \(-?\d[^)]*\)$/g, "")}`, 500),
  );
}

function webAppMysql(_: ProgramRequest, call: Call): ProgramResponse {
  const { variables, context } = call;
  const settings = ["Host", "Database", "User", "Password"].map((name) => `DB_${name}`);
  const [host = "localhost", database = "", user = "root", password = "paswrd"] = settings.map(
    (name) => variables.get(name) || undefined,
  );
  const shown = settings.map((name) => `${name}=${variables.get(name) || "Not Set"}; `).join("");
  return loggingIn(call, host, { user, password, database }, (wrong) =>
    html(
      `<!doctype html>\n<title>Hello from Flask</title>\n` +
        `<body style="background: ${wrong === undefined ? "#39b54b" : "#ff3f3f"};"></body>\n` +
        `<h1>${wrong === undefined ? "Successfully connected" : "Failed connecting"} to the MySQL database.</h1>\n` +
        `<h2>Environment Variables: ${escapeMarkup(shown + (wrong ?? ""))}</h2>\n` +
        `<p>From ${context.sandbox.name}!</p>\n`,
    ),
  );
}

/** Lists the pods in `default`, using a token posted to `/test` or its own. */
function podDashboard(asked: ProgramRequest, { files, variables }: Call): ProgramResponse {
  const isPage = asked.path === "/";
  if (!isPage && asked.path !== "/test") return html("<h1>Not Found</h1>\n", 404);
  if (!isPage && asked.method !== "POST") return html("<h1>Method Not Allowed</h1>\n", 405);
  const given = isPage
    ? queryOf(bodyOf(asked)).query["token"]?.trim()
    : textIn(readJson(bodyOf(asked)), "token");
  const token = given || (files.read(TOKEN) ?? "None");
  // Render on the server the data that the real page loads with JavaScript.
  const page = (body: string): ProgramResponse => {
    const said = readJson(body);
    const pods = recordsIn(within(said, "items")).map(
      (pod) => `<li>${textIn(pod["metadata"], "name")}</li>\n`,
    );
    const shown = within(said, "kind") === "Status" ? `<p>${textIn(said, "message")}</p>\n` : pods.join("");
    return html(
      `<h1>${escapeMarkup(variables.get("APP_NAME") ?? "My Kubernetes Dashboard")}</h1>\n${shown}` +
        '<form method="post"><label>Token <input name="token"></label> <button>Load Dashboard</button></form>\n',
    );
  };
  const url = "https://kubernetes.default.svc/api/v1/namespaces/default/pods";
  const request = { url, method: "GET", body: "", headers: { authorization: `Bearer ${token}` } };
  return {
    ...html(""),
    passes: { ...request, ...(isPage && { read: page }) },
    otherwise: () => html("<h1>Internal Server Error</h1>\n", 500),
  };
}

function readConfig(_: ProgramRequest, { files }: Call): ProgramResponse {
  const path = "/usr/shared/app/config.json";
  const file = readJson(files.read(path) ?? "");
  const settings = isRecord(file) ? file["dbConfig"] : undefined;
  if (!isRecord(settings)) return plain(`Error: no settings in '${path}'\n`, 500);
  const [host, port, name] = ["host", "port", "dbName"].map((key) => String(settings[key]));
  return plain(`Database URL: ${host}:${port}/${name}\n`);
}

const [ALLOWED, WINDOW] = [5, 15 * MINUTE];
/** Timestamps of the requests that each ambassador has allowed. */
const passed = new WeakMap<Process, readonly Micros[]>();

/** Simulates proxying to an echo site. */
function ambassador({ path }: ProgramRequest, { process }: Call): ProgramResponse {
  if (path !== "/test") return plain(`Cannot GET ${path}\n`, 404);
  const recent = (passed.get(process) ?? []).filter((at) => at > process.now - WINDOW);
  if (recent.length >= ALLOWED)
    return plain("Too many requests have been made from this IP, please try again after an hour", 429);
  passed.set(process, [...recent, process.now]);
  const echo = { args: { test: "123" }, url: "https://postman-echo.com/get?test=123" };
  return { status: 200, headers: JSON_TYPE, body: JSON.stringify(echo) };
}

const USER_EVENTS = ["logged in", "logged out", "is viewing page1", "is viewing page2", "is viewing page3"];
/** Failure messages and their intervals, in lines. */
const FAILURE_EVENTS = [
  [5, "USER5 Failed to Login as the account is locked due to MANY FAILED ATTEMPTS."],
  [8, "USER30 Order failed as the item is OUT OF STOCK."],
] as const;

/** Logs one user event per second to stdout, and to `/log/app.log` if the directory exists. */
function* simulateEvents({ process, files, variables, out }: Call): Task<number> {
  const rng = process.kernel.rng("event-simulator");
  const say = (level: string, text: string): void => {
    const time = formatTime(process.wallTime).replace("T", " ").replace("Z", ",000");
    const line = `[${time}] ${level} in event-simulator: ${text}\n`;
    const where = variables.get("LOG_HANDLERS");
    if (where !== "file") out(line);
    if (where !== "file" && (where !== undefined || !files.isFolder("/log"))) return;
    try {
      files.write("/log/app.log", (files.read("/log/app.log") ?? "") + line);
    } catch (e) {
      if (!(e instanceof FileError)) throw e;
    }
  };
  for (let n = 1; ; n++) {
    say("INFO", `USER${1 + rng.below(4)} ${USER_EVENTS[rng.below(USER_EVENTS.length)]}`);
    for (const [every, text] of FAILURE_EVENTS) if (n % every === 0) say("WARNING", text);
    yield SECOND;
  }
}

/** Succeeds only on rolling a six, to demonstrate Job retries. */
function* throwDice({ process, out }: Call): Task<number> {
  yield SECOND;
  const thrown = 1 + process.kernel.rng("dice").below(6);
  out(`${thrown}\n`);
  return thrown === 6 ? 0 : 1;
}

const frozen = new WeakSet<Process>();

/** Reports unready for the first `APP_START_DELAY` seconds. `/freeze` makes all requests hang. */
function delayed({ path }: ProgramRequest, { process, variables, context }: Call): ProgramResponse {
  const from = `Message from ${context.sandbox.name} :`;
  if (path === "/freeze") frozen.add(process);
  if (frozen.has(process)) return { ...plain(""), wait: 60 * MINUTE };
  const isLate = process.now - process.startedAt < Number(variables.get("APP_START_DELAY") ?? 0) * SECOND;
  return isLate
    ? plain(`${from} I am not ready yet`, 503)
    : plain(`${from} I am ${path === "/live" ? "live" : "ready"}!`);
}

/** Returns Python's connection error, or undefined if the connection succeeds. */
function* obstacleTo(call: Call, host: string, port: number): Task<string | undefined> {
  const found = yield* resolve(call.process, host, namesOf(call));
  if (!found.ok)
    return found.error === "no-dns" ? "[Errno -3] Try again" : "[Errno -2] Name does not resolve";
  const [problem, connection] = yield* dialTcp(call.process, found.value.address, port, 2 * SECOND);
  connection?.close();
  if (problem === undefined) return undefined;
  if (problem === "no-route") return "[Errno 113] No route to host";
  return problem === "refused" ? "[Errno 111] Connection refused" : "timed out";
}

/** Tests a connection to the specified host, for NetworkPolicy labs. */
function connectivityTest(asked: ProgramRequest, call: Call): ProgramResponse {
  if (asked.path === "/")
    return deferredResponse(function* () {
      const { host, port = "" } = queryOf(bodyOf(asked)).query;
      const said =
        host === undefined ? "" : ((yield* obstacleTo(call, host, Number(port) || 80)) ?? "Success!");
      return html(
        `<h1>${escapeMarkup(call.variables.get("APP_NAME") ?? "Connectivity Test App")}</h1>\n<form method="post">` +
          '<label>Host Name <input name="host"></label> <label>Host Port <input name="port" size="5"></label> ' +
          `<button>Test</button></form>\n<p>${said}</p>\n`,
      );
    });
  if (asked.path !== "/test") return html("<h1>Not Found</h1>\n", 404);
  if (asked.method !== "POST") return html("<h1>Method Not Allowed</h1>\n", 405);
  const sent = readJson(bodyOf(asked));
  const [host, port] = [textIn(sent, "host"), within(sent, "port")];
  if (host === "" || typeof port !== "number") return html("<h1>Internal Server Error</h1>\n", 500);
  return deferredResponse(function* () {
    const why = yield* obstacleTo(call, host, port);
    return json({ message: why ?? "Success!", status: why === undefined }, why === undefined ? 200 : 400);
  });
}

export const IMAGES: readonly Entry[] = [
  hello("kodekloud/webapp-conntest", "any", {
    port: 8080,
    tools: "alpine with curl",
    handleRequest: connectivityTest,
  }),
  hello("gcr.io/kodekloud/customimage/my-kubernetes-dashboard kodekloud/my-kubernetes-dashboard", "*", {
    port: 8080,
    handleRequest: podDashboard,
    image: { callsApi: true },
  }),
  hello("kodekloud/webapp-delayed-start", "*", { port: 8080, handleRequest: delayed }),
  {
    names: "kodekloud/throw-dice",
    tags: "*",
    base: [alpine],
    size: MIB,
    tools: "alpine",
    entrypoint: ["throw-dice.sh"],
    programs: { "throw-dice.sh": throwDice },
  },
  { names: "infoblox/dnstools", tags: "*", base: [alpine], size: 8 * MIB, tools: "teaching", cmd: ["sh"] },
  hello("dgkanatsios/simpleapp", "*", {
    port: 8080,
    handleRequest: (_, { context }) => plain(`Hello world from ${context.sandbox.name} and version 2.0\n`),
  }),
  onNode("nodejs-hello-world", 3000, "Magic happens on port 3000", () => plain("Hello World\n")),
  onNode("web-app", 3000, runningAt(3000), webApp),
  onNode("nodejs-read-config", 8080, runningAt(8080), readConfig),
  onNode("nodejs-ambassador", 8081, runningAt(8081), ambassador),
  onNode("nodejs-business-app", 8080, runningAt(8080), () => ({
    status: 200,
    body: "",
    passes: { url: "http://localhost:8081/test" },
  })),
  hello("kodekloud/simple-webapp-mysql mmumshad/simple-webapp-mysql", "*", {
    port: 8080,
    handleRequest: webAppMysql,
  }),
  {
    names: "kodekloud/event-simulator",
    tags: "*",
    base: [alpine],
    size: 30 * MIB,
    tools: "alpine",
    entrypoint: ["python", "event-simulator.py"],
    programs: { python: simulateEvents },
  },
  ...WEBHOOKS,
];
