/** `kubectl wait` (kubectl `pkg/cmd/wait/wait.go`). */
import type { Task } from "../../../machine/kernel/task";
import type { Command } from "../cli/command";
import { fail, Failure } from "../cli/failure";
import { completeObjects } from "../complete/objects";
import type { Context } from "../context";
import { objectPrinter, printRequest, PRINT_FLAGS } from "../print/printers";
import { findObjects, visitObjects, type Selection } from "../resource/builder";
import { fileFlags, fileOptions } from "../resource/files";
import { getObject, refOf, type AnyObject, type Info } from "../resource/info";
import { FOR_EVER, waitForObject } from "./waiting";
import { parseWaitFor, type WaitFor } from "./wait-conditions";

/** The polling interval for `--for=create`. */
const POLL = 100_000;

export const wait: Command = {
  name: "wait",
  group: "advanced",
  summary: "Waits until objects meet a condition",
  usage:
    "wait ([-f FILENAME] | resource.group/resource.name | resource.group [(-l label | --all)]) " +
    "[--for=create|--for=delete|--for condition=available|--for=jsonpath='{}'[=value]]",
  examples: [
    "kubectl wait --for=condition=Ready pod/web-1",
    "kubectl wait --for=delete pod/web-1 --timeout=60s",
  ],
  flags: [
    ...PRINT_FLAGS,
    { name: "all", type: "bool", help: "Select all objects of the given types in the namespace." },
    { name: "all-namespaces", short: "A", type: "bool", help: "Include all namespaces." },
    { name: "field-selector", type: "string", help: "Filter by field selector." },
    ...fileFlags("the objects to wait for"),
    {
      name: "for",
      type: "array",
      help: "create, delete, condition=NAME[=VALUE] or jsonpath='{PATH}'[=VALUE]. Several are checked in order.",
      complete: ["condition=", "create", "delete", "jsonpath="],
    },
    { name: "local", type: "bool", help: "Do not contact the server." },
    { name: "selector", short: "l", type: "string", help: "Filter by label selector." },
    {
      name: "timeout",
      type: "duration",
      default: "30s",
      help: "How long to wait. 0 checks once; a negative value waits for a week.",
    },
  ],
  complete: completeObjects,
  run,
};

function* run(context: Context): Task<number> {
  const { flags } = context;
  const conditions = flags.strings("for").map(parseWaitFor);
  if (conditions.length === 0) throw fail("unrecognized condition: []");
  const print = printerOf(context);
  const timeout = flags.duration("timeout");
  const deadline = context.io.process.now + (timeout < 0 ? FOR_EVER : timeout);
  const selection = selectionOf(context, conditions);
  if (conditions.some(({ type }) => type === "create"))
    yield* waitUntilThere(context, selection, deadline, timeout);
  let seen = 0;
  const { failure } = yield* visitObjects(context, selection, function* (info) {
    seen++;
    for (const what of conditions) print(yield* waitFor(context, what, info, deadline, timeout === 0), info);
  });
  if (failure !== undefined) throw failure;
  if (seen === 0 && !isForDeletion(conditions)) throw fail("no matching resources found");
  return 0;
}

function printerOf(context: Context): (object: AnyObject, info: Info) => void {
  const print = objectPrinter(context, printRequest(context, "condition met"));
  return (object, info) => context.out(print(object), refOf(info));
}

function isForDeletion(conditions: readonly WaitFor[]): boolean {
  return conditions.some(({ type }) => type === "delete");
}

function selectionOf(context: Context, conditions: readonly WaitFor[]): Selection {
  const { flags } = context;
  return {
    args: context.args,
    files: fileOptions(flags, context.config.isNamespaceExplicit),
    labelSelector: flags.string("selector"),
    fieldSelector: flags.string("field-selector"),
    all: flags.bool("all"),
    allNamespaces: flags.bool("all-namespaces"),
    namespace: context.namespace,
    continueOnError: true,
    latest: true,
    ...(isForDeletion(conditions) ? { ignore: isNotFound } : {}),
  };
}

function isNotFound(failure: Failure): boolean {
  return failure.status?.reason === "NotFound";
}

/** Polls until the selection matches an object. */
function* waitUntilThere(context: Context, selection: Selection, deadline: number, timeout: number): Task {
  for (;;) {
    const { infos, failure } = yield* findObjects(context, { ...selection, continueOnError: false });
    if (failure !== undefined && !isNotFound(failure)) throw failure;
    if (failure === undefined && infos.length > 0) return;
    const { now } = context.io.process;
    if (now >= deadline || timeout === 0) throw fail("timed out waiting for the condition");
    yield Math.min(POLL, deadline - now);
  }
}

/** Waits for the condition and returns the object that satisfied it. */
function* waitFor(
  context: Context,
  what: WaitFor,
  info: Info,
  deadline: number,
  once: boolean,
): Task<AnyObject> {
  if (what.type === "create") return info.object ?? {};
  if (what.type === "delete") {
    const uid = info.object?.metadata?.uid;
    const gone = (object: AnyObject | undefined): boolean =>
      object === undefined || object.metadata?.uid !== uid;
    if (once) {
      const now = yield* look(context, info);
      if (!gone(now)) throw fail(`condition not met for ${info.mapping.resource}/${info.name}`);
    } else yield* waitForObject(context, info, deadline, gone);
    return info.object ?? {};
  }
  if (once) {
    const object = yield* getObject(context.rest, info);
    if (what.holds(object)) return object;
    throw fail(`condition not met for ${info.mapping.resource}/${info.name}`);
  }
  const met = yield* waitForObject(
    context,
    info,
    deadline,
    (object) => object !== undefined && what.holds(object),
  );
  return met ?? {};
}

function* look(context: Context, info: Info): Task<AnyObject | undefined> {
  try {
    return yield* getObject(context.rest, info);
  } catch (e) {
    if (e instanceof Failure && isNotFound(e)) return undefined;
    throw e;
  }
}
