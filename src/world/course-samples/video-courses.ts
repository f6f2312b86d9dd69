/** Apps from well-known video courses, which depend on a database or on each other. */
import { nginxWith } from "../base/nginx/images";
import { html, JSON_TYPE, deferredResponse, NO_HTTP, plain } from "../kit/responses";
import { alpine, debian, behaviorWith, type Entry } from "../kit/entry";
import { MS, SECOND, type Task } from "../kit/kernel";
import { isOpen } from "../kit/probes";
import {
  behave,
  MIB,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { baseName, own } from "../kit/shared";
import { dateText, unixTime } from "../kit/shell";
import { hello } from "../kit/web-app";
import { profile } from "../mongodb/applications";
import { MONGO } from "../mongodb/server";
import { MYSQL } from "../sql-databases/mysql";
import { POSTGRES } from "../sql-databases/psql";
import { sendStatement } from "../sql-databases/client";
import { FIBONACCI } from "./fibonacci";

/** An Express app that serves one page. */
function express(call: Call, page: () => ProgramResponse): Task<number> {
  const handleRequest = ({ path }: ProgramRequest): ProgramResponse =>
    path === "/" ? page() : html(`Cannot GET ${path}\n`, 404);
  const serving = { ports: [3000], latency: [300, 2000], cpuPerRequest: 500, handleRequest } as const;
  const logFormat = { start: () => ["Example app listening at http://:::3000"] };
  return behave(behaviorWith({ startup: SECOND / 5, memoryBytes: 30 * MIB, serving, logFormat }), call);
}

/** Counts visitors in MySQL. Connects only at startup; if that fails, it crashes on the first request. */
function* visitors(call: Call): Task<number> {
  const [host = "localhost", user = "", password, database = ""] = [
    "HOST",
    "USER",
    "PASSWORD",
    "DATABASE",
  ].map((name) => call.variables.get(`MYSQL_${name}`));
  const login = { host, port: MYSQL, user, password, database };
  const columns = "id INT NOT NULL PRIMARY KEY AUTO_INCREMENT, ts BIGINT";
  const first = yield* sendStatement(call, login, `CREATE TABLE IF NOT EXISTS visits (${columns})`);
  const why =
    typeof first === "string" ? `${first === "unknown" ? "ENOTFOUND" : "ECONNREFUSED"} ${host}` : first.error;
  call.out(why === undefined ? "Connection to db established\n" : `Error connecting to db:  Error: ${why}\n`);
  function* visit(): Task<ProgramResponse> {
    if (why === undefined) {
      yield* sendStatement(
        call,
        login,
        `INSERT INTO visits (ts) VALUES (${Math.floor(call.process.now / 1000)})`,
      );
      const last = yield* sendStatement(call, login, "SELECT MAX(id) FROM visits");
      const id = typeof last === "string" ? undefined : last.rows?.[0]?.[0];
      if (id !== undefined) return html(`Hello World! You are visitor number ${id}`);
    }
    call.err("Error: Can't add new command when connection is in closed state\n");
    call.process.exit(1, "Error");
    return NO_HTTP;
  }
  return yield* express(call, () => deferredResponse(visit));
}

const demo: Executable = (call) => {
  if (baseName(call.words[1] ?? "") === "index-db.js") return visitors(call);
  return express(call, () => html(versionOf(call.context, "1") === "2" ? "Hello World v2!" : "Hello World!"));
};

/** Responds with its own text followed by the next service's. */
function chained(_: ProgramRequest, { variables }: Call): ProgramResponse {
  const [text = "", next = "", latency] = ["TEXT", "NEXT", "LATENCY"].map((name) => variables.get(name));
  const wait = (Number(latency) || 0) * SECOND;
  if (text === "" || next === "") return { ...plain(text || "set env TEXT to display something"), wait };
  const url = `http://${next}/`;
  const passes = {
    url,
    headers: {},
    timeout: 30 * SECOND,
    read: (body: string) => plain(`${text} ${body}\n`),
  };
  return { ...plain(""), wait, passes, otherwise: () => plain(`Couldn't connect to ${url}`) };
}

const WORDS: Readonly<Record<string, readonly string[]>> = {
  noun: ["cloud", "whale", "pod", "harbour"],
  verb: ["sails", "watches", "drains", "lifts"],
  adjective: ["a calm", "the blue", "a ready", "the old"],
};

/** Wordsmith: the page requests words from an API backed by PostgreSQL. */
function word({ path }: ProgramRequest, call: Call): ProgramResponse {
  const some = own(WORDS, path.slice(1));
  if (some === undefined) return plain("Not Found", 404);
  return deferredResponse(function* pick() {
    if (!(yield* isOpen(call, "db", POSTGRES))) return plain("The connection attempt failed.\n", 500);
    const body = JSON.stringify({ word: some[call.process.kernel.rng("programs").below(some.length)] });
    return { status: 200, headers: JSON_TYPE, body };
  });
}

const sentence = ({ path }: ProgramRequest): ProgramResponse =>
  path.startsWith("/words/")
    ? { ...plain(""), passes: { url: `http://words:8080${path.slice("/words".length)}` } }
    : html("<html>\n<head><title>Wordsmith</title></head>\n</html>\n");

/** Starts only if MongoDB is reachable. */
const goDemo: Executable = function* (call) {
  const hosts = (call.variables.get("DB") ?? "localhost").split(",");
  const end = call.process.now + 10 * SECOND;
  for (
    let at = 0;
    !(yield* isOpen(call, hosts[at % hosts.length]?.replace(/:\d+$/, "") ?? "", MONGO));
    at++
  ) {
    if (call.process.now > end) {
      call.err("panic: no reachable servers\n");
      return 2;
    }
    yield SECOND / 2;
  }
  return yield* call.run(["server"]);
};

const greeting = ({ path, query }: ProgramRequest): ProgramResponse =>
  /^\/demo\/(?:hello|person|random-error)$|^\/metrics$/.test(path)
    ? { ...plain("hello, world!\n"), wait: (Number(query["delay"]) || 0) * MS }
    : plain("404 page not found\n", 404);

const MOSQUITTO_CONF = "/mosquitto/config/mosquitto.conf";

/** A stub broker that listens on the configured port but delivers no messages. */
const mosquitto: Executable = function* (call) {
  const path = call.words.find((_, i) => call.words[i - 1] === "-c");
  const settings = path === undefined ? "" : call.files.read(path);
  if (settings === undefined) {
    call.err(`Error: Unable to open config file ${path}.\n`);
    return 3;
  }
  const named = [...settings.matchAll(/^\s*(?:listener|port)\s+(\d+)/gm)].map(([, port]) => Number(port));
  const ports = named.length === 0 ? [1883] : named;
  const said = [
    `mosquitto version ${versionOf(call.context, "2.0.22")} starting`,
    path === undefined ? "Using default config." : `Config loaded from ${path}.`,
    ...ports.map((port) => `Opening ipv4 listen socket on port ${port}.`),
  ];
  const addresses = [...settings.matchAll(/^\s*listener\s+(\d+)[ \t]*(\S*)/gm)].map(
    ([, port, host]) => `${host}:${port}`,
  );
  const serving = {
    ports,
    addresses,
    latency: [200, 500],
    cpuPerRequest: 100,
    handleRequest: () => NO_HTTP,
  } as const;
  return yield* behave(
    behaviorWith({ memoryBytes: 2 * MIB, serving, logFormat: { start: () => said } }),
    call,
  );
};

export const VIDEO_COURSES: readonly Entry[] = [
  ...FIBONACCI,
  {
    names: "wardviaene/k8s-demo",
    tags: "*",
    base: [debian],
    size: 250 * MIB,
    tools: "debian with curl",
    more: ["ps"],
    folder: "/app",
    files: Object.fromEntries(
      ["index.js", "index-db.js", "package.json"].map((name) => [`/app/${name}`, ""]),
    ),
    cmd: ["npm", "start"],
    programs: { npm: demo, node: demo },
  },
  hello("vfarcic/go-demo-2 vfarcic/go-demo-3 vfarcic/go-demo-5", "*", {
    port: 8080,
    handleRequest: greeting,
    image: { entrypoint: [], cmd: ["go-demo"], programs: { "go-demo": goDemo } },
  }),
  hello("jpetazzo/wordsmith-web dockersamples/k8s-wordsmith-web", "*", { port: 80, handleRequest: sentence }),
  hello("jpetazzo/wordsmith-words dockersamples/k8s-wordsmith-api", "*", { port: 8080, handleRequest: word }),
  hello("wdenniss/timeserver", "*", {
    port: 80,
    size: 350,
    tools: "debian with curl",
    handleRequest: (_, { process }) =>
      plain(dateText(unixTime(process.wallTime), "The time is %-I:%M %p, UTC.\n")),
  }),
  ...["cheddar", "stilton", "wensleydale"].map((cheese) =>
    nginxWith("bretfisher/cheese errm/cheese", `=${cheese}`, {
      "/usr/share/nginx/html/index.html": `<html>\n<body>\n<h1>${cheese}</h1>\n</body>\n</html>\n`,
    }),
  ),
  hello("wardviaene/http-echo", "*", { port: 8080, handleRequest: chained }),
  hello("nanajanashia/k8s-demo-app", "*", {
    port: 3000,
    size: 50,
    more: { logFormat: { start: () => ["app listening on port 3000!"] } },
    handleRequest: profile,
  }),
  {
    names: "eclipse-mosquitto",
    tags: "*",
    base: [alpine],
    size: 2 * MIB,
    tools: "alpine",
    exposes: [1883],
    files: {
      [MOSQUITTO_CONF]: "# Config file for mosquitto\n#\n# All that is not said here has its default.\n",
    },
    cmd: ["/usr/sbin/mosquitto", "-c", MOSQUITTO_CONF],
    programs: { mosquitto },
  },
];
