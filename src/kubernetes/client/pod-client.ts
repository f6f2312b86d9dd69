/** An in-cluster API client, configured from the pod's environment and service account token. */
import type { Process } from "../../machine/kernel/process";
import { RestClient } from "./rest-client";

interface PodProgram {
  readonly process: Process;
  readonly variables: ReadonlyMap<string, string>;
  readonly files: { read(path: string): string | undefined };
}

export const TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token";

/** Returns a client that authenticates as the pod's ServiceAccount, or undefined if no token is mounted. */
export function podClient(
  { process, variables, files }: PodProgram,
  userAgent: string,
): RestClient | undefined {
  const ip = variables.get("KUBERNETES_SERVICE_HOST");
  const token = (): string | undefined => files.read(TOKEN);
  if (ip === undefined || token() === undefined) return undefined;
  const port = Number(variables.get("KUBERNETES_SERVICE_PORT") ?? 443);
  return new RestClient(process, { ip, port, userAgent, token, qps: 20, burst: 40 });
}
