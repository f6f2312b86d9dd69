/**
 * The to-do app from Docker's workshop. Its simulated repository requires this module instead of containing the
 * code.
 */
import { json, deferredResponse, newId, plain } from "../kit/responses";
import { behaviorWith } from "../kit/entry";
import { backTo, button, expressNotFound, fieldsOf, form, sheet } from "../kit/forms";
import { MS, SECOND, type Task } from "../kit/kernel";
import { isOpen } from "../kit/probes";
import { behave, MIB, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { escapeMarkup, readJson, recordsIn, resolvePath, textIn } from "../kit/shared";
import { FileError } from "../kit/shell";
import { MYSQL } from "../sql-databases/mysql";
import { sendStatement } from "../sql-databases/client";

export const isGettingStarted = (source: string): boolean =>
  /^require\("@kubarium\/todo-app"\)/m.test(source);

interface Item {
  readonly id: string;
  readonly name: string;
  readonly completed: boolean;
}

/** Item storage. Both methods may throw a `Failure`. */
interface TodoStore {
  readonly all: () => Task<readonly Item[]>;
  /** Adds or updates an item, or deletes it if `item` is undefined. */
  readonly put: (id: string, item: Item | undefined, isNew: boolean) => Task;
}

class Failure extends Error {}

function inFile({ files, variables, out }: Call): TodoStore {
  const path = variables.get("SQLITE_DB_LOCATION") ?? "/etc/todos/todo.db";
  files.mkdir(resolvePath(path, ".."));
  files.write(path, files.read(path) ?? "[]");
  out(`Using sqlite database at ${path}\n`);
  const read = (): readonly Item[] =>
    recordsIn(readJson(files.read(path) ?? "")).map((one) => itemOf(textIn(one, "id"), one));
  return {
    *all() {
      return read();
    },
    *put(id, item, isNew) {
      const items = isNew ? [...read(), item] : read().flatMap((one) => (one.id === id ? (item ?? []) : one));
      files.write(path, JSON.stringify(items));
    },
  };
}

const itemOf = (id: string, fields: Readonly<Record<string, unknown>>): Item => ({
  id,
  name: textIn(fields, "name"),
  completed: fields["completed"] === true,
});

const quoted = (text: string): string => `'${text.replaceAll(/['\\]/g, "$&$&")}'`;

function* inMysql(call: Call, host: string): Task<TodoStore> {
  const set = (name: string): string =>
    call.variables.get(`MYSQL_${name}`) ??
    call.files.read(call.variables.get(`MYSQL_${name}_FILE`) ?? "") ??
    "";
  const login = { host, port: MYSQL, user: set("USER"), password: set("PASSWORD"), database: set("DB") };
  function* sql(statement: string) {
    const reply = yield* sendStatement(call, login, statement);
    if (reply === "unknown") throw new Failure(`getaddrinfo ENOTFOUND ${host}`);
    if (reply === "refused") throw new Failure(`connect ECONNREFUSED ${host}:${MYSQL}`);
    if (reply.error !== undefined) throw new Failure(reply.error);
    return reply.rows ?? [];
  }
  call.out(`Waiting for ${host}:${MYSQL}.\n`);
  for (let left = 10; left > 0 && !(yield* isOpen(call, host, MYSQL)); left--) yield SECOND;
  yield* sql(
    "CREATE TABLE IF NOT EXISTS todo_items (id varchar(36), name varchar(255), completed tinyint(1))",
  );
  call.out(`Connected!\nConnected to mysql db at host ${host}\n`);
  return {
    *all() {
      const rows = yield* sql("SELECT * FROM todo_items");
      return rows.map(([id, name, done]) => itemOf(id ?? "", { name, completed: done === "1" }));
    },
    *put(id, item, isNew) {
      const [key, name, done] = [quoted(id), quoted(item?.name ?? ""), Number(item?.completed)];
      if (item === undefined) yield* sql(`DELETE FROM todo_items WHERE id = ${key}`);
      else if (isNew) yield* sql(`INSERT INTO todo_items VALUES (${key}, ${name}, ${done})`);
      else yield* sql(`UPDATE todo_items SET name = ${name}, completed = ${done} WHERE id = ${key}`);
    },
  };
}

/** Takes the page's text from its script, which users edit in the workshop. */
function page(items: readonly Item[], script: string): ProgramResponse {
  const empty = /<p className="text-center">(.*?)<\/p>/.exec(script)?.[1] ?? "";
  const add = /submitting \? ['"].*?['"] : ['"](.*?)['"]/.exec(script)?.[1] ?? "";
  const rows = items.map(({ id, name, completed }) => {
    const text = completed ? `<s>${escapeMarkup(name)}</s>` : escapeMarkup(name);
    return form(
      "/",
      `${button("toggle", id, completed ? "☑" : "☐")} ${text} ${button("remove", id, "Remove")}`,
    );
  });
  const adding = form(
    "/",
    `<input name="name" placeholder="New Item"> <button>${escapeMarkup(add)}</button>`,
  );
  return sheet("Todo App", `${adding}\n${rows.join("\n") || `<p>${escapeMarkup(empty)}</p>`}`);
}

function* handleRequest(
  asked: ProgramRequest,
  call: Call,
  { all, put }: TodoStore,
  script: string,
): Task<ProgramResponse> {
  const [, path = asked.path, id = ""] = /^(\/items\/)([^/]+)$/.exec(asked.path) ?? [];
  const fields = fieldsOf(asked);
  const fresh = (): Item => itemOf(newId(call.process, "items"), { name: fields["name"] });
  switch (`${asked.method === "HEAD" ? "GET" : asked.method} ${path}`) {
    case "GET /":
      return page(yield* all(), call.files.read(script) ?? "");
    case "POST /": {
      const old = (yield* all()).find((one) => one.id === (fields["toggle"] ?? fields["remove"]));
      const item = old === undefined ? fresh() : { ...old, completed: !old.completed };
      if (old !== undefined || item.name !== "")
        yield* put(item.id, "remove" in fields ? undefined : item, old === undefined);
      return backTo("/");
    }
    case "GET /items":
      return json(yield* all());
    case "POST /items": {
      const item = fresh();
      yield* put(item.id, item, true);
      return json(item);
    }
    case "PUT /items/": {
      yield* put(id, itemOf(id, fields), false);
      const item = (yield* all()).find((one) => one.id === id);
      return item === undefined ? plain("") : json(item);
    }
    case "DELETE /items/":
      yield* put(id, undefined, false);
      return plain("OK");
    default:
      return expressNotFound(asked);
  }
}

/** Reports a failure, after which the program exits. */
function* orEnd<T>({ err }: Call, task: Task<T>): Task<T | undefined> {
  try {
    return yield* task;
  } catch (e) {
    if (!(e instanceof Failure || e instanceof FileError)) throw e;
    err(`Error: ${e.message}${e instanceof FileError ? `: '${e.path}'` : ""}\n`);
    return undefined;
  }
}

/** @param path the path of the app's `index.js` */
export function* gettingStarted(call: Call, path: string): Task<number> {
  function* opened(): Task<TodoStore> {
    const host = call.variables.get("MYSQL_HOST") ?? "";
    return host === "" ? inFile(call) : yield* inMysql(call, host);
  }
  const keeper = yield* orEnd(call, opened());
  if (keeper === undefined) return 1;
  const script = resolvePath(path, "../static/js/app.js");
  const serve = (asked: ProgramRequest): ProgramResponse =>
    deferredResponse(function* () {
      const made = yield* orEnd(call, handleRequest(asked, call, keeper, script));
      if (made === undefined) call.process.after(0, () => call.process.exit(1, "Error"), undefined);
      return made ?? { status: 0, body: "" };
    });
  const serving = {
    ports: [3000],
    onlyTcp: true,
    latency: [MS, 3 * MS],
    cpuPerRequest: MS,
    handleRequest: serve,
  } as const;
  const logFormat = { start: () => ["Listening on port 3000"] };
  return yield* behave(behaviorWith({ startup: 300 * MS, memoryBytes: 30 * MIB, serving, logFormat }), call);
}
