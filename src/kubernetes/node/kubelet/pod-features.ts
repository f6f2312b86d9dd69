import { Lazy } from "../../../shared/lazy";
import type { callHook } from "./containers/hook-calls";
import type { fileValue } from "./containers/env-file";
import type { storageProblem } from "./machine/local-storage";
import type { pullSecrets } from "./containers/pull-secrets";

/** Features of a pod's spec that no built-in workload uses. */
export const podFeatures = new Lazy<{
  readonly pullSecrets: typeof pullSecrets;
  readonly callHook: typeof callHook;
  readonly fileValue: typeof fileValue;
  readonly storageProblem: typeof storageProblem;
}>("lifecycle hooks, pull secrets, env files and storage limits");
