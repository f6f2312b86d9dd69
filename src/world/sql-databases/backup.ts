/** Percona XtraBackup, and the tools that stream its backups between pods. */
import { plain } from "../kit/responses";
import { debian, type Entry } from "../kit/entry";
import { SECOND } from "../kit/kernel";
import { MIB, namesOf, type Executable } from "../kit/runtime";
import { isRecord, own, readJson } from "../kit/shared";
import { fetchUrl, options } from "../kit/shell";
import { mysql } from "./mysql";
import { snapshotDataFiles, sourceOf } from "./replication";

const DATA = "/var/lib/mysql";
const BEGIN = "MASTER_LOG_FILE='mysql-bin.000003', MASTER_LOG_POS=154";

/** `--backup` streams all files to stdout. `--prepare` readies them for use. */
const xtrabackup: Executable = function* (call) {
  yield SECOND;
  if (call.words.includes("--backup")) {
    const files = snapshotDataFiles(call.files, DATA);
    files["xtrabackup_binlog_info"] = "mysql-bin.000003\t154\n";
    // A clone of a replica replicates from that replica's source.
    if (sourceOf(call.files, DATA) !== undefined)
      files["xtrabackup_slave_info"] = `CHANGE MASTER TO ${BEGIN};\n`;
    call.out(`${JSON.stringify(files)}\n`);
  }
  call.err("completed OK!\n");
  return 0;
};

/** `xbstream -x -C FOLDER`: extracts a stream into a directory. */
const xbstream: Executable = function* ({ words, files, input, err }) {
  const folder = options(words.slice(1), { flags: "xcv", values: "C" }).value("C") ?? DATA;
  const given = readJson((yield* input.line()) ?? "");
  if (!isRecord(given)) {
    err("xbstream: unexpected end of file\n");
    return 1;
  }
  for (const [path, text] of Object.entries(given)) files.write(`${folder}/${path}`, String(text));
  return 0;
};

const SPOKEN = "/tmp/ncat";

/** `ncat HOST PORT` prints the received data. `ncat --listen PORT -c COMMAND` serves a command's output. */
const ncat: Executable = function* (call) {
  const { process, words, files } = call;
  const long = {
    listen: "l",
    "keep-open": "k",
    "send-only": "s",
    "recv-only": "r",
    "max-conns": "m",
    "sh-exec": "c",
  };
  const given = options(words.slice(1), { flags: "lksrv", values: "mcpw", long });
  const port = Number(given.rest.at(-1));
  const command = given.value("c");
  if (given.has("l") && command !== undefined) {
    process.listen(
      port,
      (exchange) => {
        process.spawn(
          "ncat",
          (function* say() {
            yield* call.run(["sh", "-c", `${command} > ${SPOKEN}`]);
            exchange.respond({ ...plain(files.read(SPOKEN) ?? ""), headers: {} });
          })(),
        );
      },
      undefined,
      [given.rest.at(-2)],
    );
    for (;;) yield 3600 * SECOND;
  }
  const [host = ""] = given.rest;
  const names = namesOf(call);
  const url = { scheme: "http", host, port, path: "/" } as const;
  const outcome = yield* fetchUrl(process, { url }, { names, timeout: 60 * SECOND });
  if (!outcome.ok) {
    const why =
      own({ "unknown-host": "Name or service not known." }, outcome.failure) ?? "Connection refused.";
    call.err(`Ncat: ${why}\n`);
    return 1;
  }
  call.out(outcome.body);
  return 0;
};

export const BACKUPS: readonly Entry[] = [
  {
    names: "gcr.io/google-samples/xtrabackup percona/percona-xtrabackup",
    tags: "any",
    base: [debian],
    size: 90 * MIB,
    tools: "debian",
    cmd: ["bash"],
    programs: { xtrabackup, xbstream, ncat, mysql: mysql(false) },
  },
];
