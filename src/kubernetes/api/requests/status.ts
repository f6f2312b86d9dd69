/**
 * Constructors for API errors, with upstream's codes, reasons, messages and details (apimachinery
 * `pkg/api/errors/errors.go`).
 */
import { copyWith } from "../copy";
import { aggregateText, toCause } from "../field-error";
import type { FieldError } from "../field-error";
import type { Status, StatusCause, StatusDetails } from "../types";

/** Which resource an error is about. `resource` is the plural; it may be empty. */
export interface GroupResource {
  readonly group: string;
  readonly resource: string;
}

/** `deployments.apps`, or `pods` for the core group. */
export function resourceName(of: GroupResource): string {
  return of.group === "" ? of.resource : `${of.resource}.${of.group}`;
}

/** The leading fields of every Status, in upstream's order. */
const HEAD = { kind: "Status", apiVersion: "v1" } as const;

function failure(code: number, reason: string, message: string, details?: StatusDetails): Status {
  const outcome = copyWith(HEAD, { metadata: {}, status: "Failure", message, reason } as const);
  return Object.assign(outcome, details === undefined ? { code } : { details, code });
}

/** Details naming the object; empty parts are left out, as upstream's encoding does. */
function detailsOf(of: GroupResource, name: string): StatusDetails {
  const details: StatusDetails = {};
  if (name !== "") details.name = name;
  if (of.group !== "") details.group = of.group;
  if (of.resource !== "") details.kind = of.resource;
  return details;
}

/** A success without an object, e.g. the response to a completed deletion. */
export function success(details?: StatusDetails, code = 200): Status {
  const outcome = { ...HEAD, metadata: {}, status: "Success" } as const;
  return details === undefined ? { ...outcome, code } : { ...outcome, details, code };
}

export function notFound(of: GroupResource, name: string): Status {
  return failure(404, "NotFound", `${resourceName(of)} "${name}" not found`, detailsOf(of, name));
}

/** 404 for a path that matches no served resource. */
export function pathNotFound(): Status {
  return failure(404, "NotFound", "the server could not find the requested resource", {});
}

/** The kind is not served. Upstream returns a bare 404, from which its clients build this message. */
export function kindNotFound(method: string, of: GroupResource, name: string): Status {
  const requested = [method.toLowerCase(), resourceName(of), name].join(" ").trimEnd();
  return failure(404, "NotFound", `the server could not find the requested resource (${requested})`, {});
}

export function alreadyExists(of: GroupResource, name: string): Status {
  return failure(409, "AlreadyExists", `${resourceName(of)} "${name}" already exists`, detailsOf(of, name));
}

/** A generated name was taken; the client may simply try again. */
export function generateNameConflict(of: GroupResource, name: string, retryAfterSeconds: number): Status {
  const message =
    `${resourceName(of)} "${name}" already exists, ` +
    "the server was not able to generate a unique name for the object";
  return failure(409, "AlreadyExists", message, { ...detailsOf(of, name), retryAfterSeconds });
}

/** The optimistic locking error for a stale resourceVersion. */
const OBJECT_MODIFIED =
  "the object has been modified; please apply your changes to the latest version and try again";

export function conflict(of: GroupResource, name: string, why: string = OBJECT_MODIFIED): Status {
  const message = `Operation cannot be fulfilled on ${resourceName(of)} "${name}": ${why}`;
  return failure(409, "Conflict", message, detailsOf(of, name));
}

/** 409 for an apply that conflicts with other managers. */
export function applyConflict(message: string, causes: StatusCause[]): Status {
  return failure(409, "Conflict", message, { causes });
}

/** 422 for an object that failed validation. */
export function invalid(group: string, kind: string, name: string, errors: readonly FieldError[]): Status {
  const what = group === "" ? kind : `${kind}.${group}`;
  const tail = errors.length === 0 ? "" : `: ${aggregateText(errors)}`;
  const details: StatusDetails = { ...detailsOf({ group, resource: kind }, name) };
  if (errors.length > 0) details.causes = errors.map(toCause);
  return failure(422, "Invalid", `${what} "${name}" is invalid${tail}`, details);
}

export function badRequest(message: string): Status {
  return failure(400, "BadRequest", message);
}

export function unauthorized(message = "Unauthorized"): Status {
  return failure(401, "Unauthorized", message);
}

export function forbidden(of: GroupResource, name: string, why: string, causes?: StatusCause[]): Status {
  let what = "";
  if (of.resource !== "")
    what = name === "" ? `${resourceName(of)} is ` : `${resourceName(of)} "${name}" is `;
  const details = detailsOf(of, name);
  if (causes !== undefined) details.causes = causes;
  return failure(403, "Forbidden", `${what}forbidden: ${why}`, details);
}

/** 410 for an expired resourceVersion or continue token. */
export function expired(message: string): Status {
  return failure(410, "Expired", message);
}

/** The 410 of a watch or list from a revision that has been compacted away. */
export function tooOldResourceVersion(requested: number, oldest: number): Status {
  return expired(`too old resource version: ${requested} (${oldest})`);
}

/** 504, e.g. when storage timed out. */
export function timeout(message: string, retryAfterSeconds = 0): Status {
  return failure(504, "Timeout", `Timeout: ${message}`, retryDetails(retryAfterSeconds));
}

export function tooManyRequests(message: string, retryAfterSeconds = 0, causes?: StatusCause[]): Status {
  const details = retryDetails(retryAfterSeconds);
  if (causes !== undefined) details.causes = causes;
  return failure(429, "TooManyRequests", message, details);
}

export function internalError(why: string): Status {
  return failure(500, "InternalError", `Internal error occurred: ${why}`, { causes: [{ message: why }] });
}

/** A failure without details, e.g. a message that came from elsewhere; reason "" is upstream's `Unknown`. */
export function genericFailure(code: number, message: string, reason = ""): Status {
  return failure(code, reason, message);
}

export function serviceUnavailable(message: string): Status {
  return failure(503, "ServiceUnavailable", message);
}

/** `verb` is the API verb, e.g. `patch`. */
export function methodNotSupported(of: GroupResource, verb: string): Status {
  const message = `${verb} is not supported on resources of kind "${resourceName(of)}"`;
  return failure(405, "MethodNotAllowed", message, detailsOf(of, ""));
}

export function unsupportedMediaType(accepted: readonly string[]): Status {
  const message =
    "the body of the request was in an unknown format - accepted media types include: " + accepted.join(", ");
  return failure(415, "UnsupportedMediaType", message);
}

export function notAcceptable(accepted: readonly string[]): Status {
  const message = `only the following media types are accepted: ${accepted.join(", ")}`;
  return failure(406, "NotAcceptable", message);
}

export function requestEntityTooLarge(why: string): Status {
  return failure(413, "RequestEntityTooLarge", `Request entity too large: ${why}`);
}

/** 422 without fields: a patch that cannot be applied to the object. */
export function unprocessable(message: string): Status {
  return failure(422, "Invalid", message, {});
}

function retryDetails(seconds: number): StatusDetails {
  return seconds > 0 ? { retryAfterSeconds: seconds } : {};
}

/** Whether a response body is a `Status` rather than an object. */
export function isStatus(body: unknown): body is Status {
  return typeof body === "object" && body !== null && (body as Status).kind === "Status";
}

export function isFailure(body: unknown): body is Status {
  return isStatus(body) && body.status === "Failure";
}
