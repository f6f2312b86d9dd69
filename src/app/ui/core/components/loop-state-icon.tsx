/** A reconcile loop's state, as a shape and a colour. */
import { Check, Hourglass, OctagonPause, RotateCw, TriangleAlert } from "lucide-react";
import type { ReactNode } from "react";

const ICONS = {
  settled: [Check, "text-good"],
  working: [RotateCw, "text-pull"],
  held: [Hourglass, "text-mut"],
  blocked: [TriangleAlert, "text-bad"],
  stopped: [OctagonPause, "text-mut"],
} as const;

export function LoopStateIcon({ state }: { readonly state: keyof typeof ICONS }): ReactNode {
  const [Icon, colour] = ICONS[state];
  return <Icon size="1.1em" strokeWidth={2.5} className={colour} aria-hidden />;
}
