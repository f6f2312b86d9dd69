import { err } from "../../../shared/result";
import type { FaultPlanner } from "./planner";

export const planRegistryOutage: FaultPlanner = () => err("not built yet");
