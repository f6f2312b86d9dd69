/** Helpers for commands that read and then patch objects (kubectl `pkg/cmd/set/helper.go`). */
import { mergeSchemaOf } from "../../../kubernetes/api/patch/merge-keys";
import { isTask, type Task } from "../../../machine/kernel/task";
import type { Flag } from "../cli/command";
import { dryRunOf, operation, writeQuery, type DryRun } from "../cli/dry-run";
import { aggregate, fail, Failure } from "../cli/failure";
import type { Context } from "../context";
import { twoWayPatch } from "../patch/strategic";
import { objectPrinter, printRequest } from "../print/printers";
import type { ObjectPrinter } from "../print/request";
import { findObjects, mustFindObjects, type Selection } from "../resource/builder";
import { fileFlags, fileOptions } from "../resource/files";
import { pathOf, refOf, type AnyObject, type Info } from "../resource/info";

export const STRATEGIC_PATCH = "application/strategic-merge-patch+json";
export const MERGE_PATCH = "application/merge-patch+json";
export const JSON_PATCH = "application/json-patch+json";

export const SELECTOR_FLAG: Flag = {
  name: "selector",
  short: "l",
  type: "string",
  help: "Filter by label selector.",
};
export const ALL_FLAG: Flag = { name: "all", type: "bool", help: "Select all objects of the given types." };
export const LOCAL_FLAG: Flag = {
  name: "local",
  type: "bool",
  help: "Process the manifests locally, without contacting the server.",
};
/** Flags that select objects. */
export const CHOOSE_FLAGS: readonly Flag[] = [
  ...fileFlags("the objects to change"),
  SELECTOR_FLAG,
  ALL_FLAG,
  LOCAL_FLAG,
];

/** Builds the selection from flags and arguments. With `--local`, only files are used. */
export function chosen(context: Context, args: readonly string[]): Selection {
  const { flags } = context;
  const local = flags.has("local") && flags.bool("local");
  const files = { ...fileOptions(flags, context.config.isNamespaceExplicit), local };
  const common = { files, namespace: context.namespace, continueOnError: true };
  if (local) return common;
  return {
    ...common,
    args,
    labelSelector: flags.has("selector") ? flags.string("selector") : "",
    fieldSelector: flags.has("field-selector") ? flags.string("field-selector") : "",
    all: flags.has("all") && flags.bool("all"),
    latest: true,
  };
}

/** @throws Failure if the kind is not registered in kubectl's scheme */
export function requireType({ mapping }: Info): void {
  const { group, version, kind } = mapping;
  const apiVersion = group === "" ? version : `${group}/${version}`;
  if (mergeSchemaOf(apiVersion, kind) === undefined) {
    throw fail(
      `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/scheme/scheme.go:28"`,
    );
  }
}

/** Finds the selected objects, which must be of built-in kinds. @throws Failure if any lookup fails */
export function* findTyped(context: Context, selection: Selection): Task<readonly Info[]> {
  const { infos } = yield* mustFindObjects(context, selection);
  infos.forEach(requireType);
  return infos;
}

/** Like `findTyped`, but returns lookup errors together with the objects that were found. */
export function* findSomeTyped(
  context: Context,
  selection: Selection,
): Task<{ readonly infos: readonly Info[]; readonly failure: Failure | undefined }> {
  const { infos, failure } = yield* findObjects(context, selection);
  infos.forEach(requireType);
  return { infos, failure };
}

/** Computes a two-way patch, or returns undefined if the objects are equal. */
export function patchBetween(before: AnyObject, after: AnyObject): unknown {
  const schema = mergeSchemaOf(before.apiVersion ?? "", before.kind ?? "");
  const patch = twoWayPatch(before, after, schema);
  return Object.keys(patch).length === 0 ? undefined : patch;
}

/** Sends a patch and returns the updated object. @throws Failure if the request is rejected */
export function* sendPatch(
  context: Context,
  info: Info,
  body: unknown,
  dryRun: DryRun,
  contentType = STRATEGIC_PATCH,
  subresource = "",
): Task<AnyObject> {
  const path = pathOf(info.mapping, info.namespace, info.name, subresource);
  const query = writeQuery(context, dryRun);
  return yield* context.rest.call<AnyObject>("PATCH", path, { query, body, contentType });
}

/**
 * Returns a name such as `deployments/web`. Local objects use their kind and get a trailing newline (resource.Info
 * ObjectName).
 */
export function objectName({ mapping, name }: Info): string {
  if (mapping.resource !== "") return `${mapping.resource}/${name}`;
  const kind = mapping.kind.toLowerCase();
  return `${mapping.group === "" ? kind : `${kind}.${mapping.group}`}/${name}\n`;
}

/** Returns a factory for printers that report an operation. Each printer writes one document stream. */
export function donePrinter(context: Context, dryRun: DryRun): (done: string) => ObjectPrinter {
  const request = printRequest(context, "");
  return (done) => objectPrinter(context, { ...request, operation: operation(done, dryRun) });
}

export interface Changing {
  /** Returns the modified object. @throws Failure, which is printed with the object's name */
  change(object: AnyObject, info: Info): AnyObject | Task<AnyObject>;
  /** The operation to print, such as `image updated`. */
  readonly done: string;
  /** The prefix for API errors. */
  readonly refused: string;
  /** Additional errors collected during the change, which are reported unwrapped. */
  readonly failures?: Failure[];
}

/** Modifies objects, sends each difference as a strategic merge patch, and prints the changed objects. */
export function* changeAll(context: Context, infos: readonly Info[], changing: Changing): Task<number> {
  const dryRun = dryRunOf(context);
  const print = donePrinter(context, dryRun)(changing.done);
  const local = context.flags.bool("local") || dryRun === "client";
  const failures: Failure[] = changing.failures ?? [];
  const changed = yield* changedObjects(infos, changing);
  for (const { info, object, patch, failure } of changed) {
    if (failure !== undefined) {
      failures.push(fail(`error: ${objectName(info)} ${failure.message}\n`));
      continue;
    }
    if (patch === undefined) continue;
    if (local) {
      context.out(print(object), refOf(info));
      continue;
    }
    try {
      context.out(print(yield* sendPatch(context, info, patch, dryRun)), refOf(info));
    } catch (e) {
      if (!(e instanceof Failure)) throw e;
      failures.push(fail(`${changing.refused}${e.message}`));
    }
  }
  const failure = aggregate(failures);
  if (failure !== undefined) throw failure;
  return 0;
}

interface Changed {
  readonly info: Info;
  readonly object: AnyObject;
  readonly patch: unknown;
  readonly failure?: Failure;
}

/** Computes all changes before any patch is sent. */
function* changedObjects(infos: readonly Info[], { change }: Changing): Task<readonly Changed[]> {
  const changed: Changed[] = [];
  for (const info of infos) {
    const before = info.object ?? {};
    try {
      const made = change(before, info);
      const object = isTask(made) ? yield* made : made;
      changed.push({ info, object, patch: patchBetween(before, object) });
    } catch (e) {
      if (!(e instanceof Failure)) throw e;
      changed.push({ info, object: before, patch: undefined, failure: e });
    }
  }
  return changed;
}
