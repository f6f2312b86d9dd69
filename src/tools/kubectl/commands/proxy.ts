/** `kubectl proxy` (kubectl `pkg/cmd/proxy/proxy.go`, `pkg/proxy`): serves the API on a local port. */
import { httpOnly, type ApiRequest, type ApiResponse } from "../../../shared/http/http";
import { compileExpression, type Expression } from "../../../shared/text/expression";
import { type Exchange } from "../../../machine/kernel/connection";
import { Future } from "../../../machine/kernel/future";
import type { Task } from "../../../machine/kernel/task";
import type { Command } from "../cli/command";
import { fail, Failure } from "../cli/failure";
import { resolvePath } from "../config/paths";
import type { Context } from "../context";

const LOCALHOST = "127.0.0.1";
const REJECTED_PATHS =
  "^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach,^/api/.*/nodes/.*/proxy/(exec|attach|portForward|run)(/|$)";
const TEXT = { "content-type": "text/plain; charset=utf-8" } as const;

export const proxy: Command = {
  name: "proxy",
  group: "debug",
  summary: "Serves the API on a local port",
  usage: "proxy [--port=PORT] [--www=static-dir] [--www-prefix=prefix] [--api-prefix=prefix]",
  examples: ["kubectl proxy --port=8080 &"],
  flags: [
    {
      name: "accept-hosts",
      type: "string",
      default: "^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$",
      help: "Pattern for the hosts to accept.",
    },
    { name: "accept-paths", type: "string", default: "^.*", help: "Pattern for the paths to accept." },
    { name: "address", type: "string", default: LOCALHOST, help: "Address to serve on." },
    { name: "api-prefix", type: "string", default: "/", help: "Path prefix of the proxied API." },
    { name: "append-server-path", type: "bool", help: "Add the server URL's path to each request." },
    { name: "disable-filter", type: "bool", help: "Disable request filtering." },
    { name: "keepalive", type: "duration", help: "Keep-alive period of connections." },
    { name: "port", short: "p", type: "int", default: "8001", help: "Port to serve on; 0 for any." },
    {
      name: "reject-methods",
      type: "string",
      default: "^$",
      help: "Pattern for the HTTP methods to reject.",
    },
    {
      name: "reject-paths",
      type: "string",
      default: REJECTED_PATHS,
      help: "Pattern for the paths to reject.",
    },
    { name: "www", short: "w", type: "string", help: "Directory of static files to serve." },
    {
      name: "www-prefix",
      short: "P",
      type: "string",
      default: "/static/",
      help: "Path prefix of the static files.",
    },
  ],
  *run(context) {
    const { flags, io } = context;
    const { process } = io;
    const { host, ip, kernel } = process;
    const address = flags.string("address");
    let port = flags.int("port");
    while (port === 0) port = kernel.rng("local ports").between(32_768, 60_999);
    const taken = host.listener(ip, port) !== undefined;
    if (taken || ![LOCALHOST, "0.0.0.0", "localhost", ip].includes(address)) {
      const why = taken ? "address already in use" : "cannot assign requested address";
      throw fail(`listen tcp ${address}:${port}: bind: ${why}`);
    }
    const server = new ApiProxy(context);
    process.listenRelay(port, {
      addresses: [address],
      onConnect: (_connection, accept) => accept(),
      onRequest: httpOnly((exchange) => void process.spawn("request", server.serve(exchange))),
    });
    context.out(`Starting to serve on ${address === "0.0.0.0" ? "[::]" : address}:${port}\n`);
    yield* new Future<void>(kernel);
    return 0;
  },
};

class ApiProxy {
  readonly #context: Context;
  readonly #accepts: (method: string, path: string, host: string) => boolean;

  constructor(context: Context) {
    const { flags } = context;
    this.#context = context;
    const [rejectedPaths, rejectedMethods, paths, hosts] = (
      ["reject-paths", "reject-methods", "accept-paths", "accept-hosts"] as const
    ).map((flag) => expressions(flags.string(flag)));
    const has = (list: readonly Expression[] | undefined, text: string): boolean =>
      list?.some((e) => e.test(text)) === true;
    this.#accepts = (method, path, host) =>
      flags.bool("disable-filter") ||
      (!has(rejectedPaths, path) && !has(rejectedMethods, method) && has(paths, path) && has(hosts, host));
  }

  *serve(exchange: Exchange): Task {
    const request = exchange.request as ApiRequest;
    const { host = "", ...headers } = request.headers;
    const prefix = withSlash(this.#context.flags.string("api-prefix"));
    const file = this.#fileFor(request.path);
    if (file !== undefined) exchange.respond(file);
    else if (!request.path.startsWith(prefix)) exchange.respond(plain(404, "404 page not found\n"));
    else {
      // Do not strip a prefix that starts with /api.
      const path = prefix.startsWith("/api") ? request.path : `/${request.path.slice(prefix.length)}`;
      if (this.#accepts(request.method, path, host.replace(/:\d+$/, "")))
        yield* this.#pass(exchange, { ...request, path, headers });
      else exchange.respond(plain(403, "Forbidden\n"));
    }
  }

  *#pass(exchange: Exchange, request: ApiRequest): Task {
    try {
      const { response, exchange: upstream } = yield* this.#context.rest.pass(request);
      if (!upstream.streaming) {
        exchange.respond(response);
        return;
      }
      exchange.closed.addWaiter({ settled: () => upstream.cancel() });
      exchange.begin(response);
      yield* upstream.pipeTo(exchange);
      exchange.end();
    } catch (e) {
      if (!(e instanceof Failure)) throw e;
      exchange.respond(plain(502, `${e.message}\n`));
    }
  }

  /** Serves a static file from `--www`. Returns undefined for other paths. */
  #fileFor(path: string): ApiResponse | undefined {
    const { flags, io } = this.#context;
    const folder = flags.string("www");
    const prefix = withSlash(flags.string("www-prefix"));
    if (folder === "" || !path.startsWith(prefix)) return undefined;
    const name = resolvePath(io, `${folder}/${path.slice(prefix.length)}`.replaceAll(/\/\.\.(?=\/|$)/g, ""));
    const text = io.files.read(name) ?? io.files.read(`${name}/index.html`);
    return text === undefined ? plain(404, "404 page not found\n") : plain(200, text);
  }
}

const plain = (status: number, body: string): ApiResponse => ({ status, headers: TEXT, body });
const withSlash = (prefix: string): string => (prefix.endsWith("/") ? prefix : `${prefix}/`);

function expressions(list: string): readonly Expression[] {
  return list.split(",").map((text) => compileExpression(text));
}
