import { err } from "../../../shared/result";
import type { MachineFaultPlanner } from "./planner";

export const planClockSkew: MachineFaultPlanner = () => err("not built yet");
