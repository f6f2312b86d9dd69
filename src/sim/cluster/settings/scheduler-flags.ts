import { CLIENT_FLAGS } from "./common-flags";

/** From `kube-scheduler --help` of v1.34. */
export const SCHEDULER_FLAGS = `
  ${CLIENT_FLAGS} config pod-max-in-unschedulable-pods-duration write-config-to`;
