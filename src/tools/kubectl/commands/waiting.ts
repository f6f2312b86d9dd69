/** Waits for an object to meet a condition: lists, then watches (kubectl `pkg/cmd/wait`). */
import { TIMED_OUT, type Task } from "../../../machine/kernel/task";
import type { Micros } from "../../../machine/kernel/time";
import { fail, statusFailure, type Failure } from "../cli/failure";
import type { Context } from "../context";
import { itemsOf } from "../resource/builder";
import { pathOf, type AnyObject, type Info } from "../resource/info";
import type { Status } from "../../../kubernetes/api/types";

/** One week, used when there is no timeout. */
export const FOR_EVER: Micros = 7 * 24 * 3600 * 1_000_000;
/** The delay before relisting after a watch ends. */
const RELIST_AFTER: Micros = 1_000_000;

export function timedOut(info: Info): Failure {
  return fail(`timed out waiting for the condition on ${info.mapping.resource}/${info.name}`);
}

/**
 * Waits until the predicate `holds` is true. It receives undefined if the object does not exist.
 * @returns the object that satisfied the predicate
 * @throws Failure on a timeout or API error
 */
export function* waitForObject(
  context: Context,
  info: Info,
  deadline: Micros,
  holds: (object: AnyObject | undefined) => boolean,
): Task<AnyObject | undefined> {
  const path = pathOf(info.mapping, info.namespace);
  const query = { fieldSelector: `metadata.name=${info.name}` };
  if (context.io.process.now >= deadline) throw timedOut(info);
  for (;;) {
    const list = yield* context.rest.get<AnyObject>(path, query);
    const object = itemsOf(list)?.[0];
    if (holds(object)) return object;
    if (context.io.process.now >= deadline) throw timedOut(info);
    const resourceVersion = list.metadata?.resourceVersion ?? "0";
    const found = yield* watchUntil(
      context,
      info,
      { ...query, resourceVersion, watch: "true" },
      deadline,
      holds,
    );
    if (found !== undefined) return found.object;
    yield RELIST_AFTER;
  }
}

/** Consumes one watch. Returns undefined if it closes before `holds` is true. */
function* watchUntil(
  context: Context,
  info: Info,
  query: Readonly<Record<string, string>>,
  deadline: Micros,
  holds: (object: AnyObject | undefined) => boolean,
): Task<{ readonly object: AnyObject | undefined } | undefined> {
  const { stream } = yield* context.rest.stream(pathOf(info.mapping, info.namespace), query);
  if (stream === undefined) return undefined;
  try {
    for (;;) {
      const event = yield* stream.eventWithin(deadline - context.io.process.now);
      if (event === TIMED_OUT) throw timedOut(info);
      if (event === undefined) return undefined;
      if (event.type === "ERROR") {
        if ((event.object as Status).code === 410) return undefined;
        throw statusFailure(event.object as Status);
      }
      if (event.type === "BOOKMARK") continue;
      const object = event.type === "DELETED" ? undefined : (event.object as AnyObject);
      if (holds(object)) return { object };
    }
  } finally {
    stream.close();
  }
}
