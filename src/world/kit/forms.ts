/** Helpers for script-free HTML forms and their submissions. */
import { bodyOf, html } from "./responses";
import { queryOf } from "./api";
import type { ProgramResponse, ProgramRequest } from "./runtime";
import { escapeMarkup, isRecord, readJson } from "./shared";

const isForm = ({ headers }: ProgramRequest): boolean => /urlencoded/.test(headers["content-type"] ?? "");

/** The submitted form fields. Empty unless the request is a POST. */
export const postedFields = (asked: ProgramRequest): Readonly<Record<string, string>> =>
  asked.method === "POST" ? queryOf(bodyOf(asked)).query : {};

/** Parses a form-encoded or JSON request body. */
export function fieldsOf(asked: ProgramRequest): Readonly<Record<string, unknown>> {
  const fields = isForm(asked) ? queryOf(bodyOf(asked)).query : readJson(bodyOf(asked));
  return isRecord(fields) ? fields : {};
}

/** @param body HTML */
export const sheet = (title: string, body: string): ProgramResponse =>
  html(
    `<!DOCTYPE html>\n<html>\n<head><title>${escapeMarkup(title)}</title></head>\n` +
      `<body style="font-family:sans-serif;max-width:40em;margin:2em auto">\n<h1>${escapeMarkup(title)}</h1>\n` +
      `${body}\n</body>\n</html>\n`,
  );

export const form = (action: string, inside: string): string =>
  `<form method="POST" action="${escapeMarkup(action)}">${inside}</form>`;

export const button = (name: string, value: string, label = value): string =>
  `<button name="${name}" value="${escapeMarkup(value)}">${escapeMarkup(label)}</button>`;

export const backTo = (location: string): ProgramResponse => ({
  status: 302,
  headers: { location },
  body: "",
});

/** Express's response for an unknown route. */
export const expressNotFound = ({ method, path }: ProgramRequest): ProgramResponse =>
  html(`<pre>Cannot ${method} ${escapeMarkup(path)}</pre>\n`, 404);
