/** Outlines of the machines of a cluster that is still starting. */
import { useMemo } from "react";
import type { ReactNode } from "react";
import { useStartupProgress } from "../../core/session/startup-progress";
import { machineRows } from "./machine-rows";
import "./upcoming-machines.css";

export function UpcomingMachines(): ReactNode {
  const upcoming = useStartupProgress((state) => state.upcoming);
  const rows = useMemo(() => machineRows(upcoming), [upcoming]);
  return rows.map((labels, row) => (
    <ul key={row} className="upcoming-machines" aria-hidden>
      {labels.map((label, index) => (
        <li key={index} data-upcoming={label} />
      ))}
    </ul>
  ));
}
