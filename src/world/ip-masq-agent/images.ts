/** ip-masq-agent: polls its configuration file and sets the machine's non-masqueraded destinations. */
import { addressBits, isWithin, klogLine, parseCidr, parseGoDuration } from "../kit/api";
import { behaviorWith, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { MINUTE, SECOND, type Host, type Micros, type Task } from "../kit/kernel";
import { behave, isCapable, MIB, versionOf, type Call } from "../kit/runtime";
import { at, err, isRecord, listIn, ok, textIn, type Result } from "../kit/shared";
import { programs } from "../kit/shell";

const FILE = "/etc/config/ip-masq-agent";
const LINK_LOCAL = "169.254.0.0/16";
const PRIVATE = "10.0.0.0/8 172.16.0.0/12 192.168.0.0/16";
const RESERVED =
  "100.64.0.0/10 192.0.0.0/24 192.0.2.0/24 192.88.99.0/24 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 240.0.0.0/4";
const MAX_CIDRS = 64;

interface Config {
  readonly spared: readonly string[];
  readonly interval: Micros;
}

function problemOf(cidr: string): string | undefined {
  const block = parseCidr(cidr);
  if (block === undefined) return `CIDR "${cidr}" could not be parsed, invalid CIDR address: ${cidr}`;
  if (block.width !== 32) return `ipv6 is not enabled, but ipv6 cidr ${cidr} provided`;
  const isAligned = addressBits(cidr.replace(/\/.*/, ""))?.includes("1", block.prefix.length) === false;
  return isAligned ? undefined : `CIDR "${cidr}" is not aligned to a CIDR block`;
}

function configOf({ files, words }: Call): Result<Config, string> {
  const found = programs.get().yaml.read(files.read(FILE) ?? "{}");
  if (!found.ok) return found;
  const given = found.value ?? {};
  const named = at(given, "nonMasqueradeCIDRs") ?? undefined;
  if (!isRecord(given) || !Array.isArray(named ?? []))
    return err("json: cannot unmarshal into Go value of type main.MasqConfig");
  const sparesAll = words.some((word) => /^--?nomasq-all-reserved-ranges(?:=true)?$/.test(word));
  const usual = (sparesAll ? `${PRIVATE} ${RESERVED}` : PRIVATE).split(" ");
  const cidrs = named === undefined ? usual : listIn(named).map(String);
  if (cidrs.length > MAX_CIDRS)
    return err(`the daemon can only accept up to ${MAX_CIDRS} CIDRs (excluding link-local)`);
  const [problem] = cidrs.flatMap((cidr) => problemOf(cidr) ?? []);
  if (problem !== undefined) return err(problem);
  const every = textIn(given, "resyncInterval") || "60s";
  const interval = parseGoDuration(every);
  if (interval === undefined) return err(`time: invalid duration "${every}"`);
  const spared = given["masqLinkLocal"] === true ? cidrs : [LINK_LOCAL, ...cidrs];
  return ok({ spared, interval: Math.max(interval, SECOND) });
}

/** Installs the chain, which applies to new connections. */
function masquerade(host: Host, chain: string, spared: readonly string[]): void {
  const blocks = spared.flatMap((cidr) => parseCidr(cidr) ?? []);
  const masks = (ip: string): boolean => !blocks.some((block) => isWithin(addressBits(ip) ?? "", block));
  const rule = (comment: string, jump: string) => ({ chain, comment: `ip-masq-agent: ${comment}`, jump });
  const rules = [
    {
      ...rule(
        `ensure nat POSTROUTING directs all non-LOCAL destination traffic to our custom ${chain} chain`,
        chain,
      ),
      chain: "POSTROUTING",
      when: "-m addrtype ! --dst-type LOCAL",
    },
    ...spared.map((destination) => ({
      ...rule("local traffic is not subject to MASQUERADE", "RETURN"),
      destination,
    })),
    rule("outbound traffic is subject to MASQUERADE (must be last in chain)", "MASQUERADE --random-fully"),
  ];
  host.masquerade = { masks, rules };
}

function* keep(call: Call): Task {
  const { process, context } = call;
  const complain = (line: string): void =>
    call.err(`${klogLine(process.wallTime, "E", "ip-masq-agent.go:171", line)}\n`);
  for (let interval = MINUTE; ; yield interval) {
    const config = configOf(call);
    if (config.ok) interval = config.value.interval;
    if (!config.ok) complain(`Error syncing configuration: ${config.error}`);
    else if (context.user.uid !== 0 || !isCapable(context.container, "NET_ADMIN"))
      complain("Error syncing masquerade rules: Permission denied (you must be root)");
    else if (context.sandbox.hostNetwork)
      masquerade(context.host, flagOf(call.words, "masq-chain") ?? "IP-MASQ-AGENT", config.value.spared);
  }
}

export const IMAGES: readonly Entry[] = [
  {
    names: "registry.k8s.io/networking/ip-masq-agent k8s.gcr.io/networking/ip-masq-agent",
    tags: "*",
    base: [],
    size: 14 * MIB,
    tools: "none",
    more: ["iptables", "iptables-save"],
    entrypoint: ["/ip-masq-agent"],
    programs: {
      "ip-masq-agent"(call) {
        const version = `ip-masq-agent version: v${versionOf(call.context, "2.8.0")}`;
        call.err(`${klogLine(call.process.wallTime, "I", "ip-masq-agent.go:133", version)}\n`);
        call.process.spawn("rules", keep(call));
        return behave(behaviorWith({}), call);
      },
    },
  },
];
