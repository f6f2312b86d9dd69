import { readSession } from "../../cluster/history/read-session";
import type { ClusterConfig } from "../../cluster/commands";
import { fromFiles } from "../support/twin-sources";

/**
 * Returns the configuration of a cluster that starts from a dump.
 * @throws a user-facing error if the dump contains no cluster
 */
export async function configOfTwin(dumpPath: string, { seed }: ClusterConfig): Promise<ClusterConfig> {
  const session = readSession(JSON.stringify(await fromFiles([dumpPath])));
  if (!session.ok) throw new Error(session.error);
  return { ...session.value.config, seed };
}
