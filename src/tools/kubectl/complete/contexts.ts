import type { Task } from "../../../machine/kernel/task";
import { loadKubeconfig } from "../config/kubeconfig";
import type { Context } from "../context";

/** Completes cluster, context or user names from the kubeconfig. */
export function completeContexts(part: "clusters" | "contexts" | "users") {
  return function* (context: Context): Task<readonly string[]> {
    return [...loadKubeconfig(context.io, context.flags.string("kubeconfig"))[part].keys()];
  };
}
