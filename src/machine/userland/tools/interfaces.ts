/** Network configuration tools for machines and pods: ip, ifconfig, route, arp. */
import { longHash } from "../../../shared/encoding/hash";
import type { Task } from "../../kernel/task";
import { world } from "../../world";
import { isCapableOf } from "../process/capabilities";
import { inColumns } from "../text/columns";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { reportToolError, notSimulated } from "./inputs";

interface Device {
  readonly name: string;
  readonly kind: "loopback" | "ether" | "bridge" | "veth" | "dummy";
  readonly mtu: number;
  readonly mac: string;
  /** The address, in a /24 except for loopback. The host end of a veth pair has none. */
  readonly address?: string;
  /** The interface index of the veth peer. */
  readonly peer?: number;
  readonly index: number;
}

/** Returns the name of the pod bridge, which depends on the running network plugin. */
const bridgeOf = ({ process }: ShellIo): string =>
  world.traits
    .get()
    .flatMap(({ cniDaemons = {} }) => Object.values(cniDaemons))
    .find((daemon) => process.host.processes.has(daemon.process))?.process ?? "cni0";
const LOOPBACK: Device = {
  index: 1,
  name: "lo",
  kind: "loopback",
  mtu: 65_536,
  mac: "00:00:00:00:00:00",
  address: "127.0.0.1",
};

/** Returns the /24 prefix of an address, such as `10.244.1.`. */
const blockOf = (address: string): string => address.slice(0, address.lastIndexOf(".") + 1);
const macOf = (address: string, kind = "42"): string =>
  ["02", kind, ...address.split(".").map((part) => Number(part).toString(16).padStart(2, "0"))].join(":");
/**
 * Returns the default gateway, which for a pod is its node's bridge. If a machine has the first address of the subnet,
 * the gateway has the last.
 */
function routerOf({ place, process }: ShellIo): string {
  const { address } = place.system;
  const hosts = [...process.kernel.network.hosts.values()];
  const first = `${blockOf(address)}1`;
  return hosts.some(({ ip }) => ip === first) ? `${blockOf(address)}254` : first;
}
const netnsOf = (pod: string): string => `cni-${longHash(pod, 4)}`;
/** Derives the index of a pod's host-side veth from the pod IP. */
const endOf = (pod: string): number => 2 + Number(pod.slice(blockOf(pod).length));

/** Returns the node's pod IPs if the caller is in the host network. */
function podsOf({ process: { host }, place }: ShellIo): readonly string[] {
  if (place.system.address !== host.ip) return [];
  const first = [...host.processes.values()].find(({ ip }) => ip !== host.ip && host.ownsAddress(ip));
  if (first === undefined) return [];
  return Array.from({ length: 254 }, (_, n) => blockOf(first.ip) + n).filter((ip) => host.ownsAddress(ip));
}

/** User-created dummy interfaces, keyed by container filesystem or by host. */
const dummies = new WeakMap<object, readonly string[]>();
const networkOf = ({ place: { system }, process }: ShellIo): object =>
  system.machine === undefined ? process.host : system.files;
const dummiesOf = (io: ShellIo): readonly string[] => dummies.get(networkOf(io)) ?? [];

const devicesOf = (io: ShellIo): readonly Device[] => [
  ...ownDevicesOf(io),
  ...dummiesOf(io).map((name, i): Device => ({
    index: 300 + i,
    name,
    kind: "dummy",
    mtu: 1500,
    mac: macOf(`0.0.0.${i}`, "44"),
  })),
];

function ownDevicesOf(io: ShellIo): readonly Device[] {
  const { address } = io.place.system;
  const own = { index: 2, name: "eth0", mtu: 1500, mac: macOf(address), address };
  if (address !== io.process.host.ip) return [LOOPBACK, { ...own, kind: "veth", peer: endOf(address) }];
  const pods = podsOf(io);
  const gateways = pods.slice(0, 1).map((pod) => `${blockOf(pod)}1`);
  return [
    LOOPBACK,
    { ...own, kind: "ether" },
    ...gateways.map((ip): Device => ({
      ...own,
      index: 3,
      name: bridgeOf(io),
      kind: "bridge",
      mac: macOf(ip),
      address: ip,
    })),
    // A network plugin creates its bridge before any pod exists.
    ...(pods.length === 0 && bridgeOf(io) !== "cni0"
      ? [{ index: 3, name: bridgeOf(io), kind: "bridge", mtu: own.mtu, mac: macOf(address, "45") } as const]
      : []),
    ...pods.map((pod): Device => {
      const name = `veth${longHash(pod, 1)}`;
      return { index: endOf(pod), name, kind: "veth", mtu: own.mtu, mac: macOf(pod, "43"), peer: own.index };
    }),
  ];
}

