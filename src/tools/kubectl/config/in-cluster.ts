/** In-cluster configuration, the fallback for programs in a pod (client-go `rest/config.go`). */
import type { ProgramIo } from "../../../machine/userland/io";
import type { ContextEntry, ClusterEntry, UserEntry } from "./kubeconfig";

const ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

export interface InCluster {
  readonly cluster: ClusterEntry;
  readonly context: ContextEntry;
  readonly user: UserEntry;
}

export function inCluster({ env, files }: Pick<ProgramIo, "env" | "files">): InCluster | undefined {
  const host = env.get("KUBERNETES_SERVICE_HOST") ?? "";
  const port = env.get("KUBERNETES_SERVICE_PORT") ?? "";
  const tokenFile = `${ACCOUNT}/token`;
  if (host === "" || port === "" || files.read(tokenFile) === undefined) return undefined;
  const namespace = env.get("POD_NAMESPACE") || files.read(`${ACCOUNT}/namespace`)?.trim();
  return {
    cluster: { server: `https://${host}:${port}` },
    context: namespace ? { namespace } : {},
    user: { tokenFile },
  };
}
