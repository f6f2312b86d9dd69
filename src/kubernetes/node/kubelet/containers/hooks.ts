import type { Container, Pod } from "../../../api/types";
import type { Future } from "../../../../machine/kernel/future";
import type { Process } from "../../../../machine/kernel/process";
import { race, type Task } from "../../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../../machine/kernel/time";
import type { CriClient } from "../../runtime/cri/client";
import { podFeatures } from "../pod-features";

export type Handler = NonNullable<NonNullable<Container["lifecycle"]>["preStop"]> & {
  /** Not yet declared in the types package. */
  readonly sleep?: { readonly seconds: number };
};

export interface HookTarget {
  readonly pod: Pod;
  readonly container: Container;
  readonly containerId: string;
  readonly podIp: string;
}

export type HttpGet = NonNullable<Handler["httpGet"]>;

/** Runs a lifecycle hook until `limit` or `ended`. Returns the error, if any. */
export function* runHook(
  process: Process,
  cri: CriClient,
  handler: Handler,
  target: HookTarget,
  limit: Micros,
  ended: Future<void>,
): Task<string | undefined> {
  const hook = process.spawn("hook", run(process, cri, handler, target, limit));
  yield* race(process.kernel, [hook.done, ended]);
  if (hook.done.settled) return hook.done.value;
  hook.cancel();
  return "context canceled";
}

function* run(
  process: Process,
  cri: CriClient,
  handler: Handler,
  target: HookTarget,
  limit: Micros,
): Task<string | undefined> {
  // A built-in workload has a sleep, so it must run without lazy code.
  if (handler.sleep === undefined)
    return yield* podFeatures.get().callHook(process, cri, handler, target, limit);
  yield Math.min(handler.sleep.seconds * SECOND, limit);
  return undefined;
}
