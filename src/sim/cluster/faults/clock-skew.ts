import { ok } from "../../../shared/result";
import { SECOND } from "../../kernel/time";
import type { MachineFaultPlanner } from "./planner";

const TWO_DAYS = 2 * 86_400;

/** Unlike `date -s`, it outlasts a reboot. */
export const planClockSkew: MachineFaultPlanner = (host, { on, seconds = TWO_DAYS }) =>
  ok(() => host.clock.set(on ? Math.round(seconds * SECOND) : 0, true));
