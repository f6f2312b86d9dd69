/** Node's built-in modules and Express, for interpreted programs. */
import { html, JSON_TYPE } from "../../kit/responses";
import { queryOf } from "../../kit/api";
import { SECOND } from "../../kit/kernel";
import type { ProgramResponse, ProgramRequest } from "../../kit/runtime";
import { own, resolvePath } from "../../kit/shared";
import { unixTime } from "../../kit/shell";
import { findPage } from "../../kit/site";
import { Bulk } from "./bulk";
import { INSPECT, nodeFiles } from "./node-files";
import { FOREVER, LOAD } from "./statements";
import {
  action,
  UNSUPPORTED,
  bounded,
  data,
  filled,
  invoke,
  joined,
  jsonOf,
  textOf,
  thing,
  Thing,
  type Act,
  type Value,
} from "./values";
import { Exit, routeFor, SERVES, type Route, type ProgramEnvironment } from "./environment";

export const NEWEST_NODE = "24.12.0";
const HTML = "text/html; charset=utf-8";

/** Runs a request handler. Handlers that leave the response open are unsupported. */
function handle(
  world: ProgramEnvironment,
  handler: Value,
  asked: ProgramRequest,
  parts: ReadonlyMap<string, string> = new Map(),
): ProgramResponse {
  const headers: Record<string, string> = {};
  const made = { body: "", isEnded: false };
  const set: Act = ([name, value]) => {
    const all = name instanceof Thing ? [...name.fields] : [[textOf(name), value] as const];
    for (const [key, one] of all) headers[key.toLowerCase()] = textOf(one);
    return response;
  };
  const status: Act = ([code, more], named) => {
    response.fields.set("statusCode", code);
    return more instanceof Thing ? set([more], named) : response;
  };
  const end = (text: Value, type?: string): Value => {
    if (type !== undefined) headers["content-type"] ??= type;
    made.body = bounded(made.body + textOf(text ?? ""));
    made.isEnded = true;
    return response;
  };
  const json = (value: Value): Value => end(jsonOf(value), JSON_TYPE["content-type"]);
  const response: Thing = thing({
    statusCode: 200,
    status,
    writeHead: status,
    set,
    setHeader: set,
    write: ([text]) => void (made.body = bounded(made.body + textOf(text))),
    end: ([text]) => end(text),
    json: ([value]) => json(value),
    send: ([value]) => (typeof value === "object" ? json(value) : end(value, HTML)),
    sendFile: ([name]) => end(world.read(name), HTML),
    sendStatus: (args, named) => status(args, named) && end(args[0] === 200 ? "OK" : ""),
  });
  const ip = `::ffff:${asked.ip}`;
  const socket = thing({ remoteAddress: ip });
  const [query, sent] = [asked.query, asked.headers].map((all) => data(Object.entries(all)));
  const { method, path, text: url } = asked;
  const request = thing({
    method,
    path,
    url,
    ip,
    socket,
    connection: socket,
    query,
    headers: sent,
    params: data(parts),
  });
  invoke(handler, [request, response]);
  if (!made.isEnded) throw UNSUPPORTED;
  return { status: Number(textOf(response.fields.get("statusCode"))), headers, body: made.body };
}

function server(world: ProgramEnvironment, answer: (asked: ProgramRequest) => ProgramResponse): Thing {
  const made: Thing = thing({
    listen(args) {
      const [port, host] = args;
      world.listen(port, host, answer);
      const then = args.at(-1);
      if (then instanceof Thing) world.soon.push(then);
      return made;
    },
    address: () => thing({ address: "::", port: world.server?.port }),
    close: ([then]) => (then === undefined ? undefined : invoke(then, [])),
  });
  return made;
}

function express(world: ProgramEnvironment): Thing {
  const routes: Route[] = [];
  const folders: string[] = [];
  const route =
    (...methods: readonly string[]): Act =>
    ([path, handler, ...more]) => {
      if (more.length > 0 || handler === undefined) throw UNSUPPORTED;
      return void routes.push({ methods, path: textOf(path), handler });
    };
  const answer = (asked: ProgramRequest): ProgramResponse => {
    for (const folder of folders) {
      const page = findPage(world.call.files, folder, asked.path, ["index.html"]);
      if (page.kind === "page")
        return { status: 200, headers: { "content-type": page.type ?? HTML }, body: page.text };
    }
    const found = routeFor(routes, asked);
    if (found === undefined) return html(`<pre>Cannot ${asked.method} ${asked.path}</pre>\n`, 404);
    return handle(world, found.handler, asked, found.parts);
  };
  return thing({
    ...Object.fromEntries(["get", "post", "put", "delete"].map((name) => [name, route(name.toUpperCase())])),
    all: route(),
    // The only supported middleware is static file serving and body parsing.
    use([what]) {
      if (typeof what !== "string" && what !== null) throw UNSUPPORTED;
      if (what !== null) folders.push(what);
      return undefined;
    },
    listen: server(world, answer).fields.get("listen"),
  });
}

