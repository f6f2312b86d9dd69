import type { Cluster } from "../../../cluster/cluster";
import { commandError } from "../../../cluster/history/history";
import { SECOND } from "../../../machine/kernel/time";
import type { Command, PageRequest, WorkerApiResponse } from "../protocol/protocol";
import { RequestError } from "./request-error";
import { resumable } from "./sandbox-gate";

/** A request may take this much simulated time while the cluster is otherwise paused. */
const REQUEST_TIMEOUT = 70 * SECOND;

type ApiRequest = Extract<PageRequest, { t: "request" }>["request"];
type HttpCommand = Extract<Command, { type: "http" }>;

/** The page's requests to the simulated API server. */
export class ApiRequests {
  #count = 0;
  /** The ids of those that have no response yet. */
  readonly #inFlight = new Set<string>();

  get isIdle(): boolean {
    return this.#inFlight.size === 0;
  }

  /** For a new cluster, whose history already uses the ids up to `highestId`. */
  reset(highestId: number): void {
    this.#count = Math.max(this.#count, highestId);
    this.#inFlight.clear();
  }

  /** @returns the command that sends the request */
  open(cluster: Cluster, request: ApiRequest, reply: (response: WorkerApiResponse) => void): HttpCommand {
    const command: HttpCommand = { type: "http", id: `request-${++this.#count}`, request };
    const wrong = commandError(command);
    if (wrong !== undefined) throw new RequestError(wrong);
    this.#inFlight.add(command.id);
    cluster.onResponse(command.id, (response) => {
      this.#inFlight.delete(command.id);
      reply(response);
    });
    return command;
  }

  /** Advances a paused cluster only until the response arrives. */
  awaitResponse({ kernel }: Cluster, id: string): void {
    const limit = kernel.now + REQUEST_TIMEOUT;
    resumable(() => {
      while (this.#inFlight.has(id) && (kernel.nextTime() ?? limit) < limit) kernel.step();
    });
  }
}
