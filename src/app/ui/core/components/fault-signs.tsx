/** Icons for a machine's faults, loaded with the first fault. */
import {
  ClockAlert,
  DatabaseZap,
  MapPinOff,
  Moon,
  Pause,
  SaveOff,
  ShieldX,
  Snowflake,
  Turtle,
  WifiOff,
} from "lucide-react";
import type { ReactNode } from "react";
import { faultMessages } from "../../../i18n/faults";
import { text } from "../../../i18n/text";

/** A registry outage belongs to no machine, and appears in the health summary instead. */
export const FAULT_SIGNS = [
  ["machine-frozen", Snowflake],
  ["process-frozen", Pause],
  ["shutdown", Moon],
  ["disk-full", SaveOff],
  ["etcd-full", DatabaseZap],
  ["clock-skew", ClockAlert],
  ["certificate-expired", ShieldX],
  ["zone-outage", MapPinOff],
  ["slow-link", Turtle],
  ["lossy-link", WifiOff],
] as const;

export interface FaultSignsProps {
  readonly faults: readonly string[];
  /** Show each icon's label beside it. */
  readonly showLabels?: boolean;
}

export function FaultSigns({ faults, showLabels = false }: FaultSignsProps): ReactNode {
  return FAULT_SIGNS.filter(([fault]) => faults.includes(fault)).map(([fault, Sign]) => {
    const { sign } = faultMessages()[fault];
    return (
      <span key={fault} className="fault-sign" title={sign} data-fault={fault}>
        <Sign size={18} aria-hidden />
        {fault === "disk-full" && !showLabels && <b aria-hidden>{text.stage.diskFull}</b>}
        <span className={showLabels ? undefined : "sr-only"}>{sign}</span>
      </span>
    );
  });
}
