import { ok } from "../../shared/result";
import { registryOutages } from "../../kubernetes/node/runtime/image-store";
import type { FaultPlanner } from "./planner";

export const planRegistryOutage: FaultPlanner = ({ kernel }, { on }) =>
  ok(() => {
    registryOutages[on ? "add" : "delete"](kernel);
    kernel.faults.note("registry-outage", "", on);
  });
