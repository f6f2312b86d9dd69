/** The API server's client for webhooks and extension servers (apiserver `pkg/util/webhook/client.go`). */
import { at } from "../../../shared/data/record";
import { err, ok, type Result } from "../../../shared/result";
import { decodeBase64 } from "../../../shared/encoding/base64";
import { verifyDates } from "../../../shared/pki/validity";
import {
  certificateFor,
  isGoodFor,
  type ApiRequest,
  type ApiResponse,
  type ClientCertificate,
} from "../../../shared/http/http";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import type { Micros } from "../../../machine/kernel/time";

export interface Callee {
  readonly ip: string;
  readonly port: number;
  /** The hostname to verify the certificate against. */
  readonly host: string;
  /** The base64-encoded CA bundle; undefined skips verification. */
  readonly caBundle: string | undefined;
  readonly identity?: ClientCertificate | undefined;
  readonly timeout: Micros;
}

export interface CallResult {
  readonly response: ApiResponse;
  /** False if the backend has no certificate, like stubs and most simulated programs. */
  readonly isSecure: boolean;
}

const UNVERIFIED = "tls: failed to verify certificate: x509: certificate";

function certificateError(
  process: Process,
  certificate: unknown,
  { host, caBundle }: Callee,
): string | undefined {
  if (certificate === undefined || caBundle === undefined) return undefined;
  const [shown, trust] = [certificateFor(certificate, host), decodeBase64(caBundle) ?? ""];
  const outOfDate = verifyDates(shown, process);
  if (outOfDate !== undefined) return outOfDate;
  if (!isGoodFor(shown, host)) return `${UNVERIFIED} is valid for ${shown.names.join(", ")}, not ${host}`;
  const isTrusted = shown.isTrustedBy?.(trust) ?? trust.includes(shown.issuer.trim());
  return isTrusted ? undefined : `${UNVERIFIED} signed by unknown authority`;
}

/** Returns the response, or Go's error message. */
export function* call(
  process: Process,
  callee: Callee,
  request: ApiRequest,
): Task<Result<CallResult, string>> {
  const { ip, port, identity, timeout } = callee;
  const connection = process.connect(ip, port, { dialTimeout: timeout, ...(identity && { identity }) });
  try {
    const closed = yield* connection.open();
    if (closed !== undefined)
      return err(
        `dial tcp ${ip}:${port}: ${closed === "refused" ? "connect: connection refused" : "i/o timeout"}`,
      );
    const wrong = certificateError(process, connection.certificate, callee);
    if (wrong !== undefined) return err(wrong);
    const result = yield* connection.call(request, { timeout });
    if (!result.ok) return err(result.error === "timeout" ? "context deadline exceeded" : "EOF");
    if (!Number(at(result.value, "status"))) return err("EOF");
    // A reply with a status is an HTTP response.
    return ok({ response: result.value as ApiResponse, isSecure: connection.certificate !== undefined });
  } finally {
    connection.close();
  }
}
