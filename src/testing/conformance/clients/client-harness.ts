import { Cluster } from "../../../engine/lazy/whole";
import type { ClusterConfig } from "../../../cluster/commands";
import { DEFAULT_CONFIG } from "../../../cluster/config";
import { ClientTime } from "../../../cli/server/client-time";
import { ApiListener } from "../../../cli/server/api-listener";
import { writeKubeconfig } from "../../../cli/server/kubeconfig";
import { OnDemandBackend } from "./on-demand-backend";
import { ClientHome } from "./programs";

const TOKEN = "token-of-a-test";
/** Matches the kubeconfig of the page's terminal, so both clients print the same names. */
const KUBEADM_NAMES = {
  cluster: "kubernetes",
  user: "kubernetes-admin",
  context: "kubernetes-admin@kubernetes",
};

/** A client clock that remembers the original of every timestamp it shifts. */
export class TestClock extends ClientTime {
  readonly #originals = new Map<string, string>();

  override toClient(time: string, offset: number, uid?: string): string {
    const shifted = super.toClient(time, offset, uid);
    this.#originals.set(withoutZeros(shifted), time);
    return shifted;
  }

  /** Maps a printed timestamp back to cluster time. Other text is returned unchanged. */
  original(time: string): string {
    return this.#originals.get(withoutZeros(time)) ?? time;
  }
}

/** Some clients add zero decimals. */
const withoutZeros = (time: string): string => time.replace(/\.0+Z$/, "Z");

/** A booted cluster behind the real HTTP server, with on-demand time and a home directory for real clients. */
export interface ClientHarness {
  readonly cluster: Cluster;
  readonly time: OnDemandBackend;
  /** Converts between client and cluster time. */
  readonly clock: TestClock;
  readonly home: ClientHome;
  /** Path of the cluster's kubeconfig. */
  readonly kubeconfig: string;
  close(): Promise<void>;
}

/** Boots a cluster, small by default. */
export async function openClientHarness(config: Partial<ClusterConfig> = {}): Promise<ClientHarness> {
  const cluster = new Cluster({ ...DEFAULT_CONFIG, masters: 1, workers: 2, traffic: 0, ...config });
  cluster.boot();
  const time = new OnDemandBackend(cluster);
  const clock = new TestClock();
  const server = new ApiListener(time, TOKEN, undefined, clock);
  const port = await server.open(0);
  const { certificate } = server;
  const file = writeKubeconfig({ url: `http://127.0.0.1:${port}`, certificate }, TOKEN, KUBEADM_NAMES);
  const home = new ClientHome(file.path);
  return {
    cluster,
    time,
    clock,
    home,
    kubeconfig: file.path,
    async close() {
      await server.close();
      file.remove();
      home.remove();
    },
  };
}
