import { err } from "../../../shared/result";
import type { MachineFaultPlanner } from "./planner";

export const planDiskFull: MachineFaultPlanner = () => err("not built yet");
