/** `opa`, on a machine or in its image: runs a server or checks policy syntax. */
import { formatTime } from "../kit/api";
import { keyPairAt } from "../kit/certificates";
import { Future, type RequestHandler, type Task } from "../kit/kernel";
import type { Call } from "../kit/runtime";
import { isRecord, resolvePath, tryGoFlags, type GoFlags } from "../kit/shared";
import type { ShellProgram } from "../kit/shell";
import { jsonOf } from "./rego/values";
import { addPolicy, handleOpaRequest, type Store } from "./server";

type Io = Pick<Call, "process" | "cwd" | "files" | "out" | "err">;

const NEWEST = "1.12.1";
const FLAGS = "server,s v0-compatible addr,a= tls-cert-file= tls-private-key-file=";
/** Flags that affect only logging. */
const LOGGING = /^(?:-v|--log-\w+=.*|--set=\w+\.console=.*)$/;

const fail = (io: Io, why: string): number => (io.err(`${why}\n`), 1);

function* serve(io: Io, store: Store, given: GoFlags, usual: string, end: Future<void>): Task<number> {
  const { process } = io;
  const cert = given.value("tls-cert-file");
  const pair =
    cert === undefined
      ? undefined
      : keyPairAt(io.files, cert, given.value("tls-private-key-file") ?? "", io.cwd);
  if (typeof pair === "string") return fail(io, `error: ${pair}`);
  const addrs = given.has("addr") ? given.all("addr") : [usual];
  io.err(
    `${jsonOf({ addrs, level: "info", msg: "Initializing server.", time: formatTime(process.wallTime) })}\n`,
  );
  const accept: RequestHandler = (exchange) => {
    const [status, said = ""] = handleOpaRequest(store, isRecord(exchange.request) ? exchange.request : {});
    const body = typeof said === "string" ? said : `${jsonOf(said, status < 400 ? 0 : 2)}\n`;
    exchange.respond({ status, headers: { "content-type": "application/json" }, body });
  };
  for (const addr of addrs) {
    const port = Number(/:(\d{1,5})$/.exec(addr)?.[1] ?? 0);
    if (port < 1 || port > 65_535) return fail(io, `error: listen tcp: address ${addr}: invalid port`);
    if (process.host.isTaken(process.ip, port))
      return fail(io, `error: listen tcp ${addr}: bind: address already in use`);
    process.listen(port, accept, addr.startsWith("http://") ? undefined : pair, [addr]);
  }
  yield* end;
  return 0;
}

/**
 * @param end stops the server
 * @returns the exit code, or undefined if the command is not modeled
 */
export function* opa(
  io: Io,
  args: readonly string[],
  tag: string,
  end: Future<void>,
): Task<number | undefined> {
  const version = /^v?(\d[\d.]*)/.exec(tag)?.[1] ?? NEWEST;
  const words = args.filter((arg) => !LOGGING.test(arg));
  const given = tryGoFlags(words, FLAGS);
  const [verb = "", ...paths] = given.rest;
  if (verb === "version") return (io.out(`Version: ${version}\n`), 0);
  const isKnown = verb === "run" ? given.has("server") : /^(?:test|check)$/.test(verb) && paths.length > 0;
  if (!isKnown || given.problem !== undefined || paths.some((path) => !path.endsWith(".rego")))
    return undefined;
  const isOld = version.startsWith("0.");
  const store: Store = { policies: new Map(), data: {}, isStrict: !isOld && !given.has("v0-compatible") };
  for (const path of paths) {
    const text = io.files.read(resolvePath(io.cwd, path));
    const failed = "1 error occurred during loading:";
    if (text === undefined) return fail(io, `${failed} stat ${path}: no such file or directory`);
    if (/^test_/m.test(text)) return undefined;
    const wrong = addPolicy(store, path, text);
    if (wrong !== undefined)
      return fail(io, `${failed} ${path}:${wrong.row}: rego_parse_error: ${wrong.message}`);
  }
  return verb === "run" ? yield* serve(io, store, given, isOld ? ":8181" : "localhost:8181", end) : 0;
}

/** On a machine, the version is that of the downloaded binary. */
export const downloadedOpa: ShellProgram = function* (io) {
  const called = io.process.commandLine?.().split(" ")[0] ?? "";
  const file = io.files.read(resolvePath("/usr/local/bin", called)) ?? "";
  const code = yield* opa(io, io.args, file.split(" ")[2] ?? "", new Future<void>(io.process.kernel));
  return (
    code ?? fail(io, "opa: not modelled. Here: run -s, check FILE.rego, test FILE.rego (no test_ rules)")
  );
};
