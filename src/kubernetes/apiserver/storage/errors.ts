/**
 * Converts storage errors to API errors. A non-Status error becomes a 500 with its message and no reason (apiserver
 * `pkg/endpoints/handlers/responsewriters/status.go`).
 */
import type { Status } from "../../api/types";
import type { EtcdError } from "../../etcd/records";

/** Errors for the request timeout (`pkg/server/filters/timeout.go`) and the write timeout (`handlers/finisher`). */
export const REQUEST_TIMED_OUT: EtcdError = {
  code: "DeadlineExceeded",
  message: "request did not complete within the allotted timeout",
};
export const WRITE_TIMED_OUT: EtcdError = {
  code: "DeadlineExceeded",
  message: "request did not complete within requested timeout - context deadline exceeded",
};

/** Builds a Status with a message and no reason. */
export function plainError(message: string, code = 500): Status {
  return { kind: "Status", apiVersion: "v1", metadata: {}, status: "Failure", message, code };
}

/** The Status for a request that failed in etcd. */
export function storageFailure(failure: EtcdError): Status {
  if (failure.code === "DeadlineExceeded") {
    const message = `Timeout: ${failure.message}`;
    return { ...plainError(message, 504), reason: "Timeout", details: {} };
  }
  return plainError(failure.message);
}
