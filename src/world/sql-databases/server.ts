/** A SQL server's authentication, initial data and system variables. */
import { NO_HTTP, plain } from "../kit/responses";
import { formatTime } from "../kit/api";
import { SECOND, type Process, type Task } from "../kit/kernel";
import { versionOf, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { NEWEST } from "../kit/server-versions";
import { isRecord, readJson, recordsIn, textIn, type Rejection } from "../kit/shared";
import { FileError } from "../kit/shell";
import { administer, mayUse, type Account } from "./accounts";
import type { Value } from "./expression";
import type { Reply } from "./place";
import { statementsIn } from "./reader";
import { snapshotDataFiles, replicate, settingsOf, sourceOf, standBy, restoreDataFiles } from "./replication";
import { run } from "./statements";
import { Tables } from "./tables";
import { SqlError } from "./errors";

export type Product = "mysql" | "mariadb" | "postgres";

/** The pseudo-method for statements, because SQL servers do not use HTTP. */
export const METHOD = "SQL";

export const dataOf = ({ variables }: Call, product: Product): string =>
  product === "postgres" ? (variables.get("PGDATA") ?? "/var/lib/postgresql/data") : "/var/lib/mysql";

const tablesOf = (call: Call, product: Product): Tables =>
  new Tables(call.files, dataOf(call, product) + (product === "postgres" ? "/base" : ""));

/** Reads a setting from an environment variable or its `_FILE` variant. */
function setting({ variables, files }: Call, product: Product, name: string): string | undefined {
  const prefixes = { mysql: ["MYSQL"], mariadb: ["MARIADB", "MYSQL"], postgres: ["POSTGRES"] }[product];
  for (const prefix of prefixes) {
    const file = variables.get(`${prefix}_${name}_FILE`);
    const value = file === undefined ? variables.get(`${prefix}_${name}`) : files.read(file)?.trim();
    if (value !== undefined && value !== "") return value;
  }
  return undefined;
}

const LOWER = "abcdefghijklmnopqrstuvwxyz";

function accountsFrom(call: Call, product: Product): readonly Account[] {
  const given = (name: string): string | undefined => setting(call, product, name);
  const password = given("PASSWORD") ?? "";
  if (product === "postgres") return [{ name: given("USER") ?? "postgres", password, only: "" }];
  const user = given("USER");
  let root = given("ROOT_PASSWORD");
  if (root === undefined && given("RANDOM_ROOT_PASSWORD") !== undefined) {
    const rng = call.process.kernel.rng("passwords");
    root = Array.from({ length: 32 }, () => LOWER.charAt(rng.below(LOWER.length))).join("");
    call.out(`[Note] [Entrypoint]: GENERATED ROOT PASSWORD: ${root}\n`);
  }
  const others = user === undefined ? [] : [{ name: user, password, only: given("DATABASE") ?? "" }];
  return [{ name: "root", password: root ?? "", only: "" }, ...others];
}

const accountFile = (call: Call, product: Product): string => `${dataOf(call, product)}/accounts.json`;

/** Accounts are stored at initialization. Later changes to the pod's environment have no effect. */
function accountsOf(call: Call, product: Product): readonly Account[] {
  const kept = readJson(call.files.read(accountFile(call, product)) ?? "");
  if (kept === undefined) return accountsFrom(call, product);
  return recordsIn(kept).map((one) => {
    const [name = "", password = "", only = ""] = ["name", "password", "only"].map((key) => textIn(one, key));
    return { name, password, only };
  });
}

const trustFile = (call: Call): string => `${dataOf(call, "postgres")}/global/trust`;

const asksForTrust = (call: Call): boolean => setting(call, "postgres", "HOST_AUTH_METHOD") === "trust";

/** The image's entrypoint applies `POSTGRES_HOST_AUTH_METHOD` only at initialization, so it is stored with the data. */
const trustsHosts = (call: Call): boolean =>
  call.files.read(accountFile(call, "postgres")) === undefined
    ? asksForTrust(call)
    : call.files.read(trustFile(call)) !== undefined;

const SCRIPTS = "/docker-entrypoint-initdb.d";

/** An initializing server serves only its init scripts. */
export const beingSetUp = new WeakMap<Process, (wish: unknown) => Reply>();

/** Creates the initial accounts and database, and runs the init scripts. Returns false on failure. */
export function* firstData(call: Call, product: Product): Task<boolean> {
  const accounts = accountsFrom(call, product);
  const user = accounts[0]?.name ?? "";
  call.files.write(accountFile(call, product), JSON.stringify(accounts));
  const isPostgres = product === "postgres";
  if (isPostgres && asksForTrust(call)) call.files.write(trustFile(call), "");
  let database = setting(call, product, isPostgres ? "DB" : "DATABASE") ?? (isPostgres ? user : "");
  const settings = isPostgres ? [`POSTGRES_USER=${user}`, `POSTGRES_DB=${database}`] : [];
  const does = (at: Pick<Wish, "database" | "statement">, line: number): boolean => {
    const reply = attempt(product, () => carryOut(call, product, { user, ip: "localhost", ...at }));
    database = reply.database ?? database;
    if (reply.error !== undefined) call.err(`ERROR ${reply.error.replace(":", ` at line ${line}:`)}\n`);
    return reply.error === undefined;
  };
  const quote = isPostgres ? '"' : "`";
  for (const name of new Set([database, isPostgres ? "postgres" : ""]))
    if (name !== "" && !does({ database: "", statement: `CREATE DATABASE ${quote}${name}${quote}` }, 1))
      return false;
  for (const file of (call.files.list(SCRIPTS) ?? []).filter((name) => /\.(?:sql|sh)$/.test(name))) {
    const path = `${SCRIPTS}/${file}`;
    call.out(`/usr/local/bin/docker-entrypoint.sh: running ${path}\n`);
    if (file.endsWith(".sh")) {
      beingSetUp.set(call.process, (wish) => replyTo(call, product, wish, "localhost"));
      const code = yield* call.run(["env", ...settings, "bash", "-e", path]);
      beingSetUp.delete(call.process);
      if (code !== 0) return false;
    } else {
      const { whole } = statementsIn(`${call.files.read(path) ?? ""};`);
      if (!whole.every(({ text, line }) => does({ database, statement: text }, line))) return false;
    }
  }
  return true;
}

interface Wish {
  readonly user: string;
  readonly database: string;
  readonly statement: string;
  readonly ip: string;
}

/** The replication `server-id`, from the command line or a configuration file. */
const serverId = (call: Call): number => Number(/server[-_]id\s*=\s*(\d+)/.exec(settingsOf(call))?.[1] ?? 1);

function constants(
  call: Call,
  product: Product,
  { user, database, ip }: Wish,
): Readonly<Record<string, Value>> {
  const time = formatTime(call.process.wallTime).slice(0, 19).replace("T", " ");
  const now = product === "postgres" ? `${time}+00` : time;
  const date = time.slice(0, 10);
  const both = {
    null: null,
    true: true,
    false: false,
    "now()": now,
    current_timestamp: now,
    current_date: date,
  };
  if (product === "postgres") {
    const version = `PostgreSQL ${versionOf(call.context, NEWEST.postgres)}`;
    const owner = accountsOf(call, product)[0]?.name ?? user;
    return {
      ...both,
      "version()": version,
      "current_database()": database,
      "pg_is_in_recovery()": sourceOf(call.files, dataOf(call, product))?.runs === true,
      current_user: user,
      "\\owner": owner,
    };
  }
  const version = versionOf(call.context, product === "mysql" ? NEWEST.mysql : NEWEST.mariadb);
  const whole = product === "mysql" ? version : `${version}-MariaDB`;
  const from = `${user}@${ip}`;
  return {
    ...both,
    "current_timestamp()": now,
    "curdate()": date,
    "version()": whole,
    "@@version": whole,
    "database()": database || null,
    "user()": from,
    "current_user()": from,
    "@@hostname": call.context.sandbox.name,
    "@@server_id": serverId(call),
    "@@read_only": 0,
  };
}

function carryOut(call: Call, product: Product, wish: Wish): Reply {
  if (wish.statement === "") return {};
  const { database } = wish;
  const copying = (product === "postgres" ? standBy : replicate)(call, dataOf(call, product), wish.statement);
  if (copying !== undefined) return copying;
  const { reply, accounts } =
    administer(wish.statement, accountsOf(call, product), product !== "postgres") ?? {};
  if (accounts !== undefined) call.files.write(accountFile(call, product), JSON.stringify(accounts));
  if (reply !== undefined) return reply;
  const tables = tablesOf(call, product);
  return run(wish.statement, product !== "postgres", {
    tables,
    database,
    constants: constants(call, product, wish),
  });
}

/** Runs `act`, converting errors to the server's error format. */
function attempt(product: Product, act: () => Reply): Reply {
  try {
    return act();
  } catch (e) {
    const trouble = e instanceof FileError ? new SqlError("disk", [e.message]) : e;
    if (!(trouble instanceof SqlError)) throw e;
    const error = trouble.in(product !== "postgres");
    return { error: product === "mariadb" ? error.replace("MySQL", "MariaDB") : error, at: trouble.at };
  }
}

const FATAL = "FATAL:  ";

/** `prefix` is what the client prints before the message: PostgreSQL's severity, or MySQL's code. */
type Refusal = readonly [reason: Rejection["reason"], prefix: string, message: string];

function refusalOf(
  call: Call,
  product: Product,
  wish: Wish,
  password: string | undefined,
): Refusal | undefined {
  const { user, database, ip } = wish;
  const account = accountsOf(call, product).find(({ name }) => name === user);
  const isThere = database === "" || tablesOf(call, product).has(database);
  if (product === "postgres") {
    const trusts = ip === "localhost" || trustsHosts(call);
    if (!trusts && (account === undefined || account.password !== password))
      return password === undefined
        ? ["credentials", "fe_sendauth: ", "no password supplied"]
        : ["credentials", FATAL, `password authentication failed for user "${user}"`];
    if (account === undefined) return ["credentials", FATAL, `role "${user}" does not exist`];
    return isThere ? undefined : ["database", FATAL, `database "${database}" does not exist`];
  }
  const who = `Access denied for user '${user}'@'${ip}'`;
  if (account === undefined || account.password !== (password ?? ""))
    return ["credentials", "1045 (28000): ", `${who} (using password: ${password ? "YES" : "NO"})`];
  if (!mayUse(account, database)) return ["access", "1044 (42000): ", `${who} to database '${database}'`];
  return isThere ? undefined : ["database", "1049 (42000): ", `Unknown database '${database}'`];
}

/** Logs a rejected login with PostgreSQL's default `log_line_prefix`. Backend processes have synthetic PIDs. */
function logRefusal(call: Call, error: string): void {
  const { wallTime, now } = call.process;
  const time = formatTime(wallTime).slice(0, 19).replace("T", " ");
  const millis = String(Math.floor((wallTime % SECOND) / 1000)).padStart(3, "0");
  const prefix = `${time}.${millis} UTC [${60 + (Math.floor(now / SECOND) % 30_000)}]`;
  call.context.log(`${prefix} ${error}`);
  if (!error.includes("password authentication")) return;
  const rule = `"${dataOf(call, "postgres")}/pg_hba.conf" line 128: "host all all all scram-sha-256"`;
  call.context.log(`${prefix} DETAIL:  Connection matched file ${rule}`);
}

/** Authenticates a client and runs its statement. */
function replyTo(
  call: Call,
  product: Product,
  asked: unknown,
  ip: string,
  onRejection?: (rejection: Rejection) => void,
): Reply {
  const [user = "", database = "", statement = ""] = ["user", "database", "statement"].map((name) =>
    textIn(asked, name),
  );
  const wish = { user, database, statement, ip };
  const password = isRecord(asked) && typeof asked.password === "string" ? asked.password : undefined;
  return attempt(product, () => {
    const refusal = refusalOf(call, product, wish, password);
    if (refusal === undefined) return carryOut(call, product, wish);
    const [reason, prefix, message] = refusal;
    if (prefix === FATAL) logRefusal(call, prefix + message);
    onRejection?.({ reason, message });
    return { error: prefix + message, refused: true };
  });
}

/** Matches statements that read tables. */
const READS = /\b(?:from|show|describe|desc|use)\b|^\\/i;

/** Runs one statement, or sends all data files to a replica. */
export const sqlHandler =
  (product: Product) =>
  ({ method, request, ip, port }: ProgramRequest, call: Call): ProgramResponse => {
    const asked = method === METHOD ? readJson(textIn(request, "body")) : undefined;
    if (!isRecord(asked)) return NO_HTTP;
    const folder = dataOf(call, product);
    let rejection: Rejection | undefined;
    const said = (): Reply =>
      replyTo(call, product, asked, ip === "127.0.0.1" ? "localhost" : ip, (found) => (rejection = found));
    const reply = (): ProgramResponse => ({ ...plain(JSON.stringify(said())), rejection });
    if (asked["copies"] === true)
      return said().refused === true ? reply() : plain(JSON.stringify(snapshotDataFiles(call.files, folder)));
    const statement = textIn(asked, "statement");
    // A PostgreSQL client selects its database when it connects.
    const looks = READS.test(statement) || (product === "postgres" && statement === "");
    const source = looks ? sourceOf(call.files, folder) : undefined;
    if (source?.runs !== true) return reply();
    const { host, ...login } = source;
    const passes = {
      url: `http://${host}:${port}/`,
      method: METHOD,
      body: JSON.stringify({ ...login, copies: true }),
      connectTimeout: SECOND,
      read(text: string): ProgramResponse {
        restoreDataFiles(call.files, folder, text);
        return reply();
      },
    };
    return { status: 200, body: "", passes, otherwise: reply };
  };
