/**
 * Kubernetes API requests and responses as plain records. Bodies are immutable and shared by reference; nothing is
 * serialized inside the simulation.
 *
 * A 200 response may be followed by a stream: `WatchEvent`s for a watch, text chunks for a followed log. `exec` and
 * `attach` (header `upgrade: websocket`, status 101) stream both ways: `StreamOutput`s from the server,
 * `StreamInput`s from the client. An error is an ordinary response.
 */

import { isRecord, textIn } from "../data/record";
import type { Validity } from "../pki/certificate";

export type HttpMethod = "GET" | "POST" | "PUT" | "PATCH" | "DELETE";

export interface ApiRequest {
  readonly method: HttpMethod;
  /** Path without query, e.g. `/api/v1/namespaces/default/pods/web-1/status`. */
  readonly path: string;
  /** Decoded query parameters, e.g. `{ watch: "true", resourceVersion: "41" }`. */
  readonly query: Readonly<Record<string, string>>;
  /** All values of repeated query parameters, e.g. `{ command: ["ls", "/tmp"] }`. */
  readonly repeated?: Readonly<Record<string, readonly string[]>>;
  /** Lower-case names: `content-type`, `accept`, `authorization`, `user-agent`. */
  readonly headers: Readonly<Record<string, string>>;
  /** Parsed body; undefined for none. */
  readonly body: unknown;
  /** Paths of duplicate fields in the body, such as `spec.replicas`. Parsing keeps the last value. */
  readonly duplicateFields?: readonly string[];
}

export interface ApiResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /** An object, a list, a Status, text for a few paths, or bytes (a `Uint8Array`) that are written as they are. */
  readonly body: unknown;
}

/** An item in a watch stream. */
export interface WatchEvent<T = unknown> {
  readonly type: "ADDED" | "MODIFIED" | "DELETED" | "BOOKMARK" | "ERROR";
  readonly object: T;
}

/**
 * Channels of `exec` and `attach` (apimachinery `pkg/util/remotecommand/constants.go`; client-go
 * `tools/remotecommand/websocket.go`, protocol v5.channel.k8s.io): each WebSocket message begins with one.
 */
export const CHANNEL = { stdin: 0, stdout: 1, stderr: 2, error: 3, resize: 4, close: 255 } as const;

/**
 * A stream frame from the server: text on channels 1 and 2, and finally a JSON `Status` on 3. That is Success, or
 * Failure with reason NonZeroExitCode and an ExitCode cause whose message is the code.
 */
export interface StreamOutput {
  readonly channel: 1 | 2 | 3;
  readonly data: string;
}

/**
 * A stream frame from the client: stdin on channel 0, `{"Width":80,"Height":24}` on 4, a channel number to close on
 * 255.
 */
export interface StreamInput {
  readonly channel: 0 | 4 | 255;
  readonly data: string;
}

/** Parses a query string into each parameter's last value, plus all values of repeated parameters. */
export function queryOf(text: string): Pick<ApiRequest, "query" | "repeated"> {
  const all = new Map<string, string[]>();
  const query: Record<string, string> = {};
  for (const pair of text === "" ? [] : text.split("&")) {
    const equals = pair.indexOf("=");
    const name = decode(equals < 0 ? pair : pair.slice(0, equals));
    const value = equals < 0 ? "" : decode(pair.slice(equals + 1));
    query[name] = value;
    const known = all.get(name);
    if (known === undefined) all.set(name, [value]);
    else known.push(value);
  }
  const repeated = Object.fromEntries([...all].filter(([, values]) => values.length > 1));
  return Object.keys(repeated).length === 0 ? { query } : { query, repeated };
}

/** Every value of a parameter, in order. */
export function valuesOf(request: Pick<ApiRequest, "query" | "repeated">, name: string): readonly string[] {
  const one = request.query[name];
  return request.repeated?.[name] ?? (one === undefined ? [] : [one]);
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll("+", " "));
  } catch {
    return text;
  }
}

/**
 * A client's certificate (the connection's `identity`). Those of cluster components are trusted as is; one read from
 * a file (`pki/holder`) also has the optional fields.
 */
export interface ClientCertificate extends Partial<Validity> {
  readonly commonName: string;
  readonly organizations: readonly string[];
  /** The name of the signing CA; empty if unknown. */
  readonly authority?: string;
}

/** A TLS serving certificate (the connection's `certificate`). */
export interface ServerCertificate extends Partial<Validity> {
  /** The signing CA's certificate. */
  readonly issuer: string;
  /** Subject alternative names. `*.example.com` matches one additional label. */
  readonly names: readonly string[];
  /** The subject and issuer, formatted for display. */
  readonly subject?: string;
  readonly issuedBy?: string;
  /** Returns the PEM encoding on demand. */
  readonly text?: () => string | undefined;
  /** The server accepts only TLS 1.3. */
  readonly refusesOldTls?: boolean;
  /** The server redirects plain HTTP on the same port to HTTPS. */
  readonly redirectsPlain?: boolean;
  /** Whether a CA bundle trusts this certificate. By default, the bundle must contain `issuer`. */
  readonly isTrustedBy?: (authorities: string) => boolean;
  /** Selects a different certificate by SNI name. */
  readonly named?: (name: string) => ServerCertificate;
}

/** The self-signed certificate that components use in a kubeadm cluster. */
export const SELF_SIGNED: ServerCertificate = {
  issuer: "localhost-ca",
  names: ["localhost", "127.0.0.1"],
  subject: "CN=localhost",
  issuedBy: "CN=localhost-ca",
};

/** The certificate that a server presents for an SNI name. */
export function certificateFor(certificate: unknown, name?: string): ServerCertificate {
  const own = certificate as ServerCertificate;
  return name === undefined ? own : (own.named?.(name) ?? own);
}

export function isGoodFor({ names }: ServerCertificate, host: string): boolean {
  const name = host.toLowerCase();
  return names.includes(name) || names.includes(`*${name.slice(name.indexOf("."))}`);
}

/** Whether a message is an HTTP request or response. */
export const isHttp = (message: unknown): boolean => isRecord(message) && isRecord(message["headers"]);

interface Arrival {
  readonly request: unknown;
  readonly connection: { abort(): void };
}

/** Wraps a handler to abort connections that use another protocol, such as ssh. */
export const httpOnly =
  <E extends Arrival>(serve: (exchange: E) => void) =>
  (exchange: E): void => {
    if (isHttp(exchange.request) && textIn(exchange.request, "path") !== undefined) serve(exchange);
    else exchange.connection.abort();
  };
