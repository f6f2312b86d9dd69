/** Response summaries and their file format: one line per subject, then one indented line per request. */
import { compareText } from "../../../../shared/text/compare";
import { isRecord } from "../../../../shared/data/record";
import type { GeneratedRequest } from "./generator";

/** Relative to the repository root. */
export const RECORD_FILE = "src/testing/conformance/real/requests/record.txt";

type Named = Pick<GeneratedRequest, "subject" | "change">;
export type RecordedResponse = Named & { readonly answer: string };

export function nameOf({ subject, change }: Named): string {
  return `${subject}, ${change}`;
}

/** Status code, fields and reasons, e.g. `422 spec.ports Required`. Code 0 means a broken connection. */
export function summarizeResponse(code: number, body: unknown): string {
  const details = isRecord(body) ? body["details"] : undefined;
  const causes: unknown[] = isRecord(details) && Array.isArray(details["causes"]) ? details["causes"] : [];
  const texts = causes
    .filter(isRecord)
    .map(({ field = "", reason = "" }) =>
      `${String(field).replace(/a{100,}/, "a…")} ${String(reason).replace("FieldValue", "")}`.trim(),
    );
  return `${code} ${[...new Set(texts)].toSorted(compareText).join("; ")}`.trim();
}

export function formatResponses(responses: readonly RecordedResponse[]): string {
  return responses
    .map(
      ({ subject, change, answer: response }, i) =>
        `${subject === responses[i - 1]?.subject ? "" : `${subject}\n`}  ${change}: ${response}\n`,
    )
    .join("");
}

/** The summaries, by the name of their request. */
export function parseResponses(text: string): Map<string, string> {
  const responses = new Map<string, string>();
  let subject = "";
  for (const line of text.split("\n")) {
    const [, change, response = ""] = /^ {2}(.*?): (.*)$/.exec(line) ?? [];
    if (change === undefined) subject = line;
    else responses.set(nameOf({ subject, change }), response);
  }
  return responses;
}
