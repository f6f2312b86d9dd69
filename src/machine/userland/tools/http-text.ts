/** Converts between HTTP text, for raw TCP tools, and the records that the simulated network carries. */
import { isRecord, textIn } from "../../../shared/data/record";
import { fromUtf8, utf8 } from "../../../shared/encoding/base64";
import { headerName, headOf } from "./curl";

type Headers = Readonly<Record<string, string>>;

interface Request {
  readonly method: string;
  readonly path: string;
  readonly headers: Headers;
  readonly body?: string;
}

export interface Response {
  readonly status: number;
  readonly headers: Headers;
  readonly body: string;
}

function partsOf(text: string): { first: string; headers: Headers; body: string } {
  const gap = /\r?\n\r?\n/.exec(text);
  const head = text.slice(0, gap?.index);
  const named = [...head.matchAll(/^([\w-]+): *(.*)$/gm)];
  const headers = Object.fromEntries(named.map(([, name = "", value = ""]) => [name.toLowerCase(), value]));
  const body = gap === null ? "" : text.slice(gap.index + gap[0].length);
  return { first: head.split(/\r?\n/)[0] ?? "", headers, body };
}

/** Parses a raw HTTP request. Returns undefined if invalid. */
export function requestIn(text: string): Request | undefined {
  const { first, headers, body } = partsOf(text);
  const [, method, path] = /^([A-Z]+) (\/\S*) HTTP\/1\.[01]$/.exec(first) ?? [];
  if (method === undefined || path === undefined) return undefined;
  return { method, path, headers, ...(body !== "" && { body }) };
}

/** Parses a raw HTTP response. Returns undefined if invalid. */
export function responseIn(text: string): Response | undefined {
  const { first, headers, body } = partsOf(text);
  const status = /^HTTP\/1\.[01] +([1-5]\d\d)\b/.exec(first)?.[1];
  if (status === undefined) return undefined;
  const length = /^\d+/.exec(headers["content-length"] ?? "")?.[0] ?? Infinity;
  return { status: Number(status), headers, body: fromUtf8(utf8(body).slice(0, Number(length))) ?? body };
}

export const responseText = (status: number, headers: Headers, body: string): string =>
  `${headOf(status, headers).join("\r\n")}\r\n\r\n${body}`;

/** Serializes a request to raw HTTP. */
export function requestText(request: unknown): string {
  if (!isRecord(request)) return "";
  const pairs = (of: unknown): [string, string][] =>
    isRecord(of) ? Object.keys(of).map((name) => [name, textIn(of, name)]) : [];
  const query = pairs(request["query"]).map((pair) => pair.map(encodeURIComponent).join("="));
  const target = textIn(request, "path") + (query.length === 0 ? "" : `?${query.join("&")}`);
  const headers = pairs(request["headers"]).map(([name, value]) => `${headerName(name)}: ${value}\r\n`);
  const { body = "" } = request;
  const sent = typeof body === "string" ? body : JSON.stringify(body);
  return `${textIn(request, "method")} ${target} HTTP/1.1\r\n${headers.join("")}\r\n${sent}`;
}
