/**
 * Failures of the storage as clients see them (apiserver `pkg/endpoints/handlers/responsewriters/status.go`:
 * an error that is no API status becomes a 500 with its own text and no reason).
 */
import type { Status } from "../../api/types";
import type { EtcdError } from "../../etcd/records";

/** The time of a request is over (`pkg/server/filters/timeout.go`), or that of a write (`handlers/finisher`). */
export const REQUEST_TIMED_OUT: EtcdError = {
  code: "DeadlineExceeded",
  message: "request did not complete within the allotted timeout",
};
export const WRITE_TIMED_OUT: EtcdError = {
  code: "DeadlineExceeded",
  message: "request did not complete within requested timeout - context deadline exceeded",
};

/** A 500 with a text and no reason. */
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
