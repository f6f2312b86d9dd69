import { err, ok, type Result } from "../shared/result";
import type { Host } from "../machine/kernel/host";
import type { Network } from "../machine/kernel/network";
import type { Cluster } from "./cluster";
import type { Command } from "./commands";
import type { StreamCall } from "./machines/workstation";

/** A function that executes a command, or the reason why the command is rejected. */
export type Plan = Result<() => void, string>;

export function withCall(cluster: Cluster, id: string, act: (call: StreamCall) => Plan): Plan {
  const call = cluster.calls.get(id);
  return call === undefined ? err(`no request "${id}" is open`) : act(call);
}

export function withHost(cluster: Cluster, name: string, act: (host: Host) => Plan): Plan {
  const host = cluster.kernel.network.hosts.get(name);
  return host === undefined ? err(`there is no host "${name}"`) : act(host);
}

/** Only the cluster's own machines can be powered on or off. */
export function withMachine(cluster: Cluster, name: string, act: (host: Host) => Plan): Plan {
  return withHost(cluster, name, (h) =>
    h.kind === "master" || h.kind === "worker" || h.kind === "load-balancer"
      ? act(h)
      : err(`${name} is not a machine of the cluster`),
  );
}

export function changeLinks(cluster: Cluster, command: LinkCommand): Plan {
  const { network } = cluster.kernel;
  const a = network.hosts.get(command.a);
  if (a === undefined) return err(`there is no host "${command.a}"`);
  const others =
    command.b === "*" ? [...network.hosts.values()].filter((h) => h !== a) : [network.hosts.get(command.b)];
  for (const b of others) {
    if (b === undefined || b === a) return err(`there is no other host "${command.b}"`);
  }
  return ok(() => (others as Host[]).forEach((b) => changeLink(network, a, b, command)));
}

type LinkCommand = Extract<Command, { type: "cut" | "heal" | "set-link" }>;

function changeLink(network: Network, a: Host, b: Host, command: LinkCommand): void {
  switch (command.type) {
    case "cut":
      network.setFault(a, b, { cut: true });
      if (command.direction === "both") network.setFault(b, a, { cut: true });
      break;
    case "heal":
      for (const [x, y] of [
        [a, b],
        [b, a],
      ] as const) {
        if (network.fault(x, y)) network.setFault(x, y, { cut: false, delay: 0, lossPpm: 0 });
      }
      break;
    case "set-link": {
      const change = { delay: command.delay, lossPpm: command.lossPpm };
      network.setFault(a, b, change);
      network.setFault(b, a, change);
    }
  }
}
