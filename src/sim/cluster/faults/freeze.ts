import { err } from "../../../shared/result";
import type { MachineFaultPlanner } from "./planner";

export const planProcessFreeze: MachineFaultPlanner = () => err("not built yet");

export const planMachineFreeze: MachineFaultPlanner = () => err("not built yet");
