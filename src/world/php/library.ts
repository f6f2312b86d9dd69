/** PHP built-ins for host and request information and database logins. */
import { plain } from "../kit/responses";
import type { Task } from "../kit/kernel";
import { hostnameOf, versionOf, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { escapeMarkup, own } from "../kit/shared";
import { MYSQL } from "../sql-databases/mysql";
import { sendStatement } from "../sql-databases/client";
import { Beyond, isTrue, Partly, runPage, textOf, type Run, type Value } from "./pages";

const NEWEST = "8.5.1";
const LONGEST_PAGE = 1_000_000;

/** Thrown when a script exits explicitly. */
class Died extends Error {}

/** Returns the MySQL login error, or null on success. */
function* refusalOf(call: Call, args: readonly Value[]): Task<string | null> {
  const [given = "", user = "", password = "", database = "", port] = args.map(textOf);
  const [host = "", at = port] = given.split(":");
  // `localhost` selects a Unix socket, which containers do not share.
  if (host === "" || host === "localhost") return "No such file or directory";
  const reply = yield* sendStatement(call, { host, port: Number(at) || MYSQL, user, password, database }, "");
  if (reply === "unknown") return `php_network_getaddresses: getaddrinfo for ${host} failed`;
  return reply === "refused" ? "Connection refused" : (reply.error?.replace(/^\d+ \(\w+\): /, "") ?? null);
}

class Page implements Run {
  readonly variables = new Map<string, Value>();
  readonly version: string;
  readonly headers: Record<string, string> = { "content-type": "text/html; charset=UTF-8" };
  status = 200;
  code = 0;
  body = "";
  readonly #call: Call;
  #refusal: string | null = null;

  constructor(call: Call, asked: ProgramRequest | undefined) {
    this.#call = call;
    // Only the tag of a `php` image gives the PHP version.
    this.version = /^(?:.*\/)?php:/.test(call.context.container.runs ?? call.context.container.image)
      ? versionOf(call.context, NEWEST)
      : NEWEST;
    const sent = Object.entries(asked?.headers ?? {}).map(
      ([name, value]) => [`HTTP_${name.toUpperCase().replaceAll("-", "_")}`, value] as const,
    );
    const request = {
      SERVER_ADDR: call.process.ip,
      SERVER_NAME: asked?.headers["host"]?.replace(/:\d+$/, "") ?? "",
      REMOTE_ADDR: asked?.ip ?? "",
      REQUEST_URI: asked?.text ?? "",
      REQUEST_METHOD: asked?.method ?? "",
    };
    this.variables.set("$_ENV", call.variables);
    this.variables.set("$_GET", new Map(Object.entries(asked?.query ?? {})));
    this.variables.set("$_SERVER", new Partly([...sent, ...Object.entries(request)]));
  }

  echo(text: string): null {
    if (this.body.length + text.length > LONGEST_PAGE) throw new Beyond();
    this.body += text;
    return null;
  }

  *call(name: string, args: readonly Value[]): Task<Value> {
    const [first = null] = args;
    if (name === "mysqli_connect" || name === "new mysqli") {
      this.#refusal = yield* refusalOf(this.#call, args);
      const link = new Partly([
        ["connect_error", this.#refusal],
        ["connect_errno", Number(this.#refusal !== null)],
      ]);
      return name === "new mysqli" || this.#refusal === null ? link : false;
    }
    if (name === "die" || name === "exit") {
      if (typeof first === "string") this.echo(first);
      if (typeof first === "number") this.code = first;
      throw new Died();
    }
    const { variables, context } = this.#call;
    const functions: Readonly<Record<string, () => Value>> = {
      empty: () => !isTrue(first),
      getenv: () => variables.get(textOf(first)) ?? false,
      gethostname: () => hostnameOf(context),
      header: () => this.#header(textOf(first)),
      htmlspecialchars: () => escapeMarkup(textOf(first)),
      http_response_code: () => (this.status = Number(textOf(first)) || this.status),
      isset: () => first !== null,
      mysqli_close: () => true,
      "->close": () => true,
      mysqli_connect_errno: () => Number(this.#refusal !== null),
      mysqli_connect_error: () => this.#refusal,
      // Without a connection, the query fails and the script continues, as introductory exercises expect.
      mysqli_query: () => (typeof first === "string" ? null : beyond()),
      php_uname: () => (first === "n" ? hostnameOf(context) : beyond()),
      phpinfo: () => this.#information(),
      phpversion: () => this.version,
    };
    return (own(functions, name) ?? beyond)();
  }

  #header(line: string): null {
    const [, name, value = ""] = /^([\w-]+): *(.*)$/.exec(line) ?? [];
    if (name === undefined) this.status = Number(/^HTTP\S+ (\d{3})/.exec(line)?.[1] ?? beyond());
    else this.headers[name.toLowerCase()] = value;
    if (name?.toLowerCase() === "location" && this.status === 200) this.status = 302;
    return null;
  }

  #information(): null {
    const { variables, context } = this.#call;
    const rows = [["System", `Linux ${hostnameOf(context)}`], ...variables].map(
      (cells) => `<tr>${cells.map((cell) => `<td>${escapeMarkup(cell)}</td>`).join("")}</tr>\n`,
    );
    return this.echo(
      `<html><head><title>PHP ${this.version} - phpinfo()</title></head>\n` +
        `<body><h1>PHP Version ${this.version}</h1>\n<table>\n${rows.join("")}</table></body></html>\n`,
    );
  }
}

function beyond(): never {
  throw new Beyond();
}

/** Returns undefined if the page uses unsupported features. */
export function* renderPhpPage(
  call: Call,
  text: string,
  asked: ProgramRequest | undefined,
): Task<(ProgramResponse & { readonly code: number }) | undefined> {
  const page = new Page(call, asked);
  try {
    yield* runPage(text, page);
  } catch (error) {
    if (error instanceof Beyond) return undefined;
    if (!(error instanceof Died)) throw error;
  }
  const { status, headers, body, version, code } = page;
  return { status, headers: { "x-powered-by": `PHP/${version}`, ...headers }, body, code };
}

export const notModelled = ({ context }: Call): ProgramResponse =>
  plain(`${hostnameOf(context)}: what this program answers here is not modelled\n`);
