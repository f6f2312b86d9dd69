/** Describes the parts that a command has broken, and tests whether a problem or a reason says so. */
import type { Command } from "../../../cluster/commands";
import type { Problem } from "../../../scene/model/problems";
import type { Scene } from "../../../scene/model/scene";
import type { Reason } from "../../../scene/why/reasons";
import { FAULT_TARGETS, type FaultName } from "../../../shared/contracts/faults";
import { firstPart } from "../../../shared/text/path";

export interface Broken {
  readonly command: Command;
  /** The ids of the hosts, or of the one process. Either end of a link may be named. */
  readonly parts: readonly string[];
  /** The keys of the problems and reasons that state this failure, with the name of the fault for the key `fault`. */
  readonly statedBy: readonly string[];
}

const POWER = ["node-down", "no-power"];
const ALSO_STATED_BY: Partial<Record<FaultName, readonly string[]>> = {
  shutdown: POWER,
  "process-frozen": ["component-frozen"],
  "etcd-full": ["no-space"],
};

function faultOf({ fault, target }: Command & { type: "fault" }, scene: Scene): Omit<Broken, "command"> {
  if (FAULT_TARGETS[fault] === "zone") {
    const parts = Object.values(scene.hosts).flatMap(({ id, zone }) => (zone === target ? id : []));
    return { parts, statedBy: [fault, ...POWER] };
  }
  return {
    parts: target ? [target] : ["cloud", "workstation"],
    statedBy: [fault, ...(ALSO_STATED_BY[fault] ?? [])],
  };
}

export function brokenBy(command: Command, target: string, scene: Scene): Broken {
  const of = (parts: readonly string[], ...statedBy: string[]): Broken => ({ command, parts, statedBy });
  switch (command.type) {
    case "fault":
      return { command, ...faultOf(command, scene) };
    case "power-off":
      return of([target], ...POWER);
    case "cut":
      return of(command.b === "*" ? [command.a] : [command.a, command.b], "link-cut", "cut-off");
    case "set-link":
      return of([target], command.delay > 0 ? "slow-link" : "lossy-link", "bad-link");
    case "slow-disk":
    case "cloud-outage":
      return of([target], command.type);
    case "shell":
      return of([target], "cordoned", "drain-blocked", "drain-waits");
    default:
      throw new Error(`the sweep does not know what ${command.type} breaks`);
  }
}

export const isDrain = ({ command }: Broken): boolean => command.type === "shell";

/** True if the host or process is a broken part, runs on one, or is the machine of one. */
export const isPartOf = (id: string, { parts }: Broken): boolean =>
  parts.some((part) => part === id || part === firstPart(id) || firstPart(part) === id);

const nameOf = ({ key, values }: Problem | Reason): string => ("fault" in values ? values.fault : key);

export const problemStates = (problem: Problem, broken: Broken): boolean =>
  broken.statedBy.includes(nameOf(problem)) && isPartOf(problem.subject.id, broken);

/** A zone, the registry and the cloud's API are no hosts. */
export function reasonStates(reason: Reason, broken: Broken): boolean {
  const { values } = reason;
  if ("problem" in values) return problemStates(values.problem, broken);
  // The scheduler names a cordon itself.
  if (reason.key === "fits-nowhere")
    return isDrain(broken) && reason.values.message.includes("were unschedulable");
  if (reason.key === "link-cut")
    return (
      broken.command.type === "cut" &&
      [reason.values.host, ...reason.values.machines].some((id) => isPartOf(id, broken))
    );
  const isOfHost = "host" in values && values.host !== "" && nameOf(reason) !== "zone-outage";
  return broken.statedBy.includes(nameOf(reason)) && (!isOfHost || isPartOf(values.host, broken));
}
