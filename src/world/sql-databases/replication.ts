/**
 * SQL replication. Real servers stream each change; here a replica fetches the data on each read, with the same
 * effect.
 */
import type { Call } from "../kit/runtime";
import { isRecord, readJson, textIn } from "../kit/shared";
import type { Folders } from "../kit/shell";
import type { Reply } from "./place";

/** File that records a replica's source. */
const NOTE = "replication.json";
const SETTINGS = "/etc/mysql/conf.d";

/** A server's settings as text, command line first. */
export function settingsOf({ words, files }: Pick<Call, "words" | "files">): string {
  const texts = (files.list(SETTINGS) ?? []).map((name) => files.read(`${SETTINGS}/${name}`) ?? "");
  return [...words, ...texts].join("\n");
}

export interface Source {
  readonly host: string;
  readonly user: string;
  readonly password: string;
  /** True once replication has been started. */
  readonly runs: boolean;
}

/** The replication source recorded in a data folder. */
export function sourceOf(files: Folders, folder: string): Source | undefined {
  const kept = readJson(files.read(`${folder}/${NOTE}`) ?? "");
  if (!isRecord(kept)) return undefined;
  const [host = "", user = "", password = ""] = ["host", "user", "password"].map((key) => textIn(kept, key));
  return { host, user, password, runs: kept["runs"] === true };
}

export function noteSource(files: Folders, folder: string, source: Source): void {
  files.write(`${folder}/${NOTE}`, JSON.stringify(source));
}

/** Reads all data files except server-specific ones. */
export function snapshotDataFiles(files: Folders, folder: string): Record<string, string> {
  const made: Record<string, string> = {};
  const look = (path: string): void => {
    for (const name of files.list(`${folder}/${path}`) ?? []) {
      if (name.endsWith("/")) look(`${path}${name}`);
      else if (name !== NOTE) made[`${path}${name}`] = files.read(`${folder}/${path}${name}`) ?? "";
    }
  };
  look("");
  return made;
}

const TABLES = /\.table$/;

/** Restores another server's snapshot, deleting tables that it no longer contains. */
export function restoreDataFiles(files: Folders, folder: string, text: string): void {
  const given = readJson(text);
  if (!isRecord(given) || given["refused"] === true) return;
  for (const path of Object.keys(snapshotDataFiles(files, folder)))
    if (TABLES.test(path) && given[path] === undefined) files.remove(`${folder}/${path}`);
  for (const [path, content] of Object.entries(given))
    if (typeof content === "string" && files.read(`${folder}/${path}`) !== content)
      files.write(`${folder}/${path}`, content);
}

const WRITES = /^\s*(?:insert|update|delete|replace|create|drop|alter|truncate)\b/i;
const READ_ONLY = /^\s*super[-_]read[-_]only\b(?!\s*=\s*(?:0|off))/im;

/** A PostgreSQL standby rejects writes until promoted. Returns undefined for statements that run normally. */
export function standBy({ files }: Call, folder: string, statement: string): Reply | undefined {
  const source = sourceOf(files, folder);
  if (source?.runs !== true) return undefined;
  if (/^\s*select\s+pg_promote\s*\(/i.test(statement)) {
    noteSource(files, folder, { ...source, runs: false });
    return { columns: ["pg_promote"], rows: [["t"]] };
  }
  const [, what = ""] = /^\s*((?:create|drop|alter)\s+\w+|\w+)/i.exec(statement) ?? [];
  const error = `cannot execute ${what.toUpperCase()} in a read-only transaction`;
  return WRITES.test(statement) ? { error } : undefined;
}

/** Executes a MySQL replication statement. Returns undefined for other statements. */
export function replicate(call: Call, folder: string, statement: string): Reply | undefined {
  const { files } = call;
  const known = sourceOf(files, folder);
  const note = (source: Source): Reply => {
    noteSource(files, folder, source);
    return { changed: 0 };
  };
  if (/^\s*change\s+(?:master|replication\s+source)\s+to\b/i.test(statement)) {
    const said = (what: string): string | undefined =>
      new RegExp(`(?:master|source)_${what}\\s*=\\s*'([^']*)'`, "i").exec(statement)?.[1];
    const { host = "", user = "", password = "" } = known ?? {};
    return note({
      host: said("host") ?? host,
      user: said("user") ?? user,
      password: said("password") ?? password,
      runs: false,
    });
  }
  const [, order] = /^\s*(start|stop|reset)\s+(?:slave|replica)\b/i.exec(statement) ?? [];
  if (order !== undefined) {
    if (known === undefined)
      return {
        error:
          "1200 (HY000): The server is not configured as slave; fix in config file or with CHANGE MASTER TO",
      };
    return note({ ...known, runs: order.toLowerCase() === "start" });
  }
  if (/^\s*show\s+(?:slave|replica)\s+status\b/i.test(statement)) return statusOf(known);
  if (WRITES.test(statement) && READ_ONLY.test(settingsOf(call))) {
    const option = "The MySQL server is running with the --super-read-only option";
    return { error: `1290 (HY000): ${option} so it cannot execute this statement` };
  }
  return undefined;
}

function statusOf(source: Source | undefined): Reply {
  if (source === undefined) return { columns: [], rows: [] };
  const runs = source.runs ? "Yes" : "No";
  const facts: Readonly<Record<string, string>> = {
    Slave_IO_State: source.runs ? "Waiting for master to send event" : "",
    Master_Host: source.host,
    Master_User: source.user,
    Master_Port: "3306",
    Slave_IO_Running: runs,
    Slave_SQL_Running: runs,
    Seconds_Behind_Master: "0",
  };
  return { columns: Object.keys(facts), rows: [Object.values(facts)] };
}
