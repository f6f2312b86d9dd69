/** Finds the commands that injected or repaired faults, and the hosts, processes or pods that each one affected. */
import { isComponent } from "../../shared/contracts/components";
import type { Cluster } from "../../cluster/cluster";
import type { Command } from "../../cluster/commands";
import type { Fact } from "../../machine/kernel/trace";

export interface Fault {
  readonly fact: Fact;
  /** `stop` lasts until a repair. A `crash` may be followed by a restart. After `degrade` the target may still work. */
  effect: "stop" | "crash" | "degrade" | "repair";
  /** Hosts, `host/process` ids or pod subjects. Empty for a cluster-wide fault. */
  readonly targets: string[];
}

/** Endless loops record these facts, so their `cause` is only the loop's latest input. */
export const isLoopFact = ({ kind, subject }: Fact): boolean =>
  kind === "raft-leader" ||
  kind === "backend" ||
  kind === "lb-target" ||
  (kind === "object" && subject.startsWith("leases/"));

const NO_FAULT = /^(?:http|shell|set-traffic-target|send-request|trace-request|write-file|remove-file)/;
const STOPPING: ReadonlySet<string> = new Set([
  "process-frozen",
  "machine-frozen",
  "shutdown",
  "zone-outage",
]);

function effectOf(command: Command): Fault["effect"] {
  const { type } = command;
  if (type === "fault" && STOPPING.has(command.fault)) return command.on ? "stop" : "repair";
  if (type === "power-on" || type === "heal" || type === "start-component") return "repair";
  if (
    type === "power-off" ||
    type === "stop-component" ||
    type === "remove-master" ||
    type === "replace-master" ||
    type === "remove-worker" ||
    (type === "cut" && command.b === "*")
  )
    return "stop";
  return type === "crash-process" || type === "crash-container" ? "crash" : "degrade";
}

function targetsOf({ data, subject }: Fact<"command">): string[] {
  if (data.type === "crash-process") return [`${data.host}/${data.process}`];
  if ("component" in data) return data.component === "kube-proxy" ? [] : [`${data.host}/${data.component}`];
  if ("pod" in data) return [subject];
  if (data.type === "fault") return data.fault === "zone-outage" || data.target === "" ? [] : [data.target];
  if ("a" in data) return data.b === "*" ? [data.a] : [data.a, data.b];
  return "host" in data ? [data.host] : [];
}

/** Lists faults, oldest first. A shell command is a fault if it affects a machine before it writes to the API. */
export function faultsAmong({ kernel }: Cluster, facts: readonly Fact[]): readonly Fault[] {
  const faults = new Set<Fault>();
  /** Commands whose targets show only in the facts that follow, by the ids of those facts. */
  const open = new Map<number, Fault>();
  for (const fact of facts) {
    if (fact.kind === "command") {
      const fault: Fault = { fact, effect: effectOf(fact.data), targets: targetsOf(fact) };
      if (!NO_FAULT.test(fact.data.type)) faults.add(fault);
      if (fault.targets.length === 0 && (faults.has(fault) || fact.data.type === "shell"))
        open.set(fact.id, fault);
      continue;
    }
    const fault = open.get(fact.cause);
    if (!fault || fact.kind === "object" || isLoopFact(fact)) continue;
    open.set(fact.id, fault);
    const host = fact.kind === "power-off" || fact.kind === "power-on" ? fact.subject : fact.host;
    if (!/master|worker/.test(kernel.network.hosts.get(host)?.kind ?? "")) continue;
    faults.add(fault);
    if (!fault.targets.includes(host) && (fault.targets.length === 0 || fact.at === fault.fact.at))
      fault.targets.push(host);
    if (
      fault.effect === "degrade" &&
      (fact.kind === "power-off" || (fact.kind === "process-exit" && isComponent(fact.process)))
    )
      fault.effect = "crash";
  }
  return [...faults].sort((a, b) => a.fact.id - b.fact.id);
}