interface Route {
  /** `default`, or a /24. */
  readonly to: string;
  readonly device: string;
  readonly via?: string;
  readonly source: string;
}

function routesOf(io: ShellIo): readonly Route[] {
  const { address: source } = io.place.system;
  const near = devicesOf(io).flatMap(({ name, kind, address }) =>
    address === undefined || kind === "loopback"
      ? []
      : [{ to: `${blockOf(address)}0/24`, device: name, source: address }],
  );
  return [{ to: "default", device: "eth0", via: routerOf(io), source }, ...near];
}

/** Returns the address and interface of each directly reachable neighbor. */
function neighboursOf(io: ShellIo): readonly (readonly [string, string])[] {
  const { address } = io.place.system;
  const machines = [...io.process.kernel.network.hosts.values()].filter(
    ({ ip, powered }) => powered && ip !== address && blockOf(ip) === blockOf(address),
  );
  const outside = new Set([routerOf(io), ...machines.map(({ ip }) => ip)]);
  return [
    ...[...outside].map((ip) => [ip, "eth0"] as const),
    ...podsOf(io).map((ip) => [ip, bridgeOf(io)] as const),
  ];
}

const flagsOf = ({ kind }: Device): string =>
  kind === "loopback"
    ? "<LOOPBACK,UP,LOWER_UP>"
    : kind === "dummy"
      ? "<BROADCAST,NOARP>"
      : "<BROADCAST,MULTICAST,UP,LOWER_UP>";

function printDevice(io: ShellIo, device: Device, withAddress: boolean): void {
  const { index, name, kind, mtu, mac, address, peer } = device;
  const isLoopback = kind === "loopback";
  const called = peer === undefined ? name : `${name}@if${peer}`;
  const state = isLoopback ? "UNKNOWN" : kind === "dummy" ? "DOWN" : "UP";
  const inet = address === undefined ? "" : `${address}/${isLoopback ? 8 : 24}`;
  const scope = isLoopback ? "scope host" : `brd ${blockOf(address ?? "")}255 scope global`;
  const has = (flag: RegExp): boolean => io.args.some((arg) => flag.test(arg));
  if (has(/^--?br/))
    return io.out(
      `${called.padEnd(16)} ${state.padEnd(14)} ${withAddress ? inet : `${mac} ${flagsOf(device)}`}\n`,
    );
  const forever = "       valid_lft forever preferred_lft forever";
  const addresses = withAddress && inet !== "" ? [`    inet ${inet} ${scope} ${name}`, forever] : [];
  const isOneLine = has(/^--?o/);
  if (withAddress && (isOneLine || has(/^-4$/)) && inet === "") return;
  if (withAddress && isOneLine) return io.out(`${index}: ${name}${addresses.join("\\")}\n`);
  const lines = [
    `${index}: ${called}: ${flagsOf(device)} mtu ${mtu} qdisc ${kind === "ether" ? "fq_codel" : "noqueue"} ` +
      `${kind === "veth" && address === undefined ? `master ${bridgeOf(io)} ` : ""}state ${state} ` +
      `${withAddress ? "" : "mode DEFAULT "}group default`,
    ...(withAddress && has(/^-4$/)
      ? []
      : [isLoopback ? `    link/loopback ${mac} brd ${mac}` : `    link/ether ${mac} brd ff:ff:ff:ff:ff:ff`]),
    ...addresses,
  ];
  io.out(`${lines.join(isOneLine ? "\\" : "\n")}\n`);
}

