/** Helpers shared by the subcommands of `kubectl rollout`. */
import type { Command, Flag } from "../../cli/command";
import { fail } from "../../cli/failure";
import { completeObjects } from "../../complete/objects";
import type { Context } from "../../context";
import type { Selection } from "../../resource/builder";
import { fileFlags, fileOptions, hasFiles } from "../../resource/files";
import type { Info } from "../../resource/info";

export const ROLLOUT_FLAGS: readonly Flag[] = fileFlags("the target workloads");

/** Completes the kinds that support rollouts, then object names. */
export function completeRollout(kinds: readonly string[]): NonNullable<Command["complete"]> {
  return function* (context, before, typed) {
    if (before.length === 0 && !typed.includes("/")) return kinds;
    return yield* completeObjects(context, before, typed);
  };
}

export const ROLLED_OUT: readonly string[] = ["deployment", "daemonset", "statefulset"];

/** Builds the selection from the arguments. @throws Failure if no resource is specified */
export function rolledOut(context: Context): Selection {
  const { flags, args } = context;
  const files = fileOptions(flags, context.config.isNamespaceExplicit);
  if (args.length === 0 && !hasFiles(files)) throw fail("required resource not specified");
  return {
    args,
    files,
    namespace: context.namespace,
    labelSelector: flags.has("selector") ? flags.string("selector") : "",
    bareTypeIsAll: true,
    continueOnError: true,
    latest: true,
  };
}

export type RolledOut = "Deployment" | "StatefulSet" | "DaemonSet";

/** Returns the kind if it supports rollouts. */
export function rolledOutKind({ mapping: { group, kind } }: Info): RolledOut | undefined {
  if (group !== "apps") return undefined;
  return kind === "Deployment" || kind === "StatefulSet" || kind === "DaemonSet" ? kind : undefined;
}

/** Go's GroupKind.String(): `ReplicaSet.apps`, `Pod`. */
export function groupKind({ mapping: { group, kind } }: Info): string {
  return group === "" ? kind : `${kind}.${group}`;
}
