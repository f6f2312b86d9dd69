import { Cluster } from "../late/whole";
import { parseRequestInfo } from "../sim/api/requests/request-info";
import { reportFault } from "../worker/report-fault";
import type { StreamCall, StreamSink } from "../sim/cluster/workstation";
import { Door } from "./door";
import { secret } from "./guard";
import { writeKubeconfig } from "./kubeconfig";
import type { ServerOptions } from "./options";
import { Pace } from "./pace";

/** The maximum time that a client needs to read back its change, or to handle a watch event. */
const THINKING = { change: 1000, event: 50 };
const READS = new Set(["get", "list"]);

/** A running headless cluster and its HTTP server. */
export interface RunningServer {
  readonly url: string;
  /** The bearer token that every request needs. */
  readonly token: string;
  /** Path of the generated kubeconfig, which `close` deletes. */
  readonly kubeconfig: string;
  readonly cluster: Cluster;
  close(): Promise<void>;
}

/**
 * Boots a cluster, advances its time and serves its API on loopback.
 *
 * @param onCrash called if the simulation throws; the server then stops responding and should be closed
 * @throws if the port is in use
 */
export async function serve(
  options: ServerOptions,
  onCrash: (error: unknown) => void,
): Promise<RunningServer> {
  const token = secret();
  const cluster = new Cluster(options.config, { onFault: reportFault });
  const pace = new Pace(cluster.kernel, options.speed, onCrash);
  /** Each request is a root cause in the trace, like all external input. */
  const fromOutside = (act: () => void): void => {
    try {
      cluster.kernel.external(act);
    } catch (error) {
      onCrash(error);
    }
  };
  const door = new Door(
    {
      stream(request, sink) {
        let call: StreamCall | undefined;
        const { isResource, verb } = parseRequestInfo(request.method, request.path);
        const answered = pace.ask();
        const told: StreamSink = {
          ...sink,
          onResponse(answer, more) {
            answered();
            if (verb === "watch") pace.awaitClient(0);
            else if (isResource && !more && !READS.has(verb)) pace.awaitClient(THINKING.change);
            sink.onResponse(answer, more);
          },
          onItem(item) {
            if (verb === "watch") pace.awaitClient(THINKING.event);
            sink.onItem(item);
          },
        };
        fromOutside(() => (call = cluster.stream(request, told)));
        return {
          cancel() {
            answered();
            fromOutside(() => call?.cancel());
          },
          send: (input) => fromOutside(() => call?.send(input)),
        };
      },
      now: () => cluster.kernel.now,
    },
    token,
  );
  const port = await door.open(options.port);
  try {
    cluster.boot();
  } catch (error) {
    await door.close();
    throw error;
  }
  pace.start();
  const url = `http://127.0.0.1:${port}`;
  const file = writeKubeconfig({ url, certificate: door.certificate }, token);
  return {
    url,
    token,
    kubeconfig: file.path,
    cluster,
    async close() {
      pace.stop();
      file.remove();
      await door.close();
    },
  };
}
