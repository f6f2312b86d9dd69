/** The to-do app from "Learn Kubernetes in a Month of Lunches", backed by a file or PostgreSQL. */
import { bodyOf, html, deferredResponse, plain } from "../kit/responses";
import type { Entry } from "../kit/entry";
import type { Task } from "../kit/kernel";
import type { ProgramResponse, ProgramRequest, Call } from "../kit/runtime";
import { percentDecode, err, ok, readJson, resolvePath, textsIn, type Result } from "../kit/shared";
import { FileError } from "../kit/shell";
import { sendStatement } from "../sql-databases/client";
import { dotnet, page, serve, settingsOf } from "./applications";

type Settings = ReadonlyMap<string, string>;
/** The items or an error message. */
type Items = Result<readonly string[], string>;

const FILES = ["config/logging", "config/config", "secrets/secrets"].map((name) => `/app/${name}.json`);
const FORM = '<form method="post" action="/new"><input name="ToDo.Item"><input type="submit"></form>';

/** Reads a field of a connection string such as `Server=db;Database=todo`. */
function partOf(settings: Settings, name: string): string | undefined {
  const isReadOnly = settings.get("database:readonly")?.toLowerCase() === "true";
  const text = settings.get(`connectionstrings:tododb${isReadOnly ? "-readonly" : ""}`) ?? "";
  return new RegExp(`(?:^|;)\\s*(?:${name})=([^;]*)`, "i").exec(text)?.[1];
}

function inFile({ files }: Call, settings: Settings, added: string | undefined): Items {
  const path = resolvePath("/app", partOf(settings, "Filename") ?? "/data/todo-list.db");
  try {
    const items = [...textsIn(readJson(files.read(path) ?? "")), ...(added === undefined ? [] : [added])];
    if (added !== undefined || !files.isFile(path)) files.write(path, JSON.stringify(items));
    return ok(items);
  } catch (e) {
    if (!(e instanceof FileError)) throw e;
    return err("SQLite Error 14: 'unable to open database file'.");
  }
}

/** Creates the database and table if they are missing. */
function* inPostgres(call: Call, settings: Settings, added: string | undefined): Task<Items> {
  const part = (name: string): string => partOf(settings, name) ?? "";
  const [host, database] = [part("Server|Host"), part("Database")];
  const login = {
    host,
    port: Number(part("Port")) || 5432,
    user: part("User Id|Username"),
    password: part("Password"),
  };
  function* run(statement: string, inside = database): Task<Items> {
    const reply = yield* sendStatement(call, { ...login, database: inside }, statement);
    if (typeof reply === "string") return err(`Failed to connect to ${host}`);
    return reply.error === undefined ? ok((reply.rows ?? []).map(([item]) => item ?? "")) : err(reply.error);
  }
  const all = 'SELECT "Item" FROM "ToDos"';
  const known = yield* run(all);
  if (!known.ok && known.error.includes("does not exist")) {
    yield* run(`CREATE DATABASE "${database}"`, "postgres");
    yield* run('CREATE TABLE "ToDos" ("ToDoId" serial, "Item" text)');
  } else if (!known.ok || added === undefined) return known;
  const put =
    added === undefined
      ? ok([])
      : yield* run(`INSERT INTO "ToDos" ("Item") VALUES ('${added.replaceAll("'", "''")}')`);
  return put.ok ? yield* run(all) : put;
}

function* listed(call: Call, settings: Settings, asked: ProgramRequest): Task<ProgramResponse> {
  const field =
    asked.method === "POST" ? /(?:^|&)(?:ToDo\.)?Item=([^&]+)/.exec(bodyOf(asked))?.[1] : undefined;
  if (asked.path === "/new" && field === undefined) return html(page("<h1>New Item</h1>", FORM));
  const added = field === undefined ? undefined : percentDecode(field.replaceAll("+", " "));
  const isShared = settings.get("database:provider")?.toLowerCase() === "postgres";
  const items = isShared ? yield* inPostgres(call, settings, added) : inFile(call, settings, added);
  if (!items.ok) {
    call.out(`fail: ${items.error}\n`);
    return html(page("<h1>Error.</h1>"), 500);
  }
  if (added !== undefined) return { status: 302, headers: { location: "/list" }, body: "" };
  const rows = items.value.map((item) => `<tr><td>${item}</td></tr>`);
  return html(page("<h1>To-do list</h1>", "<table>", ...rows, "</table>"));
}

/** Reloads the settings on every request. */
function handleRequest(call: Call, asked: ProgramRequest): ProgramResponse {
  const settings = settingsOf(call, "env", ...FILES);
  if (/^\/(?:list|new)?$/.test(asked.path)) return deferredResponse(() => listed(call, settings, asked));
  if (asked.path !== "/config") return plain("", 404);
  if (settings.get("configcontroller:enabled")?.toLowerCase() !== "true") {
    call.out("warn: ToDoList.Pages.ConfigModel[0]\n      Attempt to view config settings\n");
    return plain("Status Code: 404; Not Found", 404);
  }
  if (settings.get("logging:loglevel:todolist.pages") === "Debug")
    call.out("dbug: ToDoList.Pages.ConfigModel[0]\n      GET /config called\n");
  return html(page(...Array.from(settings, ([key, value]) => `<p>${key}: ${value}</p>`)));
}

export const TO_DO: Entry = dotnet("kiamol/ch04-todo-list", "ToDoList.dll", (call) =>
  serve(call, (asked) => handleRequest(call, asked), []),
);
