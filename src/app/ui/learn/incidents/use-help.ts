import type { Help } from "../../../lessons/results/incident-record";
import { incidentRecordOf } from "../../core/incidents/incident-progress";
import { useProgress } from "../../core/progress/progress-store";
import { NO_HELP, useIncident, type OpenIncident } from "./incident-store";

/** The help that the student has had in the present attempt. */
export function useHelp(open: OpenIncident): Help {
  const record = useProgress((state) => incidentRecordOf(open, state));
  return useIncident(({ retry }) => retry) ?? record ?? NO_HELP;
}