function printDevices(io: ShellIo, words: readonly string[], withAddress: boolean): number {
  const after = (word: string): string | undefined =>
    words.includes(word) ? words[words.indexOf(word) + 1] : undefined;
  const [type, master] = [after("type"), after("master")];
  const name = words.find(
    (word) => !/^(?:dev|up|type|master)$/.test(word) && word !== type && word !== master,
  );
  const found = devicesOf(io).filter((device) => name === undefined || device.name === name);
  if (found.length === 0) {
    io.err(`Device "${name}" does not exist.\n`);
    return 1;
  }
  for (const device of found)
    if (
      (type ?? device.kind) === device.kind &&
      (master === undefined || (device.kind === "veth" && device.address === undefined))
    )
      printDevice(io, device, withAddress);
  return 0;
}

function printRoutes(io: ShellIo, [first, address = ""]: readonly string[]): number {
  const routes = routesOf(io);
  const way = ({ via, device }: Route): string => `${via === undefined ? "" : ` via ${via}`} dev ${device}`;
  const best = routes.findLast(({ to }) => to === "default" || to === `${blockOf(address)}0/24`);
  if (first === "get" && best !== undefined)
    io.out(`${address}${way(best)} src ${best.source} uid 0\n    cache\n`);
  for (const route of routes.filter(
    ({ to, device }) => [undefined, to].includes(first) || (first === "dev" && address === device),
  ))
    io.out(
      `${route.to}${way(route)}${route.via === undefined ? ` proto kernel scope link src ${route.source}` : ""}\n`,
    );
  return 0;
}

const isAlreadyUp = (io: ShellIo, name: string, settings: readonly string[]): boolean =>
  settings.join() === "up" && devicesOf(io).some((device) => device.name === name && device.kind !== "dummy");

/** `ip` accepts any prefix of these. */
const CHANGE_VERBS = ["add", "append", "change", "delete", "flush", "prepend", "replace", "restore", "set"];

/** Adds or deletes a dummy interface, which requires NET_ADMIN: `ip link add dummy0 type dummy`. */
function change(io: ShellIo, object: string | undefined, words: readonly string[]): number {
  const refused = (why: string): number => (io.err(`RTNETLINK answers: ${why}\n`), 2);
  if (!isCapableOf(io, "NET_ADMIN")) return refused("Operation not permitted");
  const [verb = "", name = "", ...more] = words.filter((word) => word !== "dev" && word !== "name");
  const made = dummiesOf(io);
  const isAdded = verb === "add" && more.join(" ") === "type dummy" && /^[\w.-]{1,15}$/.test(name);
  if (object === "link" && verb === "set" && isAlreadyUp(io, name, more)) return 0;
  if (object !== "link" || !(isAdded || (verb.startsWith("del") && made.includes(name))))
    return notSimulated(io, "changing the network, other than adding and deleting dummy links,");
  if (isAdded && devicesOf(io).some((device) => device.name === name)) return refused("File exists");
  dummies.set(networkOf(io), isAdded ? [...made, name] : made.filter((one) => one !== name));
  return 0;
}

/** `ip addr`, `ip link`, `ip route`, `ip neigh` */
function* ip(io: ShellIo): Task<number> {
  const [what = "", ...rest] = io.args.filter((arg) => !arg.startsWith("-"));
  const object = ["address", "link", "route", "neighbour"].find((one) => what !== "" && one.startsWith(what));
  if (what === "") return reportToolError(io, "Usage: ip { addr | link | route | neigh }", 255);
  if (what === "netns" && /^(?:ls|list|show|)$/.test(rest[0] ?? "")) {
    for (const [id, pod] of podsOf(io).entries()) io.out(`${netnsOf(pod)} (id: ${id})\n`);
    return 0;
  }
  if (what === "netns" && rest[0] === "exec") {
    const [, name, ...words] = io.args.slice(io.args.indexOf("exec"));
    const pod = podsOf(io).find((one) => netnsOf(one) === name);
    const pid = [...io.process.host.processes.values()].find((one) => one.ip === pod)?.pid;
    if (pid !== undefined) return yield* io.run(["nsenter", "-t", String(pid), "-n", ...words]);
    io.err(`Cannot open network namespace "${name}": No such file or directory\n`);
    return 255;
  }
  if (object === undefined && what !== "netns")
    return reportToolError(io, `Object "${what}" is unknown, try "ip help".`);
  const [verb = "show"] = rest;
  const isShow = verb === "s" && (object !== "link" || rest.length < 3);
  if (object === undefined || (!isShow && CHANGE_VERBS.some((one) => one.startsWith(verb))))
    return change(io, object, rest);
  const words = rest.filter((word) => !/^(?:s|sh|show|list|ls)$/.test(word));
  if (object === "route") return printRoutes(io, words);
  if (object !== "neighbour") return printDevices(io, words, object === "address");
  for (const [address, device] of neighboursOf(io))
    io.out(`${address} dev ${device} lladdr ${macOf(address)} REACHABLE\n`);
  return 0;
}

