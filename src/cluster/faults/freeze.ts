import { err, ok } from "../../shared/result";
import { freezeHost, freezeProcess } from "../../machine/kernel/freeze";
import type { MachineFaultPlanner } from "./planner";

export const planProcessFreeze: MachineFaultPlanner = (host, { target, on }) => {
  const name = target.slice(host.name.length + 1);
  if (name === "") return err(`specify a process, such as ${host.name}/kubelet`);
  const process = host.processes.get(name);
  if (process === undefined && on) return err(`${name} is not running on ${host.name}`);
  return ok(() => process && freezeProcess(process, on));
};

export const planMachineFreeze: MachineFaultPlanner = (host, { on }) =>
  on && !host.powered ? err(`${host.name} is powered off`) : ok(() => freezeHost(host, on));
