/** Error messages of HTTP clients for failed requests. */
import { MS } from "../../kernel/time";
import type { HttpOutcome, Url } from "./http";

type Failed = Extract<HttpOutcome, { ok: false }>;

const MORE_ON_CERTIFICATES = [
  "More details here: https://curl.se/docs/sslcerts.html",
  "",
  "curl failed to verify the legitimacy of the server and therefore could not",
  "establish a secure connection to it. To learn more about this situation and",
  "how to fix it, please visit the webpage mentioned above.",
].join("\n");

const VERIFY_ERRORS = {
  untrusted: "unable to get local issuer certificate",
  "self-signed": "self-signed certificate",
  expired: "certificate has expired",
  "not-yet-valid": "certificate is not yet valid",
} as const;

/** curl 8.x: the exit code, and the text after `curl: (CODE) `. */
export function curlFailure(
  { failure, elapsed }: Failed,
  { host, port }: Url,
): { code: number; text: string } {
  const ms = Math.ceil(elapsed / MS);
  switch (failure) {
    case "unknown-host":
    case "no-dns":
      return { code: 6, text: `Could not resolve host: ${host}` };
    case "refused":
      return {
        code: 7,
        text: `Failed to connect to ${host} port ${port} after ${ms} ms: Could not connect to server`,
      };
    case "unreachable":
      return { code: 28, text: `Connection timed out after ${ms} milliseconds` };
    case "timeout":
      return { code: 28, text: `Operation timed out after ${ms} milliseconds with 0 bytes received` };
    case "reset":
      return { code: 56, text: "Recv failure: Connection reset by peer" };
    case "no-tls":
      return { code: 35, text: "TLS connect error: error:0A00010B:SSL routines::wrong version number" };
    case "old-tls":
      return {
        code: 35,
        text: "TLS connect error: error:0A00042E:SSL routines::tlsv1 alert protocol version",
      };
    case "self-signed":
    case "expired":
    case "not-yet-valid":
    case "untrusted": {
      const text = `SSL certificate problem: ${VERIFY_ERRORS[failure]}`;
      return { code: 60, text: `${text}\n${MORE_ON_CERTIFICATES}` };
    }
    case "misnamed": {
      const text = `SSL: no alternative certificate subject name matches target host name '${host}'`;
      return { code: 60, text: `${text}\n${MORE_ON_CERTIFICATES}` };
    }
  }
}

/** Returns the error message of BusyBox `wget`, which does not verify certificates. */
export function wgetFailure({ failure, address, hasNoRoute }: Failed, { host }: Url): string {
  switch (failure) {
    case "unknown-host":
    case "no-dns":
      return `bad address '${host}'`;
    case "refused":
      return `can't connect to remote host (${address}): ${hasNoRoute ? "No route to host" : "Connection refused"}`;
    case "unreachable":
    case "timeout":
      return "download timed out";
    case "reset":
    case "untrusted":
    case "self-signed":
    case "expired":
    case "not-yet-valid":
    case "misnamed":
      return "error getting response: Connection reset by peer";
    case "no-tls":
    case "old-tls":
      return "TLS error from peer";
  }
}

const UNVERIFIED = "tls: failed to verify certificate: x509: certificate";

/** The error message of Go programs. */
export function goFailure(
  { failure, address, hasNoRoute, tlsError = "" }: Failed,
  { host, port }: Url,
): string {
  const at = `${address}:${port}`;
  switch (failure) {
    case "unknown-host":
    case "no-dns":
      return `dial tcp: lookup ${host}: no such host`;
    case "refused":
      return `dial tcp ${at}: connect: ${hasNoRoute ? "no route to host" : "connection refused"}`;
    case "unreachable":
      return `dial tcp ${at}: i/o timeout`;
    case "timeout":
      return "context deadline exceeded";
    case "reset":
      return `read tcp ${at}: read: connection reset by peer`;
    case "no-tls":
      return "http: server gave HTTP response to HTTPS client";
    case "old-tls":
      return "remote error: tls: protocol version not supported";
    case "untrusted":
    case "self-signed":
      return `${UNVERIFIED} signed by unknown authority`;
    case "expired":
    case "not-yet-valid":
      return tlsError;
    case "misnamed":
      return `${UNVERIFIED} is not valid for any names, but wanted to match ${host}`;
  }
}
