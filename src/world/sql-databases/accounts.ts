/** SQL accounts and the statements that manage them. Privileges are per database, not per table or operation. */
import type { Reply } from "./place";

export interface Account {
  readonly name: string;
  readonly password: string;
  /** The comma-separated databases that the account may use, or empty for all. */
  readonly only: string;
}

/** The database that every MySQL account can read. */
const OPEN = "information_schema";
/** Only this many leading characters of a statement are searched for the account name. */
const LONGEST_HEAD = 1000;
const NAME = String.raw`["'\x60]?([\w.$-]+)["'\x60]?(?:@\S+)?`;
const CHANGE = new RegExp(
  String.raw`^\s*(create|alter|drop)\s+(?:user|role)\s+(if\s+(?:not\s+)?exists\s+)?${NAME}`,
  "i",
);
const GRANT = new RegExp(String.raw`^\s*(grant|revoke)\s[^]*?\son\s+([^]+?)\s+(?:to|from)\s+${NAME}`, "i");
const PASSWORD = /\b(?:password|identified\s+(?:with\s+\S+\s+)?by)\s+(['"])(.*?)\1/i;

export const mayUse = ({ only }: Account, database: string): boolean =>
  only === "" || database === "" || only.split(",").includes(database);

interface AccountStatementResult {
  readonly reply: Reply;
  readonly accounts?: readonly Account[];
}

/** Handles `\du` and `SELECT user, host FROM mysql.user`. The first account is the superuser. */
function list(statement: string, all: readonly Account[], isMysql: boolean): Reply | undefined {
  if (!isMysql) {
    if (!/^\s*\\du\+?\s*$/.test(statement)) return undefined;
    const mighty = "Superuser, Create role, Create DB, Replication, Bypass RLS";
    const rows = all.map(({ name }, i) => [name, i === 0 ? mighty : ""]);
    return { title: "List of roles", columns: ["Role name", "Attributes"], rows, footer: "" };
  }
  const columns = /^\s*select\s+((?:user|host)(?:\s*,\s*(?:user|host))?)\s+from\s+mysql\.user\s*$/i
    .exec(statement)?.[1]
    ?.split(/\s*,\s*/);
  const rows = all.map(({ name }) => (columns ?? []).map((column) => (/user/i.test(column) ? name : "%")));
  return columns && { columns, rows };
}

/** Executes an account management statement. Returns undefined for other statements. */
export function administer(
  statement: string,
  all: readonly Account[],
  isMysql: boolean,
): AccountStatementResult | undefined {
  if (isMysql && /^\s*flush\s+privileges\b/i.test(statement)) return { reply: { changed: 0 } };
  const listed = list(statement, all, isMysql);
  if (listed !== undefined) return { reply: listed };
  const head = statement.replaceAll(/\s+/g, " ").slice(0, LONGEST_HEAD);
  const found = CHANGE.exec(head) ?? GRANT.exec(head);
  if (found === null) return undefined;
  const [, word = "", more, name = ""] = found;
  const verb = word.toUpperCase();
  const known = all.find((one) => one.name === name);
  const others = all.filter((one) => one !== known);
  const password = PASSWORD.exec(statement)?.[2] ?? known?.password ?? "";
  const isRight = verb === "GRANT" || verb === "REVOKE";
  const reply = { changed: 0, tag: isRight ? verb : `${verb} ROLE` };
  if (verb === "CREATE" && known === undefined)
    return { reply, accounts: [...all, { name, password, only: isMysql ? OPEN : "" }] };
  if (verb === "CREATE" || known === undefined) {
    if ((!isRight && more !== undefined) || (!isMysql && /^public$/i.test(name))) return { reply };
    if (!isMysql)
      return { reply: { error: `role "${name}" ${known ? "already exists" : "does not exist"}` } };
    const error = isRight
      ? "1410 (42000): You are not allowed to create a user with GRANT"
      : `1396 (HY000): Operation ${verb} USER failed for '${name}'@'%'`;
    return { reply: { error } };
  }
  if (verb === "DROP") return { reply, accounts: others };
  const only = isRight && isMysql ? rightsOf(known, more ?? "", verb === "GRANT") : known.only;
  return { reply, accounts: all.map((one) => (one === known ? { name, password, only } : one)) };
}

/** @param on `shop.*`, or `*.*` for all */
function rightsOf({ only }: Account, on: string, isGiven: boolean): string {
  const [database = ""] = on.replaceAll("`", "").split(".");
  if (database === "*") return isGiven ? "" : OPEN;
  if (only === "") return only;
  const others = only.split(",").filter((one) => one !== database);
  return [...new Set([OPEN, ...others, ...(isGiven ? [database] : [])])].join(",");
}
