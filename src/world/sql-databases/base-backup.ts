/** pg_basebackup: copies a PostgreSQL server's data to initialize a standby. */
import type { Executable } from "../kit/runtime";
import { resolvePath } from "../kit/shared";
import { options, type Folders } from "../kit/shell";
import { loginToPostgres, noPostgres } from "./psql";
import { noteSource, restoreDataFiles } from "./replication";
import { sendStatement } from "./client";

const FOLDERS =
  "base global pg_commit_ts pg_dynshmem pg_logical pg_multixact pg_notify pg_replslot pg_serial pg_snapshots " +
  "pg_stat pg_stat_tmp pg_subtrans pg_tblspc pg_twophase pg_wal pg_xact";

/** Creates the standard subdirectories of the data directory. Only `base` is populated. */
export function layOut(files: Folders, data: string): void {
  for (const name of FOLDERS.split(" "))
    if (!files.isFolder(`${data}/${name}`)) files.mkdir(`${data}/${name}`);
}

const RULES = {
  flags: "RPvwWCz",
  values: "dhpUDXFSc",
  long: {
    pgdata: "D",
    host: "h",
    port: "p",
    username: "U",
    dbname: "d",
    "write-recovery-conf": "R",
    progress: "P",
    verbose: "v",
    "wal-method": "X",
    format: "F",
    slot: "S",
    "create-slot": "C",
    checkpoint: "c",
    "no-password": "w",
  },
} as const;

export const baseBackup: Executable = function* (call) {
  const fail = (why: string): number => {
    call.err(`pg_basebackup: error: ${why}\n`);
    return 1;
  };
  const given = options(call.words.slice(1), RULES);
  if (given.problem !== undefined) return fail(given.problem);
  if (given.value("F")?.startsWith("t") === true) return fail("the format tar is not simulated");
  const named = given.value("D") ?? "";
  if (named === "") return fail("must specify output directory or backup target");
  const folder = resolvePath(call.cwd, named);
  if ((call.files.list(folder) ?? []).length > 0) return fail(`directory "${named}" exists but is not empty`);
  const login = { ...loginToPostgres(call, given), database: "" };
  const copy = yield* sendStatement(call, login, "", true);
  const why = typeof copy === "string" ? copy : copy.error;
  if (why !== undefined) {
    call.err(noPostgres(login, why, "pg_basebackup"));
    return 1;
  }
  restoreDataFiles(call.files, folder, JSON.stringify(copy));
  layOut(call.files, folder);
  const { host, user, password = "" } = login;
  if (given.has("R")) noteSource(call.files, folder, { host, user, password, runs: true });
  if (given.has("P")) call.err("23652/23652 kB (100%), 1/1 tablespace\n");
  return 0;
};
