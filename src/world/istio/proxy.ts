/** Istio's proxy: a sidecar that intercepts all of a pod's connections, or a standalone gateway. */
import { certificateOf } from "../envoy/envoy";
import { entryFor } from "../envoy/table";
import { newId, plain } from "../kit/responses";
import { isHttp, type ApiRequest } from "../kit/api";
import { behaviorWith } from "../kit/entry";
import {
  tryRelay,
  linkConnections,
  MS,
  relayResponse,
  type Connection,
  type Exchange,
  type Process,
  type Task,
} from "../kit/kernel";
import { behave, MIB, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { textIn } from "../kit/shared";
import { ECHO_PORT } from "../kit/shell";
import { subscribe } from "../kit/subscribe";
import { denial, modeOf, normalPath } from "./access";
import { ipOf, type ProxyConfig, type Outbound } from "./proxy-config";
import { lineOf, seriesOf, type Done } from "./reports";
import { plainRoute, type UpstreamCluster } from "./routes";
import { ISTIOD, METRICS, READY } from "./sidecar";
import { CONNECT, local, Upstream, type Dialer, type UpstreamResult } from "./upstream";

const [OUTBOUND, INBOUND] = [15_001, 15_006];
const OWN_PORTS = [READY.httpGet.port, METRICS.port, 15_090];
/** The source address that applications see on proxied inbound connections. */
const INSIDE = "127.0.0.6";
const DNS_PORT = 53;

/** A proxy's mTLS identity. `inner` is the application's identity if it also uses TLS. */
class Mutual {
  readonly principal: string;
  readonly inner: unknown;

  constructor(principal: string, inner: unknown) {
    this.principal = principal;
    this.inner = inner;
  }
}

/** The original destination ports of redirected inbound connections. */
const originalPorts = new WeakMap<Connection, number>();

/** istio-init: redirects the pod's connections to the proxy, even when the proxy is not running. */
export function divert({ process: { host, ip } }: Call): void {
  host.redirects.set(ip, (connection, port, incoming) => {
    const { client, source, protocol } = connection;
    if (protocol !== "TCP" || port === ECHO_PORT || port === DNS_PORT) return undefined;
    const isProxy = client === host.listener(ip, OUTBOUND)?.process;
    if (!incoming)
      return isProxy || connection.ip === ip || connection.ip.startsWith("127.") ? undefined : OUTBOUND;
    const isInside = source === ip && (!isProxy || connection.seenFrom === INSIDE);
    // Real Istio redirects kubelet probes to a proxy port that bypasses the rules.
    if (isInside || OWN_PORTS.includes(port) || client === host.processes.get("kubelet")) return undefined;
    originalPorts.set(connection, port);
    return INBOUND;
  });
}

/** The routing state of a connection. */
interface Way extends Outbound {
  readonly side: "outbound" | "inbound" | "gateway";
  /** `ip:port` */
  readonly meant: string;
  readonly port: number;
  readonly dial: Dialer;
}

export class Proxy {
  readonly #call: Call;
  readonly #process: Process;
  readonly #upstream: Upstream;
  #orders: ProxyConfig | undefined;
  /** A gateway's open ports, and whether each uses TLS. */
  readonly #open = new Map<number, boolean>();
  /** Connections that carry end-to-end TLS. */
  readonly #sealed = new WeakSet<Connection>();
  readonly #counts = new Map<string, number>();

  constructor(call: Call) {
    this.#call = call;
    this.#process = call.process;
    this.#upstream = new Upstream(call.process);
  }

  *run(role: string): Task<number> {
    const process = this.#process;
    const { namespace, name } = this.#call.context.sandbox;
    if (role === "sidecar") for (const port of [OUTBOUND, INBOUND]) this.#intercept(port);
    const who = { pod: `${namespace}/${name}`, role };
    // istiod sends only this type.
    process.spawn(
      "xds",
      subscribe(this.#call, this.#call.variables.get("CA_ADDR") ?? ISTIOD, who, (item) =>
        this.#take(item as ProxyConfig),
      ),
    );
    const serving = {
      ports: OWN_PORTS,
      latency: [200, 1 * MS],
      cpuPerRequest: 100,
      handleRequest: (asked: ProgramRequest) => this.#status(asked),
    } as const;
    return yield* behave(
      behaviorWith({ serving, startup: 500 * MS, memoryBytes: 40 * MIB, logFormat: {} }),
      this.#call,
    );
  }

  #status({ path }: ProgramRequest): ProgramResponse {
    if (path === READY.httpGet.path) return plain("", this.#orders === undefined ? 503 : 200);
    if (path !== METRICS.path) return plain("404 page not found\n", 404);
    const lines = [...this.#counts].map(([series, count]) => `${series} ${count}\n`);
    return plain(`# TYPE istio_requests_total counter\n${lines.join("")}`);
  }

  #take(orders: ProxyConfig): void {
    const process = this.#process;
    if (this.#orders === undefined) this.#call.out("info\tEnvoy proxy is ready\n");
    this.#orders = orders;
    const tableOf = (port: number): ProxyConfig["listeners"][number] | undefined =>
      this.#orders?.listeners.find((one) => one.port === port);
    for (const [port, isSecure] of this.#open) {
      const table = tableOf(port);
      if (table !== undefined && (table.certificates !== undefined) === isSecure) continue;
      process.unlisten(port);
      this.#open.delete(port);
    }
    for (const { port, certificates } of orders.listeners) {
      if (OWN_PORTS.includes(port) || !(port > 0) || process.host.isTaken(process.ip, port)) continue;
      this.#open.set(port, certificates !== undefined);
      const serve = (exchange: Exchange): void => {
        const cluster = { weight: 1, addresses: [] };
        const entries = tableOf(port)?.entries ?? [];
        const dial = this.#outward(undefined);
        this.#serve(exchange, {
          side: "gateway",
          meant: `${process.ip}:${port}`,
          port,
          entries,
          cluster,
          dial,
        });
      };
      process.listen(
        port,
        serve,
        certificateOf(() => tableOf(port)),
      );
    }
  }

  /**
   * Accepts every connection, even to an unreachable destination. Dials upstream immediately unless the port is known
   * to carry HTTP.
   */
  #intercept(port: number): void {
    const process = this.#process;
    const wayOf = (near: Connection): Way => (port === INBOUND ? this.#wayIn(near) : this.#wayOut(near));
    process.listenRelay(port, {
      onConnect: (near, answer) => {
        const way = wayOf(near);
        if (this.#orders?.protocols[way.meant] === "http") answer();
        else process.spawn("connect", this.#connect(near, way, answer));
      },
      onRequest: (exchange) => this.#serve(exchange, wayOf(exchange.connection)),
    });
  }

  *#connect(near: Connection, { cluster, dial }: Way, answer: (certificate?: unknown) => void): Task {
    const address = this.#upstream.choose(cluster);
    const far = address === undefined ? undefined : dial(address, cluster, CONNECT);
    if (far !== undefined && (yield* far.open()) === undefined) linkConnections(near, far);
    if (far?.certificate !== undefined) this.#sealed.add(near);
    answer(far?.certificate);
  }

  /** Uses mTLS to pods with a proxy, unless the peer or a DestinationRule disables it. */
  #outward(inner: unknown): Dialer {
    return (address, { tls }, dialTimeout) => {
      const [ip, port] = [ipOf(address), Number(address.split(":").at(-1))];
      const { peers, authentications = [], self } = this.#orders ?? {};
      const peer = peers?.[ip];
      const isAble = peer?.hasProxy === true && modeOf(authentications, peer, port) !== "DISABLE";
      const identity = isAble && tls !== "DISABLE" ? new Mutual(self?.principal ?? "", inner) : inner;
      return tls === "ISTIO_MUTUAL" && !isAble
        ? undefined
        : this.#process.connect(ip, port, { identity, dialTimeout });
    };
  }

  #wayOut({ ip, port, identity }: Connection): Way {
    const meant = `${ip}:${port}`;
    const cluster: UpstreamCluster = {
      name: "PassthroughCluster",
      weight: 1,
      addresses: [meant],
      tls: "DISABLE",
    };
    const known = this.#orders?.outbound[meant] ?? { cluster, entries: [plainRoute(cluster, "allow_any")] };
    return { ...known, side: "outbound", meant, port: Number(port), dial: this.#outward(identity) };
  }

  #wayIn(near: Connection): Way {
    const process = this.#process;
    const port = originalPorts.get(near) ?? 0;
    const meant = `${process.ip}:${port}`;
    const cluster = { name: `inbound|${port}||`, weight: 1, addresses: [meant] };
    const dial: Dialer = (_address, _cluster, dialTimeout) => {
      const identity = near.identity instanceof Mutual ? near.identity.inner : near.identity;
      const far = process.connect(process.ip, port, { identity, dialTimeout });
      far.seenFrom = INSIDE;
      return far;
    };
    return {
      side: "inbound",
      meant,
      port,
      cluster,
      dial,
      entries: [{ ...plainRoute(cluster, "default"), retries: { attempts: 0 } }],
    };
  }

  #serve(exchange: Exchange, way: Way): void {
    const { connection } = exchange;
    const { side, port, meant } = way;
    const orders = this.#orders;
    const principal = connection.identity instanceof Mutual ? connection.identity.principal : "";
    if (
      orders === undefined ||
      (side === "inbound" &&
        principal === "" &&
        modeOf(orders.authentications, orders.self, port) === "STRICT")
    ) {
      connection.abort();
      return;
    }
    const isPlain = !this.#sealed.has(connection) && orders.protocols[meant] !== "tcp";
    const path = isPlain && isHttp(exchange.request) ? normalPath(textIn(exchange.request, "path")) : "";
    // The value has the fields of an HTTP request.
    const request =
      path === ""
        ? undefined
        : ({ method: "GET", query: {}, ...(exchange.request as Partial<ApiRequest>), path } as ApiRequest);
    const ip = connection.seenFrom ?? connection.source;
    const denied =
      side === "outbound" ? undefined : denial(orders.policies, { principal, ip, port, request });
    if (request !== undefined) {
      const headers = { ...request.headers, ...this.#added(request, way, ip, principal) };
      this.#process.spawn("request", this.#handle(exchange, { ...request, headers }, way, denied));
    } else if (denied !== undefined || !tryRelay(this.#process, exchange)) connection.abort();
  }

  /** Headers added to a forwarded request. */
  #added({ headers }: ApiRequest, { side, port }: Way, ip: string, principal: string): ApiRequest["headers"] {
    const before = headers["x-forwarded-for"];
    const scheme = this.#open.get(port) === true ? "https" : "http";
    return {
      "x-forwarded-proto": (side !== "gateway" && headers["x-forwarded-proto"]) || scheme,
      "x-request-id": headers["x-request-id"] ?? newId(this.#process, "mesh"),
      ...(side === "gateway" && { "x-forwarded-for": before === undefined ? ip : `${before},${ip}` }),
      ...(principal !== "" && {
        "x-forwarded-client-cert": `By=spiffe://${this.#orders?.self.principal};Subject="";URI=spiffe://${principal}`,
      }),
    };
  }

  *#handle(exchange: Exchange, request: ApiRequest, way: Way, denied: string | undefined): Task {
    const process = this.#process;
    const from = process.now;
    const route = entryFor(way, request);
    let outcome: UpstreamResult = local(404, "", "NR route_not_found");
    if (denied !== undefined)
      outcome = local(403, "RBAC: access denied", `- rbac_access_denied_matched_policy[${denied}]`);
    else if (route !== undefined) outcome = yield* this.#upstream.pass(route, request, way.dial);
    const { response, passed } = outcome;
    const { seenFrom, source } = exchange.connection;
    const took = process.now - from;
    this.#report(
      {
        ...outcome,
        request,
        from,
        took,
        ip: seenFrom ?? source,
        meant: way.meant,
        route: route?.name ?? "-",
      },
      way,
    );
    const server = way.side === "outbound" ? "envoy" : "istio-envoy";
    const time = passed && { "x-envoy-upstream-service-time": String(Math.round(took / MS)) };
    const answer = { ...response, headers: { ...response.headers, ...time, server } };
    if (passed === undefined) {
      exchange.respond(answer);
      return;
    }
    exchange.closed.addWaiter({ settled: () => passed.cancel() });
    yield* relayResponse(process, exchange, passed, answer);
    if (passed.endError !== undefined) exchange.connection.abort();
    passed.connection.close();
  }

  #report(done: Done, { side }: Way): void {
    if (this.#orders === undefined) return;
    if (this.#orders.logsRequests) this.#call.context.log(lineOf(done));
    if (side === "inbound") return;
    const series = seriesOf(done, this.#orders);
    this.#counts.set(series, (this.#counts.get(series) ?? 0) + 1);
  }
}
