/** `kubectl port-forward` (kubectl `pkg/cmd/portforward/portforward.go`). */
import type { Task } from "../../../machine/kernel/task";
import type { Command } from "../cli/command";
import { fail, Failure } from "../cli/failure";
import { completePods } from "../complete/objects";
import type { Context } from "../context";
import { mustFindObjects } from "../resource/builder";
import { pathOf, type Info } from "../resource/info";
import { byActivity, firstPodOf, type PodObject } from "../resource/pods-of";
import { Forwarder, type ForwardedPort } from "./forwarder";
import { remotePorts } from "./forwarded-ports";

const LOCALHOST = "127.0.0.1";
/** The Linux ephemeral port range (`net.ipv4.ip_local_port_range`). */
const FREE_PORTS = [32_768, 60_999] as const;

export const portForward: Command = {
  name: "port-forward",
  group: "debug",
  summary: "Forwards local ports to a pod",
  usage: "port-forward TYPE/NAME [options] [LOCAL_PORT:]REMOTE_PORT [...[LOCAL_PORT_N:]REMOTE_PORT_N]",
  examples: ["kubectl port-forward deployment/web 8080:80", "kubectl port-forward svc/web :http &"],
  flags: [
    { name: "address", type: "strings", default: "localhost", help: "Addresses to listen on." },
    { name: "pod-running-timeout", type: "duration", default: "1m0s", help: "How long to wait for a pod." },
  ],
  complete: completePods,
  *run(context) {
    const { args, flags } = context;
    const [name = "", ...ports] = args;
    if (ports.length === 0) throw context.usage("TYPE/NAME and list of ports are required for port-forward");
    const { pod, info } = yield* podOf(context, name);
    const wanted = remotePorts(info.mapping.kind === "Service" ? info.object : undefined, pod, ports);
    const phase = pod.status?.phase ?? "";
    if (phase !== "Running")
      throw fail(`unable to forward port because pod is not running. Current status=${phase}`);
    const addresses = flags.strings("address").map(addressOf);
    const pairs = wanted.map(portsOf);
    const forwarder = new Forwarder(context, yield* connect(context, pod));
    if (pairs.filter((port) => listen(context, forwarder, port, addresses)).length === 0) {
      const list = pairs.map(({ local, remote }) => `{${local} ${remote}}`).join(" ");
      throw fail(`unable to listen on any of the requested ports: [${list}]`);
    }
    yield* forwarder.run();
    throw fail("lost connection to pod");
  },
};

function* podOf(context: Context, name: string): Task<{ readonly pod: PodObject; readonly info: Info }> {
  const named = name.includes("/") ? [name] : ["pods", name];
  const { infos } = yield* mustFindObjects(context, { args: named, namespace: context.namespace });
  const info = infos[0] as Info;
  const { kind, group, version } = info.mapping;
  if (kind === "Pod" && group === "") return { pod: info.object as PodObject, info };
  const timeout = context.flags.duration("pod-running-timeout");
  const verb = `cannot attach to *${version}.${kind}: `;
  const { pod } = yield* firstPodOf(context, info, byActivity, timeout, verb);
  return { pod, info };
}

function* connect(context: Context, { metadata }: PodObject) {
  const mapping = yield* context.resource("pods");
  const path = pathOf(mapping, metadata?.namespace ?? "", metadata?.name ?? "", "portforward");
  try {
    return yield* context.rest.converse(path, {});
  } catch (e) {
    if (!(e instanceof Failure)) throw e;
    throw fail(`error upgrading connection: ${e.message}`);
  }
}

function addressOf(text: string): string {
  if (text === "localhost") return LOCALHOST;
  const parts = text.split(".");
  if (parts.length === 4 && parts.every((part) => /^\d{1,3}$/.test(part) && Number(part) < 256)) return text;
  throw fail(`${text} is not a valid IP`);
}

function portsOf(text: string): ForwardedPort {
  const parts = text.split(":");
  if (parts.length > 2) throw fail(`invalid port format '${text}'`);
  const local = parts.length === 2 ? parts[0] || "0" : text;
  const remote = parts.at(-1) ?? "";
  const ports = { local: numberOf(local, "local"), remote: numberOf(remote, "remote") };
  if (ports.remote === 0) throw fail("remote port must be > 0");
  return ports;
}

function numberOf(text: string, which: string): number {
  const why = !/^\d+$/.test(text)
    ? "invalid syntax"
    : Number(text) > 65_535
      ? "value out of range"
      : undefined;
  if (why === undefined) return Number(text);
  throw fail(
    `error parsing ${which} port '${text}': strconv.ParseUint: parsing ${JSON.stringify(text)}: ${why}`,
  );
}

const NO_ADDRESS = "cannot assign requested address";
const unable = (protocol: string, address: string, port: number, why: string): string =>
  `unable to create listener: Error listen ${protocol} ${address}:${port}: bind: ${why}`;

/** Listens on a local port, or prints the error. */
function listen(
  context: Context,
  forwarder: Forwarder,
  { local, remote }: ForwardedPort,
  addresses: readonly string[],
): boolean {
  const { host, ip, kernel } = context.io.process;
  const isTaken = (port: number): boolean => host.isTaken(ip, port);
  let port = local;
  while (port === 0 || (local === 0 && isTaken(port)))
    port = kernel.rng("local ports").between(...FREE_PORTS);
  const foreign = addresses.find((a) => a !== LOCALHOST && a !== "0.0.0.0" && a !== ip);
  const why = isTaken(port) ? "address already in use" : NO_ADDRESS;
  if (isTaken(port) || foreign !== undefined) {
    const problems = addresses.flatMap((address) => [
      unable("tcp4", address, port, why),
      ...(address === LOCALHOST ? [unable("tcp6", "[::1]", port, NO_ADDRESS)] : []),
    ]);
    const failed = "Listeners failed to create with the following errors";
    context.err(`Unable to listen on port ${port}: ${failed}: [${problems.join(" ")}]\n`);
    return false;
  }
  forwarder.listen({ local: port, remote }, addresses);
  for (const address of addresses) context.out(`Forwarding from ${address}:${port} -> ${remote}\n`);
  return true;
}
