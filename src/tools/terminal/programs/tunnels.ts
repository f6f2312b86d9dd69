/** Client and server sides of `ssh -L` and `-D` port forwarding. */
import { err, ok, type Result } from "../../../shared/result";
import { isSocksRequest, type Destination, type SocksResponse } from "../../../kubernetes/api/requests/socks";
import type { Connection, Exchange } from "../../../machine/kernel/connection";
import type { Process } from "../../../machine/kernel/process";
import { tryRelay, linkConnections } from "../../../machine/kernel/relay";
import type { Task } from "../../../machine/kernel/task";
import { boundIps } from "../../../machine/kernel/bind-address";
import { resolve, type Names } from "../../../machine/userland/network/resolver";
import type { Options } from "../../../machine/userland/tools/options";
import type { SshRequest } from "../sshd";

export interface Tunnel {
  readonly port: number;
  /** The bind address. */
  readonly address: string;
  /** The destination, or undefined for a dynamic (SOCKS) tunnel. */
  readonly to: Destination | undefined;
}

/** Handles the server side of a forwarded connection. */
export function* forward(
  process: Process,
  names: Names,
  exchange: Exchange,
  { host, port }: Destination,
): Task {
  const found = yield* resolve(process, host, names);
  // Pass the client certificate through the tunnel.
  const { identity } = exchange.connection;
  const far = found.ok ? process.connect(found.value.address, port, { identity }) : undefined;
  const error = yield* far?.open() ?? [];
  if (far !== undefined && error === undefined) {
    linkConnections(exchange.connection, far);
    exchange.respond({ certificate: far.certificate } satisfies SocksResponse);
    return;
  }
  const how = error === "refused" ? "Connection refused" : "Connection timed out";
  exchange.respond({ problem: found.ok ? how : "Name or service not known" } satisfies SocksResponse);
}

/** Parses `-L [ADDRESS:]PORT:HOST:PORT` and `-D [ADDRESS:]PORT`. */
export function tunnelsIn(opts: Options): Result<readonly Tunnel[], string> {
  const tunnels: Tunnel[] = [];
  const isPort = (text: string | undefined): boolean => Number(text) >= 1 && Number(text) <= 65_535;
  for (const [flag, form, kind] of [
    ["L", /^(?:([^:]*):)?(\d+):([^:]+):(\d+)$/, "local"],
    ["D", /^(?:([^:]*):)?(\d+)$/, "dynamic"],
  ] as const)
    for (const text of opts.all(flag)) {
      const [, address = "localhost", port, host, remote] = form.exec(text) ?? [];
      if (!isPort(port) || !isPort(remote ?? port))
        return err(`Bad ${kind} forwarding specification '${text}'`);
      const to = host === undefined ? undefined : { host, port: Number(remote) };
      tunnels.push({ port: Number(port), address, to });
    }
  return ok(tunnels);
}

/**
 * Opens the client side of a tunnel, unless the port is in use.
 * @param way the connection to the remote sshd
 */
export function openTunnel(
  process: Process,
  { port, address, to }: Tunnel,
  way: Pick<Connection, "ip" | "port">,
  onError: (text: string) => void,
): boolean {
  if (process.host.isTaken(process.ip, port)) {
    onError(`bind [${boundIps([address], port)?.[0] ?? "0.0.0.0"}]:${port}: Address already in use\n`);
    return false;
  }
  function* open(near: Connection, destination: Destination, then: (opened: SocksResponse) => void): Task {
    const far = process.connect(way.ip, way.port, { identity: near.identity });
    const response = yield* far.call({ method: "forward", destination } satisfies SshRequest, { timeout: 0 });
    // sshd responds with this type.
    const opened = response.ok ? (response.value as SocksResponse) : { problem: "Connection reset by peer" };
    if (opened.problem === undefined) linkConnections(near, far);
    else {
      far.close();
      onError(`channel 2: open failed: connect failed: ${opened.problem}\n`);
    }
    then(opened);
  }
  process.listenRelay(port, {
    addresses: [address],
    onConnect(near, accept) {
      const go = ({ problem, certificate }: SocksResponse): void => {
        accept(certificate);
        if (problem !== undefined) near.abort();
      };
      if (to === undefined) accept();
      else process.spawn("tunnel", open(near, to, go));
    },
    onRequest(exchange) {
      const { connection, request } = exchange;
      if (tryRelay(process, exchange)) return;
      if (!isSocksRequest(request)) connection.abort();
      else
        process.spawn(
          "tunnel",
          open(connection, request.socks, (opened) => exchange.respond(opened)),
        );
    },
  });
  return true;
}
