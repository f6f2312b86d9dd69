/** Short reasons why a workload's pods do not reach a milestone. */
import type { PodView } from "../../scene/model/pods";
import type { Problem } from "../../scene/model/problems";
import { problemText } from "./problems";
import { text } from "./text";

/**
 * Shortens the scheduler's `0/6 nodes are available: 3 Insufficient cpu, 3 node(s) had untolerated taint(s). …`
 * to its reasons. The masters' taints reject nearly every pod, so they are listed only if nothing else does.
 */
function schedulingReasons(message: string, masters: number): string {
  const list = /^0\/\d+ nodes are available: (.*?)\.(?: |$)/.exec(message)?.[1] ?? message;
  const all = list.split(/, (?=\d)/);
  const others = all.filter((reason) => !reason.startsWith(`${masters} node(s) had untolerated taint`));
  return (others.length > 0 ? others : all).map((reason) => reason.replace(/^\d+ (?=[A-Z])/, "")).join(", ");
}

function podReason({ node, look, status, why, unresponsive, shortName }: PodView, masters: number): string {
  if (node === "") return schedulingReasons(why, masters);
  if (look === "crash") return status;
  // A probe's message continues with the whole request and response.
  return unresponsive && why === "" ? `${shortName}: ${text.pod.unresponsive}` : why.replace(/:.*/s, "");
}

export function milestoneReason(cause: Problem | PodView, masters: number): string {
  if ("uid" in cause) return podReason(cause, masters);
  if (cause.key === "create-failed" && cause.message)
    return cause.message.replace(/^.* is forbidden: |, requested: .*$/g, "");
  // A control plane component blocks a step only if it runs on no master.
  const isReplicated = cause.key === "component-down" && cause.values.name.startsWith("kube-");
  return isReplicated ? text.ledger.notRunning(cause.values.name) : problemText(cause);
}
