/** Docker networks: address allocation, reachability and name resolution. */
import { Future, SECOND, type Exchange, type Host, type Process, type Task } from "../kit/kernel";
import { shimsOf } from "../kit/runtime";
import { isRecord, textIn } from "../kit/shared";
import { namesOfMachine, resolve, type Names } from "../kit/shell";
import { kindNodesOf } from "./kind-nodes";
import { loadDockerContainers, type DockerContainer, type Link } from "./container-records";

const KEPT = "docker/networks";
const DAEMON = "dockerd";
const DNS = 53;
/** The port to which DNS queries for 127.0.0.11 are redirected. */
const RESOLVER_PORT = 41_053;

export interface Bridge {
  readonly name: string;
  readonly driver: string;
  /** A CIDR such as `172.18.0.0/16`, or empty if the network assigns no addresses. */
  readonly subnet: string;
  /** Whether outbound traffic is blocked. */
  readonly isInternal?: boolean;
}

export const BUILT_IN: readonly Bridge[] = [
  { name: "bridge", driver: "bridge", subnet: "172.17.0.0/16" },
  { name: "host", driver: "host", subnet: "" },
  { name: "none", driver: "null", subnet: "" },
];

export const isBuiltIn = (name: string): boolean => BUILT_IN.some((one) => one.name === name);
const isBridge = (one: unknown): one is Bridge => isRecord(one) && typeof one["subnet"] === "string";

export function bridgesOn(host: Host): readonly Bridge[] {
  const kept = host.disk.read(KEPT);
  const own = Array.isArray(kept) ? kept.filter(isBridge) : [];
  const hasKind = kindNodesOf(host).length > 0 && !own.some(({ name }) => name === "kind");
  return [
    ...BUILT_IN,
    ...own,
    ...(hasKind ? [{ name: "kind", driver: "bridge", subnet: "172.31.0.0/16" }] : []),
  ];
}

export const keepBridges = ({ disk }: Host, all: readonly Bridge[]): void =>
  disk.write(
    KEPT,
    all.filter(({ name }) => !isBuiltIn(name)),
  );

export const addressIn = ({ subnet }: Bridge, last: number): string =>
  subnet.replace(/\d+\/\d+$/, String(last));

/** Allocates the lowest free address. @returns undefined if the subnet is exhausted */
export function linkTo(host: Host, bridge: Bridge, aliases: readonly string[]): Link | undefined {
  if (bridge.name !== "bridge" && !host.units.includes(DAEMON)) {
    host.addUnit({ name: DAEMON, program: daemon, restartDelay: SECOND });
    host.startUnit(DAEMON);
  }
  if (bridge.driver === "host") return { network: bridge.name, ip: "", aliases };
  // A container without a network gets an unroutable address.
  const block = bridge.subnet === "" ? { ...bridge, subnet: "169.254.0.0/16" } : bridge;
  const all = Array.from({ length: 253 }, (_, i) => addressIn(block, i + 2));
  const ip = all.find((one) => host.addressName(one) === undefined);
  if (ip === undefined) return undefined;
  host.addAddress(ip, bridge.name);
  return { network: bridge.name, ip, aliases };
}

/** Only user-defined networks have an embedded DNS server. */
export const dnsFor = (links: readonly Link[]): Names["dns"] =>
  links.every(({ network }) => isBuiltIn(network))
    ? { servers: [], searches: [], ndots: 1 }
    : { servers: ["127.0.0.11"], searches: [], ndots: 0 };

export const isRunning = (host: Host, { id }: DockerContainer): boolean => {
  const shim = shimsOf(host).containers.get(id);
  return shim !== undefined && shim.exit === undefined;
};

/** Processes listen on the container's initial address. Addresses added later are forwarded to it. */
const homeOf = (host: Host, known: DockerContainer): string | undefined =>
  shimsOf(host).sandboxes.get(known.sandboxId)?.ip;

const at = (host: Host, ip: string): DockerContainer | undefined =>
  ip === host.ip ? undefined : loadDockerContainers(host).find((one) => homeOf(host, one) === ip);

/** The links of `other` to networks that it shares with `one`. */
const shared = (one: DockerContainer | undefined, other: DockerContainer): readonly Link[] =>
  other.links.filter(
    ({ network }) => network !== "none" && one?.links.some((link) => link.network === network),
  );

function* handleDnsQuery(process: Process, exchange: Exchange): Task {
  const { host } = process;
  const name = textIn(exchange.request, "name");
  const asker = at(host, exchange.connection.client.ip);
  const near = loadDockerContainers(host).flatMap((other) =>
    shared(asker, other)
      .filter(({ network }) => !isBuiltIn(network) && isRunning(host, other))
      .filter(({ aliases }) => [other.name, ...aliases].some((one) => one.toLowerCase() === name))
      .slice(0, 1)
      .map(({ ip }) => ip),
  );
  const far = yield* resolve(
    process,
    name,
    namesOfMachine(() => ({ read: () => undefined })),
  );
  const addresses = near.length === 0 && far.ok ? far.value.addresses : near;
  const isAddress = (textIn(exchange.request, "type") || "A") === "A";
  exchange.respond({
    code: addresses.length > 0 ? "NOERROR" : "NXDOMAIN",
    addresses: isAddress ? addresses : [],
  });
}

function* daemon(process: Process): Task {
  const { host } = process;
  host.packetRules = ({ ip, port }, _, source) => {
    // Addresses in 127.0.0.0/8 have already been translated to the sender's address.
    if (port === DNS && ip === source && dnsFor(at(host, ip)?.links ?? []).servers.length > 0)
      return { ip: host.ip, port: RESOLVER_PORT };
    const owner = loadDockerContainers(host).find(({ links }) => links.some((link) => link.ip === ip));
    const home = owner && homeOf(host, owner);
    return home === undefined || home === ip ? undefined : { ip: home, port };
  };
  host.packetFilter = ({ source, ip, port }) => {
    const [from, to] = [at(host, source), at(host, ip)];
    if (from === undefined || from === to || port === RESOLVER_PORT) return undefined;
    if (to !== undefined && shared(from, to).length > 0) return undefined;
    const open = bridgesOn(host).filter(({ subnet, isInternal }) => subnet !== "" && isInternal !== true);
    const mayLeave = open.some(({ name }) => from.links.some(({ network }) => network === name));
    return mayLeave && (to?.ports.some(({ container }) => container === port) ?? true) ? undefined : DAEMON;
  };
  process.listen(RESOLVER_PORT, (exchange) => void process.spawn("name", handleDnsQuery(process, exchange)));
  yield* new Future<void>(process.kernel);
}
