/** Sends one request to a Service through a machine's packet rules. */
import { err, ok, type Result } from "../../shared/result";
import type { Host } from "../../machine/kernel/host";
import { RequestRound } from "../../kubernetes/node/kube-proxy/rounds";
import { RuleTable } from "../../kubernetes/node/kube-proxy/rule-table";
import { requestSite } from "../../kubernetes/node/traffic/users";
import type { Command } from "../commands";

/** A source address that no other client uses. */
const CLIENT_IP = "198.51.100.77";

export function sendRequest(
  host: Host,
  command: Extract<Command, { type: "send-request" }>,
): Result<() => void, string> {
  const key = `${command.namespace}/${command.service}`;
  const table = RuleTable.of(host);
  const port = table
    ?.portsOf(key)
    .find((one) => one.protocol === "TCP" && one.port === (command.port ?? one.port));
  if (!table || !port) return err(`${host.name} has no rule for such a TCP port of the Service ${key}`);
  const { kernel } = host;
  const [from, source, site] =
    port.nodePort > 0
      ? [kernel.network.host("users"), CLIENT_IP, { ip: host.ip, port: port.nodePort }]
      : [host, host.ip, { ip: port.clusterIps[0] ?? "", port: port.port }];
  return ok(() => {
    const round = table.writer && kernel.rounds?.keep(new RequestRound(table.writer, "", key));
    from.start(`curl-${kernel.newId()}`, function* (process) {
      if (round) table.traced.add(Object.assign(round, { port, source }));
      const { response, server } = yield* requestSite(process, site, source);
      if (!round) return;
      round.response = response;
      // If the first endpoint has no route, the packet is retransmitted and the rule chooses again.
      round.target = server?.ip ?? round.target;
      table.traced.delete(round);
      kernel.rounds?.end(round);
    });
  });
}
