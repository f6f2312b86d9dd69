/** Flags of commands that write: dry run, field manager, validation (kubectl `pkg/cmd/util/helpers.go`). */
import type { Context } from "../context";
import type { Query } from "../rest/client";
import type { Flag } from "./command";
import { fail } from "./failure";
import type { FlagValues } from "./flags";
import { klogWarning } from "./klog";

export type DryRun = "none" | "client" | "server";

export const DRY_RUN_FLAG: Flag = {
  name: "dry-run",
  type: "string",
  default: "none",
  bare: "unchanged",
  help: "client: print the object without sending it. server: send it without persisting it.",
  complete: ["none", "client", "server"],
};

export const VALIDATE_FLAG: Flag = {
  name: "validate",
  type: "string",
  default: "strict",
  bare: "strict",
  help: "How the server handles unknown fields: strict, warn or ignore.",
  complete: ["strict", "warn", "ignore"],
};

export function fieldManagerFlag(manager: string): Flag {
  return {
    name: "field-manager",
    type: "string",
    default: manager,
    help: "Name of the field manager.",
  };
}

/** @throws Failure if `--dry-run` has an invalid value */
export function dryRunOf(context: Context): DryRun {
  const value = context.flags.string("dry-run");
  switch (value) {
    case "none":
    case "client":
    case "server":
      return value;
    case "unchanged": {
      const advice = "--dry-run is deprecated and can be replaced with --dry-run=client.";
      context.err(klogWarning(context.io.process, "helpers.go:719", advice));
      return "client";
    }
    default:
      throw fail(`Invalid dry-run value (${value}). Must be "none", "server", or "client".`);
  }
}

/** Returns the operation printed after an object's name, with any dry-run suffix. */
export function operation(done: string, dryRun: DryRun): string {
  switch (dryRun) {
    case "none":
      return done;
    case "client":
      return `${done} (dry run)`;
    case "server":
      return `${done} (server dry run)`;
  }
}

/** Builds the query parameters for a write request. */
export function writeQuery(context: Context, dryRun: DryRun): Query {
  const { flags } = context;
  const query: Record<string, string> = {};
  if (dryRun === "server") query["dryRun"] = "All";
  if (flags.has("field-manager") && flags.string("field-manager") !== "")
    query["fieldManager"] = flags.string("field-manager");
  if (flags.has("validate")) query["fieldValidation"] = validationOf(flags.string("validate"));
  return query;
}

/** Whether manifests are validated before they are sent. */
export function isValidated(flags: FlagValues): boolean {
  return flags.has("validate") && validationOf(flags.string("validate")) !== "Ignore";
}

function validationOf(value: string): string {
  switch (value) {
    case "true":
    case "strict":
      return "Strict";
    case "warn":
      return "Warn";
    case "false":
    case "ignore":
      return "Ignore";
    default:
      throw fail(
        `invalid - validate option "${value}"; must be one of: strict (or true), warn, ignore (or false)`,
      );
  }
}
