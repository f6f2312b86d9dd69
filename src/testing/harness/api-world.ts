import { apiserverProgram, type ApiServerOptions } from "../../kubernetes/apiserver/apiserver";
import { ApiServerView } from "../../kubernetes/apiserver/view";
import type {
  ApiRequest,
  ApiResponse,
  ClientCertificate,
  HttpMethod,
  WatchEvent,
} from "../../shared/http/http";
import type { ApiObject } from "../../kubernetes/api/types";
import { etcd } from "../../kubernetes/etcd/server";
import { STREAM_END } from "../../machine/kernel/connection";
import type { Host } from "../../machine/kernel/host";
import { Kernel, type OnFault } from "../../machine/kernel/kernel";
import type { Process } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import { forever, TimedHarness } from "../../machine/kernel/test-network";
import { MS, SECOND } from "../../machine/kernel/time";

export const ADMIN: ClientCertificate = { commonName: "kubernetes-admin", organizations: ["system:masters"] };

/** Request options other than method and path. */
export interface RequestExtras {
  readonly body?: unknown;
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  /** The client's identity. Defaults to an administrator. */
  readonly as?: ClientCertificate | undefined;
  readonly anonymous?: boolean;
  /** Number of the API server; default 1. */
  readonly server?: number;
  readonly quiet?: boolean;
  readonly duplicateFields?: readonly string[];
}

/** An open watch and the events received so far. */
export interface Watching {
  readonly status: number;
  readonly events: WatchEvent<ApiObject>[];
  ended: boolean;
  stop(): void;
}

/** A minimal control plane of etcd members and API servers, plus a client host for tests. */
export class ApiWorld extends TimedHarness {
  readonly kernel: Kernel;
  readonly masters: Host[] = [];
  readonly #client: Process;

  constructor(masters = 1, options: ApiServerOptions = {}, seed = 1, onFault?: OnFault) {
    super();
    this.kernel = new Kernel({ seed, onFault });
    const members = Array.from({ length: masters }, (_, i) => {
      return { id: i + 1, name: `master-${i + 1}`, ip: `10.0.0.${11 + i}`, learner: false };
    });
    for (const member of members) {
      const host = this.#addHost(member.name, member.ip, "master");
      const program = etcd({ id: member.id, name: member.name, members, initialState: "new" });
      host.addUnit({ name: "etcd", program, restartDelay: 1 * SECOND });
      host.addUnit({ name: "kube-apiserver", program: apiserverProgram(options), restartDelay: 1 * SECOND });
      this.masters.push(host);
      host.powerOn();
    }
    const outside = this.#addHost("client", "10.0.9.1", "outside");
    outside.powerOn();
    this.#client = outside.start("client", forever);
    this.until(() => this.masters.every((_, i) => this.view(i + 1)?.started === true), 60 * SECOND);
    this.run(100 * MS);
  }

  view(server = 1): ApiServerView | undefined {
    const view = this.masters[server - 1]?.processes.get("kube-apiserver")?.view;
    return view instanceof ApiServerView ? view : undefined;
  }

  /** Sends a request and runs the simulation until the response arrives. */
  request(method: HttpMethod, path: string, extras: RequestExtras = {}): ApiResponse {
    let received: ApiResponse | undefined;
    this.send(method, path, extras, (response) => (received = response));
    this.until(() => received !== undefined, 70 * SECOND);
    return received as ApiResponse;
  }

  /** Sends a request and calls `done` with the response. A broken connection yields status 0. */
  send(method: HttpMethod, path: string, extras: RequestExtras, done: (response: ApiResponse) => void): void {
    const connection = this.#connect(extras);
    const options = extras.quiet === undefined ? {} : { quiet: extras.quiet };
    this.kernel.external(() => {
      const exchange = connection.start(makeRequest(method, path, extras), {
        timeout: 65 * SECOND,
        ...options,
      });
      this.#client.spawn("request", waitFor(exchange.response, done));
    });
  }

  get(path: string, query: Readonly<Record<string, string>> = {}): ApiResponse {
    return this.request("GET", path, { query });
  }

  create(path: string, body: unknown, extras: RequestExtras = {}): ApiResponse {
    return this.request("POST", path, { ...extras, body });
  }

  /** Opens a watch and waits for its initial events. */
  watch(path: string, query: Readonly<Record<string, string>> = {}, extras: RequestExtras = {}): Watching {
    const exchange = this.#connect(extras).start(
      makeRequest("GET", path, { ...extras, query: { watch: "true", ...query } }),
      { timeout: 30 * SECOND },
    );
    const watching = {
      status: 0,
      events: [] as WatchEvent<ApiObject>[],
      ended: false,
      stop: () => exchange.cancel(),
    };
    this.#client.spawn(
      "watch",
      (function* (): Task {
        const first = yield* exchange.response;
        if (!first.ok) return;
        watching.status = (first.value as ApiResponse).status;
        for (;;) {
          const item: unknown = yield* exchange.inbox.receive();
          if (item === STREAM_END) break;
          watching.events.push(item as WatchEvent<ApiObject>);
        }
        watching.ended = true;
      })(),
    );
    this.run(50 * MS);
    return watching;
  }

  #connect({ as = ADMIN, anonymous = false, server = 1 }: RequestExtras) {
    const ip = `10.0.0.${10 + server}`;
    return this.#client.connect(ip, 6443, anonymous ? {} : { identity: as });
  }

  #addHost(name: string, ip: string, kind: string): Host {
    return this.kernel.network.addHost({
      name,
      ip,
      kind,
      cpuMilli: 4000,
      memoryBytes: 8e9,
      latency: 100,
      bootTime: 1,
    });
  }
}

function makeRequest(method: HttpMethod, path: string, extras: RequestExtras): ApiRequest {
  const headers: Record<string, string> = { "content-type": "application/json", ...extras.headers };
  const { query = {}, body, duplicateFields } = extras;
  const request = { method, path, query, headers, body };
  return duplicateFields === undefined ? request : { ...request, duplicateFields };
}

function* waitFor(response: Generator | unknown, done: (response: ApiResponse) => void): Task {
  const result = yield* response as Generator<unknown, { ok: boolean; value?: unknown; error?: string }>;
  if (result.ok) done(result.value as ApiResponse);
  else done({ status: 0, headers: {}, body: result.error });
}