/** Path and query fields for `new URL` and `url.parse`. */
function address(text: Value, isQueryRead?: Value): Thing {
  const [, pathname, search = ""] = /^(?:\w+:\/\/[^/]*)?(\/[^?#]*)(?:\?([^#]*))?/.exec(textOf(text)) ?? [];
  if (pathname === undefined) throw UNSUPPORTED;
  const query = data(Object.entries(queryOf(search).query));
  return thing({
    pathname,
    query: isQueryRead === true ? query : search || null,
    searchParams: thing({
      get: ([name]) => query.fields.get(textOf(name)) ?? null,
      has: ([name]) => query.fields.has(textOf(name)),
    }),
  });
}

const rounding =
  (round: (value: number) => number): Act =>
  ([value]) =>
    round(Number(textOf(value)));

function moduleOf(world: ProgramEnvironment, name: string): Thing {
  const modules: Readonly<Record<string, () => Thing>> = {
    http: () =>
      thing({ createServer: ([handler]) => server(world, (asked) => handle(world, handler, asked)) }),
    os: () =>
      thing({ hostname: () => world.hostname, platform: () => "linux", arch: () => "x64", EOL: "\n" }),
    path: () =>
      thing({
        join: (parts) =>
          resolvePath(
            world.call.cwd,
            joined(
              parts.map((one) => textOf(one)),
              "/",
            ),
          ),
      }),
    fs: () => nodeFiles(world),
    url: () => thing({ URL: ([text]) => address(text), parse: ([text, isRead]) => address(text, isRead) }),
    express: () =>
      thing({ static: ([folder]) => world.path(folder), json: () => null, urlencoded: () => null }, () =>
        express(world),
      ),
  };
  const make = own(modules, name.replace(/^node:/, ""));
  if (make === undefined) throw UNSUPPORTED;
  return make();
}

/** The global variables. @param folder the script's directory */
export function nodeNames(world: ProgramEnvironment, folder: string): Thing {
  const { variables, words } = world.call;
  const log: Act = (args) => {
    const [first = "", ...rest] = args.map((one) => (one instanceof Thing && one.fields.get(INSPECT)) || one);
    const head = filled(textOf(first), rest, false);
    return world.printLine(joined([head, ...rest.map((one) => textOf(one))], " "));
  };
  const date: Act = (args) => {
    if (args.length > 0) throw UNSUPPORTED;
    return thing({ toISOString: () => world.time.replace("Z", ".000Z") });
  };
  const exit: Act = ([code]) => {
    throw new Exit(code ?? process.fields.get("exitCode"));
  };
  const process: Thing = thing({
    env: data(variables),
    argv: words,
    platform: "linux",
    version: `v${variables.get("NODE_VERSION") ?? NEWEST_NODE}`,
    uptime: () => (world.call.process.now + world.ahead - world.begun) / SECOND,
    on: ([signal, handler]) => {
      if (signal === "SIGTERM") world.onTerm = handler;
    },
    exit,
  });
  const isOver = (): boolean => world.server === undefined && world.turns.length === 0;
  world.soon.push(action((...none) => process.fields.has("exitCode") && isOver() && exit(...none)));
  return thing({
    true: true,
    false: false,
    null: null,
    undefined,
    __dirname: folder,
    [LOAD]: ([name]) => moduleOf(world, textOf(name)),
    module: thing({}),
    console: thing({ log, info: log, warn: log, error: log }),
    JSON: thing({ stringify: ([value]) => jsonOf(value) }),
    Date: thing({ now: () => Math.floor(unixTime(world.now) * 1000) }, date),
    [FOREVER]([body]) {
      // A real server would block its event loop from here on.
      if (world.pause === undefined || !isOver()) throw UNSUPPORTED;
      const turn = (): number => (invoke(body, []), 0);
      world.turns.push({ first: turn(), turn });
      throw SERVES;
    },
    Math: thing({ floor: rounding(Math.floor), ceil: rounding(Math.ceil), round: rounding(Math.round) }),
    URL: ([text]) => address(text),
    Number: ([value]) => Number(textOf(value)),
    parseInt: ([value]) => Number.parseInt(textOf(value), 10),
    Buffer: thing({ alloc: ([size]) => new Bulk(size) }),
    setInterval([act, every]) {
      const first = Number(textOf(every)) / 1000;
      return void world.turns.push({ first, turn: () => (invoke(act, []), first) });
    },
    String: ([value]) => textOf(value),
    process,
  });
}
