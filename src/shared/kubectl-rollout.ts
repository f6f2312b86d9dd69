/** The kinds that `kubectl rollout` supports. */
export const ROLLED_OUT: ReadonlySet<string> = new Set(["Deployment", "StatefulSet", "DaemonSet"]);

/** Returns the command that restarts a workload, such as `Deployment/default/web`, and waits for the rollout. */
export function restartLine(workload: string): string {
  const [kind = "", namespace = "", name = ""] = workload.split("/");
  const whose = `${kind.toLowerCase()}/${name} -n ${namespace}`;
  return `kubectl rollout restart ${whose} && kubectl rollout status ${whose}`;
}
