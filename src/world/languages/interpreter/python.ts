/** Parts of Python's standard library and Flask, for interpreted programs. */
import { html } from "../../kit/responses";
import type { ProgramResponse, ProgramRequest } from "../../kit/runtime";
import { own } from "../../kit/shared";
import { dateText, unixTime } from "../../kit/shell";
import { Bulk } from "./bulk";
import { FOREVER, LOAD } from "./statements";
import {
  action,
  bare,
  UNSUPPORTED,
  bounded,
  data,
  Float,
  invoke,
  isList,
  joined,
  jsonOf,
  Raised,
  replaced,
  textOf,
  thing,
  Thing,
  type Act,
  type Value,
} from "./values";
import { Exit, routeFor, SERVES, type Route, type ProgramEnvironment } from "./environment";

const LONGEST_RANGE = 200;
const DECIMAL = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i;
const text = (value: Value): string => textOf(value, true);

/** Writes an access log line for Flask or http.server, and returns the response unchanged. */
function logged(
  world: ProgramEnvironment,
  { ip, method, text: path }: ProgramRequest,
  answer: ProgramResponse,
): ProgramResponse {
  world.out(
    `${ip} - - [${clock(world, "%d/%b/%Y %H:%M:%S")}] "${method} ${path} HTTP/1.1" ${answer.status} -\n`,
  );
  return answer;
}

const clock = (world: ProgramEnvironment, format: Value): string =>
  dateText(unixTime(world.now), text(format));

/** Converts a Flask view's return value: a string or data, with an optional status. */
function toResponse(returned: Value): ProgramResponse {
  const [body, code = 200] = isList(returned) && typeof returned[1] === "number" ? returned : [returned];
  const status = Number(text(code));
  if (typeof body === "string")
    return { status, headers: { "content-type": "text/html; charset=utf-8" }, body };
  if (typeof body !== "object" || body === null) throw UNSUPPORTED;
  return { status, headers: { "content-type": "application/json" }, body: `${jsonOf(body)}\n` };
}

