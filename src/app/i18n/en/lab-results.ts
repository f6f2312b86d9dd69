/** English messages for the failures of a lab's tests. */
import type { FieldToCheck } from "../../../shared/contracts/request-trace";
import type { Comparison } from "../../lessons/format/condition";
import type { PropertyValue } from "../../lessons/judge/read-property";

/** `from` is undefined for the users. `pod` is the last one that received the request. */
export interface RequestSummary {
  readonly from: string | undefined;
  readonly url: string;
  readonly ok: boolean;
  readonly status: number | undefined;
  readonly pod: string | undefined;
}

const valueText = (value: PropertyValue): string =>
  typeof value === "boolean" ? (value ? "yes" : "no") : value === "" ? "empty" : String(value ?? "not set");

const WANTED: Readonly<Partial<Record<Comparison, string>>> = {
  is: "be",
  "is not": "not be",
  has: "contain",
};

export const labResults = {
  unmet: (label: string) => `Not met: ${label}`,
  after: (span: string, observed: string) => `After ${span}: ${observed}`,
  overdue: (span: string) => `It took ${span}.`,
  missing: (name: string, near: string) => `There is no "${name}".${near && ` Did you mean "${near}"?`}`,
  request({ from = "outside", url, ok, status, pod }: RequestSummary): string {
    const request = `The request from ${from} to ${url}`;
    if (status !== undefined)
      return `${request} got the status ${status}${pod ? ` from the pod ${pod}` : ""}.`;
    return ok ? `${request} connected${pod ? ` to the pod ${pod}` : ""}.` : `${request} failed.`;
  },
  failedRequests: (count: number) => `${count} ${count === 1 ? "request" : "requests"} failed.`,
  served(percent: number | undefined): string {
    if (percent === undefined) return "The users have no address to call.";
    return percent === 0 ? "No request succeeded." : `Only ${percent} % of the requests succeeded.`;
  },
  printed: (output: string) => (output === "" ? "The test got no output." : `The test got: ${output}`),
  value: (property: string, observed: PropertyValue, comparison: Comparison, expected: PropertyValue) =>
    `${property || "The value"} is ${valueText(observed)}, but must ${WANTED[comparison] ?? `be ${comparison}`} ` +
    `${valueText(expected)}.`,
  check: ({ kind, name, field }: FieldToCheck) => `Check ${field} of the ${kind} ${name}.`,
  lastError: (error: string) => `The users' last error was: ${error}`,
  setup: (reason: string) => `The lab's setup failed, whatever the files say. ${reason}`,
  submission: {
    atLine: (file: string, line: number, message: string) => `${file}, line ${line}: ${message}`,
    tooLarge: (kibibytes: number) => `The files have ${kibibytes} KiB, but a lab's folder holds 256 KiB.`,
    tooMuchWork:
      "The files make the cluster do more work than a test allows. Look for many replicas, or a loop.",
    timeout: (seconds: number) => `The test made no progress for ${seconds} s. Look for an endless script.`,
    internal: (message: string) => `The test failed inside Kubarium: ${message}`,
  },
};

export type LabResultMessages = typeof labResults;
