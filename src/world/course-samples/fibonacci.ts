/**
 * Stephen Grider's Fibonacci calculator: a server stores indexes in PostgreSQL and Redis, and a worker subscribes to
 * them.
 */
import { nginxWith } from "../base/nginx/images";
import { html, json, deferredResponse, NO_HTTP } from "../kit/responses";
import { runs, type Entry } from "../kit/entry";
import { backTo, button, expressNotFound, fieldsOf, form, sheet } from "../kit/forms";
import { MINUTE, SECOND, type Task } from "../kit/kernel";
import type { ProgramResponse, ProgramRequest, Call } from "../kit/runtime";
import { textsIn } from "../kit/shared";
import { hello } from "../kit/web-app";
import { queryRedis } from "../redis/images";
import { sendStatement } from "../sql-databases/client";

function* redis(call: Call, ...words: readonly string[]): Task<readonly string[] | undefined> {
  const login = { port: Number(call.variables.get("REDIS_PORT")) || 6379, password: "" };
  const reply = yield* queryRedis(call, call.variables.get("REDIS_HOST") ?? "127.0.0.1", words, login);
  return reply === undefined ? undefined : textsIn(reply);
}

function* sql(call: Call, statement: string): Task<readonly object[] | undefined> {
  const names = ["HOST", "PORT", "USER", "PASSWORD", "DATABASE"];
  const [host = "localhost", port, user = "root", password, database = user] = names.map((name) =>
    call.variables.get(`PG${name}`),
  );
  const login = { host, port: Number(port) || 5432, user, password, database };
  yield* sendStatement(call, login, "CREATE TABLE IF NOT EXISTS values (number INT)");
  const reply = yield* sendStatement(call, login, statement);
  if (typeof reply !== "string" && reply.error === undefined)
    return (reply.rows ?? []).map(([number]) => ({ number: Number(number) }));
  call.out(`error: ${typeof reply === "string" ? `no connection to ${host}` : reply.error}\n`);
  return undefined;
}

function* values(asked: ProgramRequest, call: Call): Task<ProgramResponse> {
  if (asked.method === "POST") {
    const index = String(fieldsOf(asked)["index"]);
    if (Number.parseInt(index) > 40) return html("Index too high", 422);
    yield* redis(call, "HSET", "values", index, "Nothing yet!");
    yield* redis(call, "PUBLISH", "insert", index);
    if (/^-?\d+$/.test(index)) yield* sql(call, `INSERT INTO values(number) VALUES(${index})`);
    return fieldsOf(asked)["do"] === "Submit" ? backTo("values/current") : json({ working: true });
  }
  const all = asked.path === "/values/all" ? yield* sql(call, "SELECT * FROM values") : undefined;
  const words = asked.path === "/values/current" ? yield* redis(call, "HGETALL", "values") : undefined;
  const found =
    all ?? (words && Object.fromEntries(words.flatMap((word, i) => (i % 2 ? [] : [[word, words[i + 1]]]))));
  // Requests hang without the database.
  if (found === undefined) yield 2 * MINUTE;
  return found === undefined ? NO_HTTP : json(found);
}

function handleRequest(asked: ProgramRequest, call: Call): ProgramResponse {
  const isKnown = /^(?:POST \/values|GET \/values\/(?:all|current))$/.test(`${asked.method} ${asked.path}`);
  return isKnown
    ? deferredResponse(() => values(asked, call))
    : asked.path === "/"
      ? html("Hi")
      : expressNotFound(asked);
}

const fib = (index: number, a = 1, b = 1): number => (index > 0 ? fib(index - 1, b, a + b) : a);

function* worker(call: Call): Task<number> {
  for (; ; yield SECOND)
    for (const index of (yield* redis(call, "NEWS", "insert")) ?? [])
      if (Number.parseInt(index) < 1000)
        yield* redis(call, "HSET", "values", index, String(fib(Number.parseInt(index))));
}

/** The browser calls the server through the Ingress. */
const PAGE =
  form("/api/values", `<label>Enter your index: <input name="index"></label> ${button("do", "Submit")}`) +
  '\n<p><a href="/api/values/all">Indexes I have seen</a> <a href="/api/values/current">Calculated Values</a></p>';

export const FIBONACCI: readonly Entry[] = [
  nginxWith("stephengrider/multi-client", "*", {
    "/etc/nginx/conf.d/default.conf": "server {\n  listen 3000;\n  root /usr/share/nginx/html;\n}\n",
    "/usr/share/nginx/html/index.html": String(sheet("Fib Calculator", PAGE).body),
  }),
  hello("stephengrider/multi-server", "*", { port: 5000, size: 50, handleRequest }),
  runs("stephengrider/multi-worker", "*", "worker", worker),
];
