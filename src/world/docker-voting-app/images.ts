/**
 * Docker's voting app: a frontend queues votes in Redis, a worker stores them in PostgreSQL, and a second frontend
 * shows the results.
 */
import { bodyOf, html, deferredResponse, newId } from "../kit/responses";
import { runs, type Entry } from "../kit/entry";
import { button } from "../kit/forms";
import { SECOND, type Task } from "../kit/kernel";
import type { ProgramResponse, ProgramRequest, Call, Executable } from "../kit/runtime";
import { escapeMarkup, readJson, textIn } from "../kit/shared";
import { front, page } from "../kit/web-app";
import { queryRedis, command } from "../redis/images";
import type { Reply } from "../sql-databases/place";
import { POSTGRES } from "../sql-databases/psql";
import { sendStatement } from "../sql-databases/client";

const QUEUE = "votes";
const TABLE =
  "CREATE TABLE IF NOT EXISTS votes (id VARCHAR(255) NOT NULL UNIQUE, vote VARCHAR(255) NOT NULL)";

const namesOf = (part: string): string =>
  ["dockersamples", "kodekloud"].map((owner) => `${owner}/examplevotingapp_${part}`).join(" ");

/** Returns undefined if the connection or login fails. The credentials are hard-coded. */
function* sql(call: Call, statement: string): Task<Reply | undefined> {
  const login = { host: "db", port: POSTGRES, user: "postgres", password: "postgres", database: "postgres" };
  const reply = yield* sendStatement(call, login, statement);
  return typeof reply === "string" || reply.refused === true ? undefined : reply;
}

function vote(asked: ProgramRequest, { context, process, variables }: Call): ProgramResponse {
  const voter =
    /\bvoter_id=(\w+)/.exec(asked.headers["cookie"] ?? "")?.[1] ?? newId(process, "voters").slice(-12);
  const [a, b] = [variables.get("OPTION_A") ?? "Cats", variables.get("OPTION_B") ?? "Dogs"];
  const title = escapeMarkup(`${a} vs ${b}!`);
  const form = `<form method="POST">${button("vote", "a", a)} ${button("vote", "b", b)}</form>`;
  const shown = page(title, `${form}\nProcessed by container ID ${context.sandbox.name}`);
  const answer = { ...shown, headers: { ...shown.headers, "set-cookie": `voter_id=${voter}; Path=/` } };
  if (asked.method !== "POST") return answer;
  const chosen = /(?:^|&)vote=(\w+)/.exec(bodyOf(asked))?.[1];
  if (chosen === undefined) return html("<h1>Bad Request</h1>\n", 400);
  const words = ["RPUSH", QUEUE, JSON.stringify({ voter_id: voter, vote: chosen })];
  // Redis replies with the list's length.
  const read = (reply: string): ProgramResponse =>
    typeof readJson(reply) === "number" ? answer : html("<h1>Internal Server Error</h1>\n", 500);
  return { ...answer, passes: { ...command("redis", words), read } };
}

/** Renders the results on the server. The real page loads them with JavaScript. */
function* result(call: Call): Task<ProgramResponse> {
  const votes = ((yield* sql(call, "SELECT vote FROM votes"))?.rows ?? []).flat();
  const share = (option: string): string =>
    `${((100 * votes.filter((one) => one === option).length) / votes.length).toFixed(1)}%`;
  const count = `${votes.length} ${votes.length === 1 ? "vote" : "votes"}`;
  const said = votes.length === 0 ? "No votes yet" : `Cats ${share("a")}, Dogs ${share("b")}, ${count}`;
  return page("Cats vs Dogs -- Result", said);
}

const quoted = (text: string): string => `'${text.replaceAll("'", "''")}'`;

const worker: Executable = function* (call) {
  for (;;) {
    for (; (yield* sql(call, TABLE)) === undefined; yield SECOND) call.err("Waiting for db\n");
    call.err("Connected to db\n");
    for (; (yield* queryRedis(call, "redis", ["PING"])) === undefined; yield SECOND)
      call.err("Waiting for redis\n");
    call.err("Connecting to redis\n");
    yield* work(call);
  }
};

/** Runs until Redis or PostgreSQL stops responding. A repeat vote replaces the earlier one. */
function* work(call: Call): Task {
  for (;;) {
    const taken = yield* queryRedis(call, "redis", ["LPOP", QUEUE]);
    if (taken === undefined) return;
    if (typeof taken !== "string") {
      yield SECOND;
      continue;
    }
    const [voter = "", chosen = ""] = ["voter_id", "vote"].map((name) =>
      quoted(textIn(readJson(taken), name)),
    );
    call.out(`Processing vote for ${chosen} by ${voter}\n`);
    yield* sql(call, `DELETE FROM votes WHERE id = ${voter}`);
    const reply = yield* sql(call, `INSERT INTO votes (id, vote) VALUES (${voter}, ${chosen})`);
    if (reply === undefined || reply.error !== undefined) return;
  }
}

export const IMAGES: readonly Entry[] = [
  front(namesOf("vote"), { port: 80, handleRequest: vote }),
  front(namesOf("result"), { port: 80, handleRequest: (_, call) => deferredResponse(() => result(call)) }),
  runs(namesOf("worker"), "*", "worker", worker),
];
