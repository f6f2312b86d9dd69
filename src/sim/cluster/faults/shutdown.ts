import { err, ok } from "../../../shared/result";
import { bootAfterShutdown, shutDown } from "../machine-shutdown";
import type { MachineFaultPlanner } from "./planner";

/** kubeadm sets no period, and without one a shutdown looks like a power cut. The command shows the other case. */
const ASSUMED = { shutdownGracePeriod: "30s", shutdownGracePeriodCriticalPods: "10s" };

export const planShutdown: MachineFaultPlanner = (host, { on }) => {
  if (!on) return ok(() => bootAfterShutdown(host));
  if (host.frozen) return err(`${host.name} is frozen`);
  return host.powered ? ok(() => void shutDown(host, false, ASSUMED)) : err(`${host.name} has no power`);
};
