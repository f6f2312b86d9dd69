import { Cluster } from "../../engine/lazy/whole";
import { parseRequestInfo } from "../../kubernetes/api/requests/request-info";
import { reportFault } from "../../app/worker/report-fault";
import type { StreamCall, StreamSink } from "../../cluster/machines/workstation";
import { ApiListener } from "./api-listener";
import { secret } from "./guard";
import { writeKubeconfig } from "./kubeconfig";
import type { ClusterConfig } from "../../cluster/commands";
import { Pace } from "./pace";

export { controllerTimeoutOf, enableControllerWatchdog } from "./controller-watchdog";

export interface ServeOptions {
  readonly config: ClusterConfig;
  /** Virtual seconds per wall second. */
  readonly speed: number;
  /** TCP port on 127.0.0.1; 0 for any free one. */
  readonly port: number;
}

/** The maximum time that a client needs to read back its change, or to handle a watch event. */
const CLIENT_REACTION_MS = { change: 1000, event: 50 };
const READ_VERBS = new Set(["get", "list"]);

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
  options: ServeOptions,
  onCrash: (error: unknown) => void,
): Promise<RunningServer> {
  const cluster = new Cluster(options.config, { onFault: reportFault });
  /** Each request is a root cause in the trace, like all external input. */
  const runExternal = (act: () => void): void => {
    try {
      cluster.kernel.external(act);
    } catch (error) {
      onCrash(error);
    }
  };
  const stream: Cluster["stream"] = (request, sink) => {
    let call: StreamCall | undefined;
    runExternal(() => (call = cluster.stream(request, sink)));
    return {
      cancel: () => runExternal(() => call?.cancel()),
      send: (input) => runExternal(() => call?.send(input)),
    };
  };
  return await serveCluster(cluster, stream, { ...options, prepare: () => cluster.boot() }, onCrash);
}

/**
 * Like `serve`, for an existing cluster. `options.prepare` runs once the port is open.
 *
 * @param stream passes a client's request to the cluster
 */
export async function serveCluster(
  cluster: Cluster,
  stream: Cluster["stream"],
  options: Omit<ServeOptions, "config"> & { readonly prepare?: () => void },
  onCrash: (error: unknown) => void,
): Promise<RunningServer> {
  const token = secret();
  const pace = new Pace(cluster.kernel, options.speed, onCrash);
  const listener = new ApiListener(
    {
      stream(request, sink) {
        const { isResource, verb } = parseRequestInfo(request.method, request.path);
        const endRequest = pace.beginRequest();
        const pacedSink: StreamSink = {
          ...sink,
          onResponse(response, more) {
            endRequest();
            if (verb === "watch") pace.awaitClient(0);
            else if (isResource && !more && !READ_VERBS.has(verb))
              pace.awaitClient(CLIENT_REACTION_MS.change);
            sink.onResponse(response, more);
          },
          onItem(item) {
            if (verb === "watch") pace.awaitClient(CLIENT_REACTION_MS.event);
            sink.onItem(item);
          },
        };
        const call = stream(request, pacedSink);
        return {
          cancel() {
            endRequest();
            call.cancel();
          },
          send: (input) => call.send(input),
        };
      },
      now: () => cluster.kernel.now,
    },
    token,
  );
  const port = await listener.open(options.port);
  try {
    options.prepare?.();
  } catch (error) {
    await listener.close();
    throw error;
  }
  pace.start();
  const url = `http://127.0.0.1:${port}`;
  const file = writeKubeconfig({ url, certificate: listener.certificate }, token);
  return {
    url,
    token,
    kubeconfig: file.path,
    cluster,
    async close() {
      pace.stop();
      file.remove();
      await listener.close();
    },
  };
}
