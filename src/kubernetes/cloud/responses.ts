import type { ApiResponse } from "../../shared/http/http";

/** Response builders for the cloud API. */
export function done(body: unknown): ApiResponse {
  return { status: 200, headers: {}, body };
}

export function failed(status: number, message: string): ApiResponse {
  return { status, headers: {}, body: message };
}
