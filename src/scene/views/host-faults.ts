import { FAULT_TARGETS } from "../../shared/contracts/faults";
import { firstPart } from "../../shared/text/path";
import type { FaultView } from "../model/health";
import type { HostFault, HostView } from "../model/hosts";
import type { LinkView } from "../model/network";

/** Adds the active faults to each host's view. A degraded link is attributed to the host with more degraded links. */
export function addFaults(
  hosts: Map<string, HostView>,
  faults: readonly FaultView[],
  links: readonly LinkView[],
): void {
  const add = (id: string, fault: HostFault): void => {
    const host = hosts.get(id);
    if (host && !host.faults?.includes(fault))
      hosts.set(id, { ...host, faults: [...(host.faults ?? []), fault] });
  };
  for (const { fault, target } of faults) {
    if (FAULT_TARGETS[fault] !== "zone") add(firstPart(target), fault);
    else for (const { id, zone, powered } of hosts.values()) if (zone === target && !powered) add(id, fault);
  }
  for (const [fault, number] of [
    ["slow-link", "delay"],
    ["lossy-link", "lossPpm"],
  ] as const) {
    const bad = links.filter((link) => link[number] > 0);
    const counts = new Map<string, number>();
    const count = (id: string): number => counts.get(id) ?? 0;
    for (const { a, b } of bad) counts.set(a, count(a) + 1).set(b, count(b) + 1);
    for (const { a, b } of bad) {
      if (count(a) >= count(b)) add(a, fault);
      if (count(b) >= count(a)) add(b, fault);
    }
  }
}
