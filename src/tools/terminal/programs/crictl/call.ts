/** Shared by crictl commands: runtime calls and lookup of pods and containers. */
import type { GoFlags } from "../../../../shared/programs/go-flags";
import type { Task } from "../../../../machine/kernel/task";
import type { CriClient } from "../../../../kubernetes/node/runtime/cri/client";
import type { CriCalls, CriMethod, SandboxStatus } from "../../../../kubernetes/node/runtime/cri/types";
import type { ShellIo } from "../../../../machine/userland/shell/shell-io";
import type { Found } from "./tables";

/** A fatal crictl error, such as a failed CRI call or a missing object. */
export class Fatal extends Error {}

export interface Call {
  readonly io: ShellIo;
  readonly cri: CriClient;
  readonly flags: GoFlags;
  /** Calls the runtime. @throws Fatal with the runtime's message */
  callRuntime<M extends CriMethod>(method: M, params: CriCalls[M]["in"]): Task<CriCalls[M]["out"]>;
}

export function* all({ callRuntime }: Call): Task<readonly Found[]> {
  const listed = yield* callRuntime("ListPodSandbox", { podUids: undefined });
  return listed
    .flatMap((pod) => pod.containers.map((container): Found => ({ pod, container })))
    .toSorted((a, b) => b.container.createdAt - a.container.createdAt);
}

export function* allPods({ callRuntime }: Call): Task<readonly SandboxStatus[]> {
  const listed = yield* callRuntime("ListPodSandbox", { podUids: undefined });
  return listed.flatMap(({ sandboxes }) => sandboxes).toSorted((a, b) => b.createdAt - a.createdAt);
}

/** Looks up items by ID prefix. @throws Fatal if nothing matches */
export function named<T>(
  call: Call,
  from: readonly T[],
  idOf: (one: T) => string,
  what: string,
): readonly T[] {
  const { rest } = call.flags;
  if (rest.length === 0) throw new Fatal("ID cannot be empty");
  return rest.map((id) => {
    const found = from.find((one) => idOf(one).startsWith(id));
    if (found !== undefined) return found;
    throw new Fatal(
      `rpc error: code = NotFound desc = an error occurred when try to find ${what} "${id}": not found`,
    );
  });
}

export const namedContainers = function* namedContainers(call: Call): Task<readonly Found[]> {
  return named(call, yield* all(call), ({ container }) => container.id, "container");
};

export const namedPods = function* namedPods(call: Call): Task<readonly SandboxStatus[]> {
  return named(call, yield* allPods(call), ({ id }) => id, "sandbox");
};
