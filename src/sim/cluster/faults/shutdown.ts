import { err } from "../../../shared/result";
import type { MachineFaultPlanner } from "./planner";

export const planShutdown: MachineFaultPlanner = () => err("not built yet");
