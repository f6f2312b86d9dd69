/** Helpers that build HTTP responses. */
import type { Process, Task } from "./kernel";
import type { ProgramResponse, ProgramRequest } from "./runtime";
import { isRecord } from "./shared";

export const HTML = { "content-type": "text/html" };
export const TEXT = { "content-type": "text/plain; charset=utf-8" };
export const JSON_TYPE = { "content-type": "application/json; charset=utf-8" };

export const plain = (body: string, status = 200): ProgramResponse => ({ status, headers: TEXT, body });
export const html = (body: string, status = 200): ProgramResponse => ({ status, headers: HTML, body });
export const json = (value: unknown, status = 200): ProgramResponse => ({
  status,
  headers: JSON_TYPE,
  body: JSON.stringify(value),
});

/** A response computed by a task. */
export const deferredResponse = (task: () => Task<ProgramResponse>): ProgramResponse => ({
  status: 200,
  body: "",
  later: task,
});

/** The request body as text. */
export function bodyOf({ request }: ProgramRequest): string {
  const body = isRecord(request) ? request["body"] : undefined;
  return typeof body === "string" ? body : body === undefined ? "" : JSON.stringify(body);
}

/** Generates a unique ID, such as `8ca0ddb3-a51f-b05c-c751-5d994fd4f504`. */
export function newId({ kernel }: Process, use: string): string {
  const rng = kernel.rng(use);
  const part = (length: number): string => Array.from({ length }, () => rng.below(16).toString(16)).join("");
  return [8, 4, 4, 4, 12].map(part).join("-");
}

/** A non-HTTP program's response to an HTTP request. */
export const NO_HTTP: ProgramResponse = { status: 0, body: "" };

/** Adds the `Server` and `Content-Length` headers. */
export function withServerHeaders(server: string, response: ProgramResponse): ProgramResponse {
  const length = String(bytesIn(String(response.body)));
  return { ...response, headers: { server, ...response.headers, "content-length": length } };
}

/** The length of a string in UTF-8 bytes. */
function bytesIn(text: string): number {
  let bytes = 0;
  for (const character of text) {
    const code = character.codePointAt(0) ?? 0;
    bytes += code < 0x80 ? 1 : code < 0x8_00 ? 2 : code < 0x1_00_00 ? 3 : 4;
  }
  return bytes;
}

/** HTTP reason phrases. */
const REASONS: Readonly<Record<number, string>> = {
  301: "Moved Permanently",
  302: "Found",
  303: "See Other",
  307: "Temporary Redirect",
  308: "Permanent Redirect",
  400: "Bad Request",
  401: "Authorization Required",
  403: "Forbidden",
  404: "Not Found",
  405: "Not Allowed",
  410: "Gone",
  429: "Too Many Requests",
  500: "Internal Server Error",
  502: "Bad Gateway",
  503: "Service Temporarily Unavailable",
  504: "Gateway Time-out",
};

export const reasonOf = (status: number): string => REASONS[status] ?? "";
