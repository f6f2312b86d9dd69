import { readSession } from "../../sim/cluster/read-session";
import type { ClusterConfig } from "../../sim/cluster/commands";
import { fromFiles } from "./sources";

/** The configuration of a cluster that begins as the one in a dump. @throws in a sentence, when there is none in it */
export async function configOfTwin(place: string, { seed }: ClusterConfig): Promise<ClusterConfig> {
  const session = readSession(JSON.stringify(await fromFiles([place])));
  if (!session.ok) throw new Error(session.error);
  return { ...session.value.config, seed };
}