/** `ifconfig`, `ifconfig eth0` */
function* ifconfig(io: ShellIo): Task<number> {
  const wanted = io.args.find((arg) => !arg.startsWith("-"));
  const settings = wanted === undefined ? [] : io.args.slice(io.args.indexOf(wanted) + 1);
  if (settings.length > 0)
    return isAlreadyUp(io, wanted ?? "", settings) ? 0 : notSimulated(io, "changing an interface");
  const all = devicesOf(io).filter(({ name }) => wanted === undefined || wanted === name);
  for (const device of [...all.filter((one) => one !== LOOPBACK), ...all.filter((one) => one === LOOPBACK)]) {
    const { name, address, mtu, mac } = device;
    const [mask, flags] =
      device === LOOPBACK
        ? ["255.0.0.0", "UP LOOPBACK RUNNING"]
        : ["255.255.255.0", "UP BROADCAST RUNNING MULTICAST"];
    const link = device === LOOPBACK ? "Local Loopback" : `Ethernet  HWaddr ${mac.toUpperCase()}`;
    const lines = io.place.system.dialect.busybox
      ? [
          `${name.padEnd(9)} Link encap:${link}`,
          address && `          inet addr:${address}  Mask:${mask}`,
          `          ${flags}  MTU:${mtu}  Metric:1`,
        ]
      : [
          `${name}: <${flags.replaceAll(" ", ",")}>  mtu ${mtu}`,
          address && `        inet ${address}  netmask ${mask}`,
          device === LOOPBACK ? undefined : `        ether ${mac}  txqueuelen 0  (Ethernet)`,
        ];
    io.out(`${lines.filter((line) => line !== undefined).join("\n")}\n\n`);
  }
  return all.length > 0
    ? 0
    : reportToolError(io, `${wanted}: error fetching interface information: Device not found`);
}

function* route(io: ShellIo): Task<number> {
  if (io.args.some((arg) => /^(?:add|del|delete|flush)$/.test(arg)))
    return notSimulated(io, "changing routes");
  const rows = routesOf(io).map(({ to, via, device }) =>
    via === undefined
      ? [to.replace("/24", ""), "0.0.0.0", "255.255.255.0", "U", "0", "0", "0", device]
      : [io.args.includes("-n") ? "0.0.0.0" : to, via, "0.0.0.0", "UG", "0", "0", "0", device],
  );
  const head = "Destination Gateway Genmask Flags Metric Ref Use Iface".split(" ");
  io.out(`Kernel IP routing table\n${inColumns([head, ...rows], 1)}`);
  return 0;
}

function* arp(io: ShellIo): Task<number> {
  if (io.args.some((arg) => /^(?:-[nvD]*[dsf]|--delete|--set|--file)$/.test(arg)))
    return notSimulated(io, "changing the ARP cache");
  const name = io.args.find((arg) => !arg.startsWith("-"));
  const wanted = io.process.kernel.network.hosts.get(name ?? "")?.ip ?? name;
  const rows = neighboursOf(io)
    .filter(([address]) => wanted === undefined || address === wanted)
    .map(([address, device]) => [address, "ether", macOf(address), "C", device]);
  if (wanted !== undefined && rows.length === 0) {
    io.out(`${name} (${wanted}) -- no entry\n`);
    return 0;
  }
  const head = ["Address", "HWtype", "HWaddress", "Flags Mask", "Iface"];
  io.out(inColumns([head, ...rows], 1));
  return 0;
}

export const interfaceTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["arp", arp],
  ["ifconfig", ifconfig],
  ["ip", ip],
  ["route", route],
]);
