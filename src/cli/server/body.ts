import { err, ok, type Result } from "../../shared/result";
import {
  badRequest,
  requestEntityTooLarge,
  unsupportedMediaType,
} from "../../kubernetes/api/requests/status";
import { isTooDeep, TOO_DEEP } from "../../shared/data/max-depth";
import { inspectJson } from "../../kubernetes/api/text/json";
import { readYaml } from "../../kubernetes/api/text/yaml";
import type { Status } from "../../kubernetes/api/types";
import { decodeProtobuf } from "./protobuf/decode";

/** Matches the API server's limit: staging/src/k8s.io/apiserver/pkg/server/config.go, MaxRequestBodyBytes. */
export const MAX_BODY_BYTES = 3 * 1024 * 1024;

const JSON_TYPES: ReadonlySet<string> = new Set([
  "",
  "application/json",
  "application/json-patch+json",
  "application/merge-patch+json",
  "application/strategic-merge-patch+json",
]);
const PROTOBUF = "application/vnd.kubernetes.protobuf";
const YAML_TYPES: ReadonlySet<string> = new Set(["application/yaml", "application/apply-patch+yaml"]);

/** A parsed request body, with details of the text that parsing loses. */
export interface Body {
  /** Undefined for an empty body. */
  readonly value: unknown;
  /** Paths of duplicate fields. */
  readonly duplicates: readonly string[];
}

/** Error prefix for an object whose kind cannot be decoded. */
const UNKNOWN_KIND = "couldn't get version/kind";
/** Bytes of such a body quoted in the error: as text if it starts with `{`, otherwise as hex. */
const SHOWN_BYTES = 30;
const OPEN_BRACE = 0x7b;
const EMPTY: Body = { value: undefined, duplicates: [] };

/** The media type of a Content-Type header, without its parameters. */
export function mediaType(header: string): string {
  return header.split(";", 1)[0]?.trim().toLowerCase() ?? "";
}

/** Reads a whole body, failing as soon as it is known to be too large. Rejects if the client disconnects. */
export async function readBody(request: Request): Promise<Result<Buffer, Status>> {
  const tooLarge = err(requestEntityTooLarge(`limit is ${MAX_BODY_BYTES}`));
  if (Number(request.headers.get("content-length") ?? 0) > MAX_BODY_BYTES) return tooLarge;
  if (request.body === null) return ok(Buffer.alloc(0));
  const reader = (request.body as ReadableStream<Uint8Array>).getReader();
  const chunks: Uint8Array[] = [];
  for (let size = 0; ;) {
    const { done, value } = await reader.read();
    if (done) return ok(Buffer.concat(chunks));
    size += value.length;
    if (size > MAX_BODY_BYTES) return tooLarge;
    chunks.push(value);
  }
}

/** @param kind the expected object kind */
export function parseBody(body: Buffer, contentType: string, kind = ""): Result<Body, Status> {
  const read = readAs(body, mediaType(contentType));
  const message = read.ok ? "" : (read.error.message ?? "");
  if (kind === "" || !message.startsWith(UNKNOWN_KIND)) return read;
  const beginning = body.subarray(0, SHOWN_BYTES).toString(body[0] === OPEN_BRACE ? "utf8" : "hex");
  const shown = beginning + (body.length > SHOWN_BYTES ? " ..." : "");
  return err(
    badRequest(`the object provided is unrecognized (must be of type ${kind}): ${message} (${shown})`),
  );
}

function readAs(body: Buffer, type: string): Result<Body, Status> {
  if (body.length === 0) return ok(EMPTY);
  if (JSON_TYPES.has(type)) return requireObject(fromJson(body, type), type);
  if (YAML_TYPES.has(type)) return requireObject(fromYaml(body), type);
  if (type === PROTOBUF) return fromProtobuf(body);
  return err(unsupportedMediaType(["application/json", "application/yaml", PROTOBUF]));
}

/**
 * A non-patch body must be an object. Upstream reports this while decoding the kind, before the target type is
 * known.
 */
function requireObject(body: Result<Body, Status>, type: string): Result<Body, Status> {
  if (!body.ok || type.includes("-patch+")) return body;
  const { value } = body.value;
  if (value === undefined || (typeof value === "object" && !Array.isArray(value))) return body;
  const what = Array.isArray(value) ? "array" : GO_NAMES[typeof value];
  return err(
    badRequest(`${UNKNOWN_KIND}; json parse error: json: cannot unmarshal ${what} into ${TYPE_META}`),
  );
}

const GO_NAMES: Readonly<Record<string, string>> = { string: "string", number: "number", boolean: "bool" };
/** The Go type that upstream first decodes every object into. */
const TYPE_META =
  String.raw`Go value of type struct { APIVersion string "json:\"apiVersion,omitempty\""; ` +
  String.raw`Kind string "json:\"kind,omitempty\"" }`;

/** The prefix that the upstream decoder for this media type adds to syntax errors. */
function errorPrefix(type: string): string {
  if (!type.includes("-patch+")) return `${UNKNOWN_KIND}; json parse error: `;
  return type.startsWith("application/strategic-") ? "" : "error decoding patch: ";
}

function fromJson(body: Buffer, type: string): Result<Body, Status> {
  // As in Go, invalid UTF-8 becomes the replacement character.
  const text = body.toString("utf8");
  const { duplicates, problem } = inspectJson(text);
  if (problem !== undefined) return err(badRequest(errorPrefix(type) + problem));
  return ok({ value: JSON.parse(text) ?? undefined, duplicates });
}

function fromYaml(body: Buffer): Result<Body, Status> {
  const read = readYaml(body.toString("utf8"));
  if (!read.ok) return err(badRequest(`error converting YAML to JSON: ${read.error}`));
  return ok({ value: read.value ?? undefined, duplicates: read.duplicates });
}

function fromProtobuf(body: Buffer): Result<Body, Status> {
  const decoded = decodeProtobuf(body);
  if (!decoded.ok) return err(badRequest(decoded.error));
  // A protobuf message can embed JSON.
  if (isTooDeep(decoded.value)) return err(badRequest(TOO_DEEP));
  return ok({ value: decoded.value, duplicates: [] });
}
