/** busybox's `httpd -f -p 8080 -h /www`: serves the files of a folder. */
import { resolvePath } from "../../../shared/text/path";
import { textIn } from "../../../shared/data/record";
import type { ApiResponse } from "../../../shared/http/http";
import type { Exchange } from "../../kernel/connection";
import { Future } from "../../kernel/future";
import type { Task } from "../../kernel/task";
import type { ShellIo } from "../shell/shell-io";
import { reportToolError, unsupported } from "./inputs";
import { options } from "./options";

function pageAt({ files }: ShellIo, home: string, urlPath: string): ApiResponse {
  const path = resolvePath(home, `.${resolvePath("/", urlPath.replace(/\?.*/s, ""))}`);
  const file = files.isFolder(path) ? resolvePath(path, "index.html") : path;
  const body = files.read(file);
  const type = body === undefined || /\.html?$/.test(file) ? "text/html" : "text/plain";
  const headers = { "content-type": type };
  return body === undefined
    ? { status: 404, headers, body: "<H1>404 Not Found</H1>\n" }
    : { status: 200, headers, body };
}

export function* httpd(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "fv", values: "ph" });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const { process } = io;
  const port = Number(/(?:^|:)(\d{1,5})$/.exec(opts.value("p") ?? "80")?.[1] ?? 0);
  const home = resolvePath(io.cwd, opts.value("h") ?? ".");
  if (port < 1 || port > 65_535) return reportToolError(io, `bad address '${opts.value("p")}'`);
  if (!io.files.isFolder(home))
    return reportToolError(io, `can't change directory to '${opts.value("h")}': No such file or directory`);
  if (process.host.isTaken(process.ip, port)) return reportToolError(io, "bind: Address already in use");
  const serve = (exchange: Exchange): void => {
    const page = pageAt(io, home, textIn(exchange.request, "path") ?? "/");
    if (opts.has("v") && opts.has("f"))
      io.err(`[::ffff:${exchange.connection.source}]: response:${page.status}\n`);
    exchange.respond(page);
  };
  process.listen(port, serve, undefined, [opts.value("p")]);
  // Without -f, keep serving in the background until the container exits.
  if (!opts.has("f")) return 0;
  try {
    yield* new Future<void>(process.kernel);
  } finally {
    process.unlisten(port);
  }
  return 0;
}
