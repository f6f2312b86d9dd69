/** Request logging for `-v=6` and above (client-go `transport/round_trippers.go`). */
import { klogLine } from "../../../kubernetes/api/klog";
import type { ApiRequest, ApiResponse } from "../../../shared/http/http";
import { statusLine } from "../../../shared/http/status-line";
import type { ProgramIo } from "../../../machine/userland/io";

/** The lowest verbosity that logs anything. */
export const REQUEST_LOG_LEVEL = 6;
const HEADERS = 7;
const BODIES = 8;
/** At this level and above, bodies are not truncated and requests are logged as curl commands. */
const WHOLE = 9;
const BODY_MAX = 1024;
const named = (name: string): string => name.replaceAll(/(?:^|-)[a-z]/g, (letter) => letter.toUpperCase());

type Headers = Readonly<Record<string, string | undefined>>;

const linesOf = (headers: Headers): readonly string[] =>
  Object.entries(headers).map(
    ([name, value]) => `${named(name)}: ${/^authorization$/i.test(name) ? "Bearer <masked>" : value}`,
  );

const listed = (headers: Headers): string =>
  ` headers=<\n${linesOf(headers)
    .map((line) => `\t${line}\n`)
    .join("")} >`;

const asCurl = ({ method, headers }: ApiRequest, url: string): string =>
  `curl -v -X${method} ${linesOf(headers)
    .map((line) => ` -H "${line}"`)
    .join("")} '${url}'`;

function bodyText(body: unknown, level: number): string {
  const text = body === undefined ? "" : typeof body === "string" ? body : JSON.stringify(body);
  if (level >= WHOLE || text.length <= BODY_MAX) return JSON.stringify(text);
  return JSON.stringify(`${text.slice(0, BODY_MAX)} [truncated ${text.length - BODY_MAX} chars]`);
}

/** Logs which files were read. */
export function logConfigFiles(io: ProgramIo, level: number, files: readonly string[]): void {
  if (level < REQUEST_LOG_LEVEL) return;
  for (const file of files.filter((one) => io.files.read(one) !== undefined))
    io.err(`${klogLine(io.process.wallTime, "I", "loader.go:407", `Config loaded from file:  ${file}`)}\n`);
}

/** Logs a request, and returns a function that logs its response. */
export function logRequest(
  io: ProgramIo,
  level: number,
  request: ApiRequest,
  url: string,
): (response: ApiResponse) => void {
  const began = io.process.now;
  const log = (where: string, text: string): void =>
    io.err(`${klogLine(io.process.wallTime, "I", where, text)}\n`);
  const requestFields = ` verb=${JSON.stringify(request.method)} url=${JSON.stringify(url)}`;
  if (level >= BODIES) log("helper.go:113", `"Request Body" body=${bodyText(request.body, level)}`);
  if (level >= WHOLE) log("round_trippers.go:527", `"Request" curlCommand=<\n\t${asCurl(request, url)}\n >`);
  else if (level >= HEADERS)
    log("round_trippers.go:527", `"Request"${requestFields}${listed(request.headers)}`);
  return ({ status, headers, body }) => {
    const parts = [
      level >= HEADERS && level < WHOLE ? "" : requestFields,
      ` status=${JSON.stringify(statusLine(status))}`,
      level >= BODIES ? listed(headers) : "",
      ` milliseconds=${Math.round((io.process.now - began) / 1000)}`,
    ];
    log("round_trippers.go:632", `"Response"${parts.join("")}`);
    if (level >= BODIES) log("helper.go:246", `"Response Body" body=${bodyText(body, level)}`);
  };
}
