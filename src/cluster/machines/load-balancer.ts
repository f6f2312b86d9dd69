import type { ApiRequest, ApiResponse } from "../../shared/http/http";
import { Channel, type Connection } from "../../machine/kernel/connection";
import type { Acceptor } from "../../machine/kernel/listener";
import type { Process, Program } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import { SECOND } from "../../machine/kernel/time";

/** The health check interval, and the consecutive failures and successes that change a backend's state. */
const CHECK_INTERVAL = 2 * SECOND;
const FALL = 3;
const RISE = 2;
/** After this time, a new connection is redispatched to another backend (`timeout connect`). */
const CONNECT_TIMEOUT = 5 * SECOND;

export interface Backend {
  readonly name: string;
  readonly ip: string;
}

export interface LoadBalancerConfig {
  backends: readonly Backend[];
  /**
   * Applies a change of `backends`, keeping connections to the remaining backends. The load balancer sets this
   * callback.
   */
  reload?: () => void;
}

/** The load balancer's state, for views. */
export interface LoadBalancerView {
  readonly backends: readonly {
    readonly name: string;
    readonly healthy: boolean;
    readonly connections: number;
  }[];
}

interface BackendState extends Backend {
  healthy: boolean;
  /** True if the backend accepts connections, regardless of its health. */
  reachable: boolean;
  streak: number;
  removed?: true;
  readonly connections: Set<Connection>;
}

const CHECK: ApiRequest = { method: "GET", path: "/readyz", query: {}, headers: {}, body: undefined };

/**
 * The API servers' load balancer. Models HAProxy in TCP mode, with its default check interval, fall and rise.
 *
 * Each connection goes to the healthy backend with the fewest connections, or to another if that one does not
 * respond (`option redispatch`). Marking a backend down closes its connections (`on-marked-down shutdown-sessions`).
 * If none is healthy, reachable backends are used (a second `backend` with `option tcp-check`), because API servers
 * without etcd can still serve from their caches.
 */
export function loadBalancerProgram(port: number, config: LoadBalancerConfig): Program {
  return function* loadBalancer(process) {
    let states: readonly BackendState[] = [];
    process.view = {
      get backends() {
        return states.map((s) => ({ name: s.name, healthy: s.healthy, connections: s.connections.size }));
      },
    } satisfies LoadBalancerView;
    const accept: Acceptor = (connection, attempt) => {
      const ranked = eligibleBackends(states).toSorted((a, b) => a.connections.size - b.connections.size);
      const chosen = ranked[attempt % Math.max(1, ranked.length)];
      if (chosen === undefined) return undefined;
      const leave = (): void => {
        for (const s of states) s.connections.delete(connection);
      };
      if (attempt === 0) connection.closed.addWaiter({ settled: leave });
      leave();
      chosen.connections.add(connection);
      return { ip: chosen.ip, port };
    };
    process.listenProxy(port, accept, CONNECT_TIMEOUT);
    const onCheck = (s: BackendState, up: boolean, reachable: boolean): void => {
      const lost = s.reachable && !reachable;
      s.reachable = reachable;
      const hasChanged = updateHealth(s, up);
      if (hasChanged) {
        process.fact("backend", s.name, { healthy: up, left: states.filter((x) => x.healthy).length });
      }
      if (s.healthy || !(hasChanged || lost) || eligibleBackends(states).includes(s)) return;
      for (const c of s.connections) c.abort();
      s.connections.clear();
    };
    const add = ({ name, ip }: Backend): BackendState => {
      const s: BackendState = { name, ip, healthy: true, reachable: true, streak: 0, connections: new Set() };
      process.spawn(`check ${name}`, check(process, s, port, onCheck));
      return s;
    };
    config.reload = () => {
      if (!process.alive) return;
      const before = states;
      states = config.backends.map((b) => before.find((s) => s.ip === b.ip) ?? add(b));
      for (const s of before) {
        if (states.includes(s)) continue;
        s.removed = true;
        for (const c of s.connections) c.abort();
      }
    };
    config.reload();
    for (;;) yield 3600 * SECOND;
  };
}

/** Returns the healthy backends, or else the reachable ones, or else all. */
function eligibleBackends(states: readonly BackendState[]): readonly BackendState[] {
  const healthy = states.filter((s) => s.healthy);
  if (healthy.length > 0) return healthy;
  const reachable = states.filter((s) => s.reachable);
  return reachable.length > 0 ? reachable : states;
}

function* check(
  process: Process,
  backend: BackendState,
  port: number,
  onCheck: (backend: BackendState, up: boolean, reachable: boolean) => void,
): Task {
  const channel = new Channel(process, backend.ip, port, {
    dialTimeout: CHECK_INTERVAL,
    keepalive: 10 * SECOND,
  });
  // Stagger the checks.
  yield process.kernel.rng("load-balancer").below(CHECK_INTERVAL);
  for (;;) {
    const connection = channel.get();
    const response = yield* connection.call(CHECK, { timeout: CHECK_INTERVAL, quiet: true });
    if (backend.removed) return channel.close();
    const up = response.ok && (response.value as ApiResponse).status === 200;
    onCheck(backend, up, connection.state === "open");
    // Reconnect to find out whether an unresponsive backend is still reachable.
    if (!response.ok) channel.close();
    yield CHECK_INTERVAL;
  }
}

/** Records a check result, and returns whether the backend's health changed. */
function updateHealth(backend: BackendState, up: boolean): boolean {
  if (up === backend.healthy) {
    backend.streak = 0;
    return false;
  }
  backend.streak++;
  if (backend.streak < (up ? RISE : FALL)) return false;
  backend.healthy = up;
  backend.streak = 0;
  return true;
}
