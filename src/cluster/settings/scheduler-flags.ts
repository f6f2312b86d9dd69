import { CLIENT_FLAGS } from "./common-flags";

/** The flags listed by `kube-scheduler --help` in v1.34. */
export const SCHEDULER_FLAGS = `
  ${CLIENT_FLAGS} config pod-max-in-unschedulable-pods-duration write-config-to`;
