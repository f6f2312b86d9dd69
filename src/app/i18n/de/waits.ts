/** German names of the timers that automatic speed skips. The time left follows each. */
import type { Translations } from "../text";

export const waits: Translations["text"]["waits"] = {
  "not-ready": "Node ist NotReady in",
  eviction: "Räumung in",
  lease: "Lease des Leaders endet in",
  restart: "Neustart in",
  pull: "neuer Pull in",
  "grace-period": "Grace Period endet in",
  "pre-stop": "preStop-Hook endet in",
  probe: "erste Probe in",
  "min-ready": "Pod gilt als verfügbar in",
  "progress-deadline": "Frist des Rollouts endet in",
  "job-back-off": "neuer Versuch des Jobs in",
  cron: "CronJob startet in",
  drain: "neuer Versuch des Drains in",
  autoscaler: "Autoscaler entscheidet binnen",
  "scale-up": "Autoscaler darf erhöhen in",
  "scale-down": "Autoscaler darf verringern in",
  memory: "Speicher ist voll in",
  kubelet: "kubelet reagiert binnen",
};