function flask(world: ProgramEnvironment): Thing {
  const request = thing({});
  const routes: Route[] = [];
  const route =
    (usual: string): Act =>
    ([path], named) => {
      const given = named.get("methods");
      const methods = isList(given) ? given.map(text) : [usual];
      return action(([handler]) => (routes.push({ methods, path: text(path), handler }), handler));
    };
  const answer = (asked: ProgramRequest): ProgramResponse => {
    const found = routeFor(routes, asked);
    if (found === undefined)
      return html("<!doctype html>\n<title>404 Not Found</title>\n<h1>Not Found</h1>\n", 404);
    const { method, path, ip, query } = asked;
    const known = { method, path, remote_addr: ip, args: data(Object.entries(query)) };
    for (const [name, value] of Object.entries(known)) request.fields.set(name, value);
    return toResponse(invoke(found.handler, [], found.parts));
  };
  const run: Act = (args, named) => {
    const [host = named.get("host") ?? "127.0.0.1", port = named.get("port") ?? 5000] = args;
    world.listen(port, host, (asked) => logged(world, asked, answer(asked)));
    world.out(
      ` * Serving Flask app\n * Running on http://${text(host)}:${text(port)}\nPress CTRL+C to quit\n`,
    );
    throw SERVES;
  };
  return thing({
    Flask: () =>
      thing({ route: route("GET"), get: route("GET"), post: route("POST"), run, config: data([]) }),
    jsonify: ([value], named) => value ?? data(named),
    render_template([name], named) {
      const page = world.read(`templates/${text(name)}`);
      const made = replaced(page, /\{\{\s*(\w+)\s*\}\}/, (key) => text(named.get(key) ?? ""));
      if (/\{[{%]/.test(made)) throw UNSUPPORTED;
      return made;
    },
    request,
  });
}

/** Dispatches a request to the handler class's `do_METHOD`. */
function handle(handler: Value, asked: ProgramRequest): ProgramResponse {
  if (!(handler instanceof Thing)) throw UNSUPPORTED;
  const method = handler.fields.get(`do_${asked.method}`);
  if (method === undefined) return html(`<p>Message: Unsupported method ('${asked.method}').</p>\n`, 501);
  const headers: Record<string, string> = {};
  const made = { status: 0, body: "" };
  const self = thing({
    path: asked.text,
    client_address: [asked.ip, 0],
    send_response: ([code]) => void (made.status = Number(text(code))),
    send_header: ([name, value]) => void (headers[text(name).toLowerCase()] = text(value)),
    end_headers: () => null,
    wfile: thing({ write: ([more]) => void (made.body = bounded(made.body + text(more))) }),
  });
  for (const [name, one] of handler.fields)
    self.fields.set(
      name,
      one instanceof Thing ? action((args, named) => invoke(one, [self, ...args], named)) : one,
    );
  invoke(method, [self]);
  return { ...made, headers };
}

const exit =
  (world: ProgramEnvironment): Act =>
  ([code]) => {
    const isSaid = typeof code === "string" || code instanceof Float;
    if (isSaid) world.printLine(text(code));
    throw new Exit(isSaid || code === true ? 1 : code);
  };

/** Converts the argument of `int(…)` or `float(…)`: a number, or a string that matches `form`. */
function numberIn(value: Value, form: RegExp, complaint: string): number {
  if (typeof value === "string" && !form.test(value.trim()))
    throw new Raised(`ValueError: ${complaint}: '${value}'`);
  if (value === null)
    throw new Raised("TypeError: argument must be a string or a real number, not 'NoneType'");
  if (typeof bare(value) === "object" || value === undefined) throw UNSUPPORTED;
  return Number(bare(value));
}

function moduleOf(world: ProgramEnvironment, name: string, sleep: Act, input: readonly string[]): Thing {
  const { variables, words } = world.call;
  const server: Act = ([address, handler]) => {
    if (!isList(address)) throw UNSUPPORTED;
    return thing({
      server_address: [address[0] || "0.0.0.0", address[1]],
      serve_forever() {
        world.listen(address[1], address[0], (asked) => logged(world, asked, handle(handler, asked)));
        throw SERVES;
      },
    });
  };
  const strftime: Act = ([format]) => clock(world, format);
  const now = (): Thing =>
    thing({ strftime, isoformat: () => world.time.slice(0, -1), toString: () => clock(world, "%F %T") });
  const modules: Readonly<Record<string, () => Thing>> = {
    os: () =>
      thing({
        environ: data(variables),
        getenv: ([key, usual = null]) => variables.get(text(key)) ?? usual,
        _exit: exit(world),
        uname: () => ["Linux", world.hostname],
        path: thing({ exists: ([path]) => world.call.files.stat(world.path(path)) !== undefined }),
      }),
    socket: () => thing({ gethostname: () => world.hostname }),
    platform: () => thing({ node: () => world.hostname }),
    json: () => thing({ dumps: ([value]) => jsonOf(value) }),
    time: () => thing({ strftime, sleep }),
    datetime: () => thing({ datetime: thing({ now, utcnow: now }) }),
    sys: () =>
      thing({
        argv: words.slice(1),
        exit: exit(world),
        stdin: thing({ read: () => joined(input, ""), readlines: () => input }),
      }),
    http: () =>
      thing({
        server: thing({ HTTPServer: server, ThreadingHTTPServer: server, BaseHTTPRequestHandler: null }),
      }),
    socketserver: () => thing({ TCPServer: server }),
    flask: () => flask(world),
  };
  return own(modules, name)?.() ?? thing({});
}

function lengthOf(value: Value): number {
  if (typeof value === "string") return Array.from(value).length;
  if (isList(value) || value instanceof Bulk) return value.length;
  if (value instanceof Thing && value.isData) return value.fields.size;
  throw UNSUPPORTED;
}

/**
 * The built-in and global names.
 * @param name `__main__`, or the name of a module loaded by a server
 * @param input the lines of stdin
 */
export function pythonNames(world: ProgramEnvironment, name: string, input: readonly string[]): Thing {
  const loaded = new Map<string, Thing>();
  const sleep: Act = ([given]) => {
    const seconds = bare(given);
    if (typeof seconds === "number" && seconds < 0)
      throw new Raised("ValueError: sleep length must be non-negative");
    return world.sleep(seconds);
  };
  const load = (module: string): Thing => {
    const made = loaded.get(module) ?? moduleOf(world, module, sleep, input);
    loaded.set(module, made);
    return made;
  };
  return thing({
    True: true,
    False: false,
    None: null,
    __name__: name,
    [LOAD]: ([module]) => load(text(module)),
    print(args, named) {
      world.out(joined(args.map(text), text(named.get("sep") ?? " ")) + text(named.get("end") ?? "\n"));
      return null;
    },
    str: ([value]) => text(value),
    [FOREVER]: ([body]) => world.forever(body),
    range([first, second, ...more]) {
      const [from, to] = second === undefined ? [0, first] : [first, second];
      if (typeof from !== "number" || typeof to !== "number" || more.length > 0 || to - from > LONGEST_RANGE)
        throw UNSUPPORTED;
      return Array.from({ length: to - from }, (_, i) => from + i);
    },
    bytes: ([value]) => (typeof value === "number" ? new Bulk(value) : text(value)),
    bytearray: ([value]) => new Bulk(value),
    len: ([value]) => lengthOf(value),
    map: ([act, list]) => (isList(list) ? list.map((one) => invoke(act, [one])) : undefined),
    int: ([value]) => Math.trunc(numberIn(value, /^[+-]?\d+$/, "invalid literal for int() with base 10")),
    float: ([value]) => new Float(numberIn(value, DECIMAL, "could not convert string to float")),
    exit: exit(world),
    quit: exit(world),
    open([path, mode = "r"]) {
      const known = text(mode).startsWith("r")
        ? world.read(path)
        : world.write(path, "", text(mode).startsWith("a"));
      return thing({
        read: () => known,
        write: ([more]) => world.write(path, more, true),
        close: () => null,
      });
    },
  });
}
