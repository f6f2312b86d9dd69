/** The text commands with which the user builds an empty cluster that has no page. */
import { setTimeout as delay } from "node:timers/promises";
import type { Cluster } from "../../engine/lazy/whole";
import { isComponent } from "../../shared/contracts/components";
import { shellLineOf, type StartStopCommand } from "../../shared/contracts/start-stop";

const USAGE = 'type "start MACHINE/COMPONENT", "stop MACHINE/COMPONENT" or "start rest"';
const POLL_MS = 250;
/** Longer than an API server's longest crash-loop back-off. */
const START_REST_TIMEOUT_US = 360e6;

export function buildHelp(cluster: Cluster): string {
  const missing = cluster.missingStarts().map(({ host, component }) => `${host}/${component}`);
  return `${USAGE}\nnot started: ${missing.join(" ") || "nothing"}`;
}

/** Executes one typed line. The cluster's time must be running. */
export async function runBuildLine(
  cluster: Cluster,
  line: string,
  print: (text: string) => void,
): Promise<void> {
  const [, verb, host = "", component = ""] = /^(start|stop)\s+(\S+)\/(\S+)$/.exec(line.trim()) ?? [];
  const isRest = /^start\s+rest$/.test(line.trim());
  const commands: StartStopCommand[] = isRest ? cluster.missingStarts() : [];
  if (isComponent(component))
    commands.push({ type: verb === "start" ? "start-component" : "stop-component", host, component });
  if (commands.length === 0) print(buildHelp(cluster));
  const retryUntil = cluster.kernel.now + (isRest ? START_REST_TIMEOUT_US : 0);
  for (const command of commands) {
    let error = await execute(cluster, command);
    while (error !== undefined && command.component === "kube-proxy" && cluster.kernel.now < retryUntil)
      error = await execute(cluster, command);
    print(error === undefined ? `done: ${shellLineOf(command)}` : `error: ${error}`);
  }
}

/** @returns the reason if the command failed */
async function execute(cluster: Cluster, command: StartStopCommand): Promise<string | undefined> {
  const { trace } = cluster.kernel;
  const before = trace.lastFact;
  const applied = cluster.apply(command);
  if (!applied.ok) return applied.error;
  if (command.component !== "kube-proxy") return undefined;
  for (;;) {
    await delay(POLL_MS);
    const result = trace.factsAfter(before).find((fact) => fact.kind === "kube-proxy-changed");
    if (result)
      return result.data.ok ? undefined : "kube-proxy is a DaemonSet, and no API server accepted the change";
  }
}
