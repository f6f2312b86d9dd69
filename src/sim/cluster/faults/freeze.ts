import { err, ok } from "../../../shared/result";
import { freezeHost, freezeProcess } from "../../kernel/freeze";
import type { MachineFaultPlanner } from "./planner";

export const planProcessFreeze: MachineFaultPlanner = (host, { target, on }) => {
  const name = target.slice(host.name.length + 1);
  if (name === "") return err(`name a process, as in ${host.name}/kubelet`);
  const process = host.processes.get(name);
  if (process === undefined && on) return err(`${name} does not run on ${host.name}`);
  return ok(() => process && freezeProcess(process, on));
};

export const planMachineFreeze: MachineFaultPlanner = (host, { on }) =>
  on && !host.powered ? err(`${host.name} has no power`) : ok(() => freezeHost(host, on));
