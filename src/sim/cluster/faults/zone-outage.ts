import { err } from "../../../shared/result";
import type { FaultPlanner } from "./planner";

export const planZoneOutage: FaultPlanner = () => err("not built yet");
