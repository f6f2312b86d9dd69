import { Cluster } from "../../late/whole";
import type { ClusterConfig } from "../../sim/cluster/commands";
import { DEFAULT_CONFIG } from "../../sim/cluster/config";
import { ClientTime } from "../client-time";
import { Door } from "../door";
import { writeKubeconfig } from "../kubeconfig";
import { OnDemand } from "./demand";
import { ClientHome } from "./programs";

const TOKEN = "token-of-a-test";
/** Matches the kubeconfig of the page's terminal, so both clients print the same names. */
const AS_KUBEADM = {
  cluster: "kubernetes",
  user: "kubernetes-admin",
  context: "kubernetes-admin@kubernetes",
};

/** A client clock that remembers the original of every timestamp it shifts. */
export class TestClock extends ClientTime {
  readonly #told = new Map<string, string>();

  override toClient(time: string, offset: number, uid?: string): string {
    const told = super.toClient(time, offset, uid);
    this.#told.set(withoutZeros(told), time);
    return told;
  }

  /** Maps a printed timestamp back to cluster time. Other text is returned unchanged. */
  original(time: string): string {
    return this.#told.get(withoutZeros(time)) ?? time;
  }
}

/** Some clients add zero decimals. */
const withoutZeros = (time: string): string => time.replace(/\.0+Z$/, "Z");

/** A booted cluster behind the real HTTP server, with on-demand time and a home directory for real clients. */
export interface World {
  readonly cluster: Cluster;
  readonly time: OnDemand;
  /** Converts between client and cluster time. */
  readonly clock: TestClock;
  readonly home: ClientHome;
  /** Path of the cluster's kubeconfig. */
  readonly kubeconfig: string;
  close(): Promise<void>;
}

/** Boots a cluster, small by default. */
export async function openWorld(config: Partial<ClusterConfig> = {}): Promise<World> {
  const cluster = new Cluster({ ...DEFAULT_CONFIG, masters: 1, workers: 2, traffic: 0, ...config });
  cluster.boot();
  const time = new OnDemand(cluster);
  const clock = new TestClock();
  const door = new Door(time, TOKEN, undefined, clock);
  const port = await door.open(0);
  const { certificate } = door;
  const file = writeKubeconfig({ url: `http://127.0.0.1:${port}`, certificate }, TOKEN, AS_KUBEADM);
  const home = new ClientHome(file.path);
  return {
    cluster,
    time,
    clock,
    home,
    kubeconfig: file.path,
    async close() {
      await door.close();
      file.remove();
      home.remove();
    },
  };
}
