/** Admission webhook requests and responses (`admission.k8s.io/v1`). */
import { JSON_TYPE, plain } from "./responses";
import { encodeBase64, type ApiObject } from "./api";
import type { ProgramResponse, ProgramRequest } from "./runtime";
import { isRecord } from "./shared";

export interface Review {
  readonly uid: string;
  readonly kind: { readonly group: string; readonly version: string; readonly kind: string };
  readonly resource: { readonly group: string; readonly version: string; readonly resource: string };
  readonly subResource?: string;
  readonly operation: string;
  readonly namespace: string;
  readonly name: string;
  readonly userInfo: { readonly username: string; readonly groups: readonly string[] };
  readonly object: ApiObject | null;
  readonly oldObject: ApiObject | null;
}

/** A JSON Patch operation. */
export interface Change {
  readonly op: "add" | "replace" | "remove";
  readonly path: string;
  readonly value?: unknown;
}

export interface AdmissionDecision {
  /** Set if the request is denied. */
  readonly refused?: { readonly message: string; readonly code: number; readonly reason?: string };
  readonly warnings?: readonly string[];
  readonly changes?: readonly Change[];
}

const isReview = (value: unknown): value is Review => isRecord(value) && isRecord(value["kind"]);

/** Extracts the admission review from a request, if it has one. */
export function reviewIn({ request }: ProgramRequest): Review | undefined {
  const body = isRecord(request) ? request["body"] : undefined;
  const review = isRecord(body) ? body["request"] : undefined;
  return isReview(review) ? review : undefined;
}

export function admissionResponse(
  { uid }: Review,
  { refused, warnings = [], changes = [] }: AdmissionDecision,
): ProgramResponse {
  const response = {
    uid,
    allowed: refused === undefined,
    ...(refused && { status: refused }),
    ...(warnings.length > 0 && { warnings }),
    ...(changes.length > 0 && { patchType: "JSONPatch", patch: encodeBase64(JSON.stringify(changes)) }),
  };
  const body = { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", response };
  return { status: 200, headers: JSON_TYPE, body };
}

/** Builds the handler of a mutating webhook. */
export const mutating =
  (changesOf: (review: Review) => readonly Change[]) =>
  (asked: ProgramRequest): ProgramResponse => {
    const review = reviewIn(asked);
    return review === undefined ? plain("") : admissionResponse(review, { changes: changesOf(review) });
  };
