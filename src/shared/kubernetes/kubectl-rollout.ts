/** The kinds that `kubectl rollout` supports. */
export const ROLLOUT_KINDS: ReadonlySet<string> = new Set(["Deployment", "StatefulSet", "DaemonSet"]);

/** Returns the command that restarts a workload, such as `Deployment/default/web`, and waits for the rollout. */
export function restartCommandLine(workload: string): string {
  const [kind = "", namespace = "", name = ""] = workload.split("/");
  const target = `${kind.toLowerCase()}/${name} -n ${namespace}`;
  return `kubectl rollout restart ${target} && kubectl rollout status ${target}`;
}
