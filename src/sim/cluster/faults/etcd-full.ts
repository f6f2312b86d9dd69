import { err } from "../../../shared/result";
import type { MachineFaultPlanner } from "./planner";

export const planEtcdFull: MachineFaultPlanner = () => err("not built yet");
