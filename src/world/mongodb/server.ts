/** mongod: authentication, replication and command handling. */
import { NO_HTTP, plain } from "../kit/responses";
import { flagOf } from "../kit/flags";
import { SECOND } from "../kit/kernel";
import { versionOf, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { compareText, isRecord, listIn, readJson, recordsIn, textIn, textsIn } from "../kit/shared";
import { fetchUrl, FileError } from "../kit/shell";
import { Store } from "./collections";
import { Cursor, follow, WriteResult, type Place, type Replicas } from "./commands";
import { Reader } from "./reader";
import { MongoError, shown, shownOld, type Value } from "./values";

export const MONGO = 27_017;
/** The pseudo-method for shell commands, because MongoDB does not use HTTP. */
export const METHOD = "MONGO";

export interface Reply {
  readonly out?: string;
  readonly error?: string;
  readonly value?: Value;
  readonly database?: string;
  /** The server's replica set role, shown in the prompt. */
  readonly role?: string;
  readonly version?: string;
}

/** The number of documents printed per batch. */
const PAGE = 20;

const storeOf = ({ words, files }: Call): Store => new Store(files, flagOf(words, "dbpath") ?? "/data/db");
const setFile = ({ words }: Call): string => `${flagOf(words, "dbpath") ?? "/data/db"}/replicas.json`;

function replicasOf(call: Call): Replicas | undefined {
  const name = flagOf(call.words, "replSet");
  if (name === undefined) return undefined;
  return { name, members: textsIn(readJson(call.files.read(setFile(call)) ?? "")) };
}

/** Replicates a file to the other members. */
function* share(call: Call, members: readonly string[], path: string, text: string | undefined) {
  const names = { hosts: () => call.files.read("/etc/hosts"), dns: call.context.sandbox.dns };
  const body = JSON.stringify({ path, text });
  for (const member of members) {
    const [host = "", port] = member.split(":");
    if (host.split(".")[0] === call.context.sandbox.name) continue;
    const url = { scheme: "http", host, port: Number(port ?? MONGO), path: "/" } as const;
    yield* fetchUrl(call.process, { url, method: METHOD, body }, { names, timeout: 5 * SECOND });
  }
}

const sizes = (names: readonly string[], isOld: boolean): string => {
  const width = Math.max(...names.map((name) => name.length));
  return names.map((name) => `${name.padEnd(width)}  ${isOld ? "0.000GB" : "40.00 KiB"}`).join("\n");
};

function run(call: Call, text: string, given: string, isOld: boolean): Reply {
  const printed: string[] = [];
  const store = storeOf(call);
  const show = (value: Value): string => {
    if (!isOld) return shown(value);
    // Short values are printed on one line.
    const text = shownOld(value, "");
    return text.length < 80 ? text.replaceAll(/[\t\n]+/g, " ") : text;
  };
  const reply = (out: string, database = given, value?: Value): Reply => ({
    out: [...printed, ...(out === "" ? [] : [out])].map((line) => `${line}\n`).join(""),
    database,
    value,
  });
  const [, verb = "", what = ""] = /^\s*(use|show)\s+([\w.-]+)\s*;?\s*$/.exec(text) ?? [];
  if (verb === "use") return reply(what === given ? `already on db ${what}` : `switched to db ${what}`, what);
  if (/^(?:dbs|databases)$/.test(what))
    return reply(
      sizes([...new Set(["admin", "config", "local", ...store.databases()])].toSorted(compareText), isOld),
    );
  if (/^(?:collections|tables)$/.test(what)) return reply(store.collections(given).join("\n"));
  const place: Place = {
    store,
    process: call.process,
    version: versionOf(call.context, "8.2.1"),
    host: call.context.sandbox.name,
    database: given,
    get replicas() {
      return replicasOf(call);
    },
    setReplicas(members) {
      const text = JSON.stringify(members);
      call.files.write(setFile(call), text);
      call.process.spawn("replication", share(call, members, "replicas.json", text));
      for (const database of store.databases())
        for (const name of store.collections(database)) place.changed(database, name);
    },
    changed(database, name) {
      const members = replicasOf(call)?.members ?? [];
      if (members.length < 2) return;
      const documents = JSON.stringify(store.read(database, name));
      call.process.spawn("replication", share(call, members, `${database}/${name}.json`, documents));
    },
    print: (line) => void printed.push(line),
    show,
  };
  let value: Value;
  for (const chain of new Reader(text, call.process).chains()) value = follow(place, chain);
  if (value === undefined) return reply("");
  if (value instanceof Cursor) {
    const { wanted } = value;
    const some = wanted.slice(0, PAGE);
    const more = wanted.length > PAGE ? ['Type "it" for more'] : [];
    const lines = isOld ? some.map((one) => shownOld(one, undefined)) : some.length > 0 ? [shown(some)] : [];
    return reply([...lines, ...more].join("\n"), given, wanted);
  }
  if (value instanceof WriteResult)
    return reply(isOld ? `WriteResult({ "${value.name}" : ${value.count} })` : shown(value.now));
  return reply(typeof value === "string" ? value : show(value), given, value);
}

const rootFile = ({ words }: Call): string => `${flagOf(words, "dbpath") ?? "/data/db"}/root.json`;

/** Checks the root account of the first start, and any users created later. Undefined if a login is missing. */
function checkCredentials(call: Call, user: string, password: string): boolean | undefined {
  const root = recordsIn(readJson(call.files.read(rootFile(call)) ?? ""));
  const users = [...root, ...storeOf(call).read("admin", "system.users")];
  // A server without users admits the client that creates the first one.
  if (users.length === 0 && !call.variables.get("MONGO_INITDB_ROOT_USERNAME")) return true;
  if (user === "") return call.words.includes("--auth") ? undefined : true;
  return users.some((one) => one["user"] === user && one["pwd"] === password);
}

const OPEN = /\b(?:ping|hello|isMaster|version)\b/;

export function handleMongoRequest({ method, request }: ProgramRequest, call: Call): ProgramResponse {
  const asked = method === METHOD ? readJson(textIn(request, "body")) : undefined;
  if (!isRecord(asked)) return NO_HTTP;
  const path = textIn(asked, "path");
  if (path !== "") {
    call.files.write(`${flagOf(call.words, "dbpath") ?? "/data/db"}/${path}`, textIn(asked, "text"));
    return plain("{}");
  }
  const [text, user, password] = ["text", "user", "password"].map((name) => textIn(asked, name));
  const may = checkCredentials(call, user ?? "", password ?? "");
  const members = replicasOf(call)?.members;
  const first = members?.[0]?.split(/[.:]/)[0];
  const role =
    first === undefined ? undefined : first === call.context.sandbox.name ? "primary" : "secondary";
  const about = {
    version: versionOf(call.context, "8.2.1"),
    ...(role === undefined ? {} : { role: `${replicasOf(call)?.name ?? ""} [direct: ${role}] ` }),
  };
  const answer = (reply: Reply): ProgramResponse => plain(JSON.stringify({ ...about, ...reply }));
  if (may === false) {
    const message = "Authentication failed.";
    const refusal = answer({ error: `MongoServerError: ${message}`, role: "refused" });
    return { ...refusal, rejection: { reason: "credentials", message } };
  }
  if (may === undefined && (text ?? "").trim() !== "" && !OPEN.test(text ?? "")) {
    const message = "Command requires authentication";
    const refusal = answer({ error: `MongoServerError[Unauthorized]: ${message}` });
    return { ...refusal, rejection: { reason: "credentials", message } };
  }
  try {
    return answer(run(call, text ?? "", textIn(asked, "database") || "test", asked["old"] === true));
  } catch (e) {
    if (e instanceof FileError) return answer({ error: `MongoServerError: ${e.message}` });
    if (!(e instanceof MongoError)) throw e;
    return answer({ error: `${e.kind}: ${e.message}` });
  }
}

const SCRIPTS = "/docker-entrypoint-initdb.d";

/** Creates the root account and runs the init scripts on first start. */
export function firstDocuments(call: Call): void {
  const [user, pwd] = ["USERNAME", "PASSWORD"].map((name) => call.variables.get(`MONGO_INITDB_ROOT_${name}`));
  if (user) call.files.write(rootFile(call), JSON.stringify([{ user, pwd }]));
  const database = call.variables.get("MONGO_INITDB_DATABASE") ?? "test";
  for (const file of (call.files.list(SCRIPTS) ?? []).filter((name) => name.endsWith(".js"))) {
    call.out(`/usr/local/bin/docker-entrypoint.sh: running ${SCRIPTS}/${file}\n`);
    try {
      call.out(run(call, call.files.read(`${SCRIPTS}/${file}`) ?? "", database, false).out ?? "");
    } catch (e) {
      if (!(e instanceof MongoError)) throw e;
      call.err(`${e.kind}: ${e.message}\n`);
    }
  }
}

/** Parses the documents in a query response. */
export const documentsIn = (body: string): readonly Record<string, unknown>[] => {
  const reply = readJson(body);
  const value = isRecord(reply) ? reply["value"] : undefined;
  return isRecord(value) ? [value] : recordsIn(listIn(value));
};
