import { err, ok } from "../../shared/result";
import { bootAfterShutdown, shutDown } from "../machines/machine-shutdown";
import type { MachineFaultPlanner } from "./planner";

/**
 * kubeadm sets no grace period, so a shutdown would look like a power cut. The fault assumes these to show a
 * graceful one.
 */
const ASSUMED_GRACE_PERIODS = { shutdownGracePeriod: "30s", shutdownGracePeriodCriticalPods: "10s" };

export const planShutdown: MachineFaultPlanner = (host, { on }) => {
  if (!on) return ok(() => bootAfterShutdown(host));
  if (host.frozen) return err(`${host.name} is frozen`);
  return host.powered
    ? ok(() => void shutDown(host, false, ASSUMED_GRACE_PERIODS))
    : err(`${host.name} is powered off`);
};
