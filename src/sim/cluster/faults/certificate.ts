import { err } from "../../../shared/result";
import type { MachineFaultPlanner } from "./planner";

export const planExpiredCertificate: MachineFaultPlanner = () => err("not built yet");
