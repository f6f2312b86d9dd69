/**
 * Validation of probes and lifecycle hooks (`pkg/apis/core/validation/validation.go`).
 */
import { forbiddenField, invalid, notSupported, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Container, Probe } from "../../types";
import { validatePort } from "../../validation/ports";
import { NOT_NEGATIVE } from "../../validation/resources";

type Hook = NonNullable<NonNullable<Container["lifecycle"]>["preStop"]>;
type Handler = Pick<Probe, "exec" | "httpGet" | "tcpSocket" | "grpc"> & Pick<Hook, "sleep">;
const SCHEMES: readonly string[] = ["HTTP", "HTTPS"];
const COUNTS = [
  "initialDelaySeconds",
  "timeoutSeconds",
  "periodSeconds",
  "successThreshold",
  "failureThreshold",
] as const;
const HEADER =
  "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for " +
  "validation is '[-A-Za-z0-9]+')";

export function validateProbe(
  probe: Probe,
  field: string,
  purpose: "liveness" | "readiness" | "startup",
  errors: FieldError[],
): void {
  validateHandler(probe, 0, field, errors);
  for (const key of COUNTS) {
    const value = probe[key] ?? 0;
    if (value < 0) errors.push(invalid(`${field}.${key}`, value, NOT_NEGATIVE));
  }
  const grace = probe.terminationGracePeriodSeconds;
  if (grace !== undefined && grace <= 0) {
    errors.push(invalid(`${field}.terminationGracePeriodSeconds`, grace, "must be greater than 0"));
  }
  if (purpose !== "readiness") {
    if (probe.successThreshold === 1) return;
    errors.push(invalid(`${field}.successThreshold`, probe.successThreshold ?? 0, "must be 1"));
  } else if (grace !== undefined) {
    const text = "must not be set for readinessProbes";
    errors.push(invalid(`${field}.terminationGracePeriodSeconds`, grace, text));
  }
}

type Way = keyof Handler;
const HANDLER_TYPES: readonly Way[] = ["exec", "httpGet", "tcpSocket", "grpc", "sleep"];

/** Exactly one handler type must be set. */
function validateHandler(handler: Handler, grace: number, field: string, errors: FieldError[]): void {
  const [first, ...others] = HANDLER_TYPES.filter((way) => handler[way] !== undefined);
  if (first === undefined) {
    errors.push(required(field, "must specify a handler type"));
    return;
  }
  const at = `${field}.${first}`;
  const { exec, httpGet, tcpSocket, grpc, sleep } = handler;
  if (exec !== undefined) {
    if ((exec.command ?? []).length === 0) errors.push(required(`${at}.command`));
  } else if (httpGet !== undefined) validateHttpGet(httpGet, at, errors);
  else if (sleep !== undefined && first === "sleep") {
    if (sleep.seconds < 0 || sleep.seconds > grace) {
      const text = `must be non-negative and less than terminationGracePeriodSeconds (${grace})`;
      errors.push(invalid(at, sleep.seconds, text));
    }
  } else validatePort((tcpSocket ?? grpc)?.port, `${at}.port`, errors);
  for (const way of others) {
    errors.push(forbiddenField(`${field}.${way}`, "may not specify more than 1 handler type"));
  }
}

function validateHttpGet(
  { path, port, scheme, httpHeaders = [] }: NonNullable<Probe["httpGet"]>,
  field: string,
  errors: FieldError[],
): void {
  if (!path) errors.push(required(`${field}.path`));
  validatePort(port, `${field}.port`, errors);
  if (scheme !== undefined && !SCHEMES.includes(scheme)) {
    errors.push(notSupported(`${field}.scheme`, scheme, SCHEMES));
  }
  for (const { name = "" } of httpHeaders) {
    if (!/^[-A-Za-z0-9]+$/.test(name)) errors.push(invalid(`${field}.httpHeaders`, name, HEADER));
  }
}

/** @param grace the pod's termination grace period, in seconds */
export function validateLifecycle(
  lifecycle: NonNullable<Container["lifecycle"]>,
  grace: number,
  field: string,
  errors: FieldError[],
): void {
  for (const key of ["postStart", "preStop"] as const) {
    const hook = lifecycle[key];
    if (hook !== undefined) validateHandler(hook, grace, `${field}.${key}`, errors);
  }
}
