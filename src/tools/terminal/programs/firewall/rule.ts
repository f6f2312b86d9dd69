/** Parses, matches and formats user-defined iptables rules. */
import { own } from "../../../../shared/data/own";
import { err, ok, type Result } from "../../../../shared/result";
import { addressBits, isWithin, parseCidr } from "../../../../kubernetes/api/notation/cidr";
import type { ChainRule } from "../../../../kubernetes/node/kube-proxy/chains";

/** The packet fields that rules can match. */
export interface PacketFields {
  readonly source: string;
  readonly destination: string;
  readonly protocol: string;
  readonly in: string;
  readonly out: string;
  readonly sport: string;
  readonly dport: string;
  readonly ctstate: string;
  /** The ICMP type number. */
  readonly icmp: string;
}

interface Condition {
  readonly about: keyof PacketFields;
  /** The value in iptables-save format. */
  readonly value: string;
  readonly isNegated: boolean;
}

export interface Rule {
  readonly conditions: readonly Condition[];
  readonly comment: string | undefined;
  /** The target and its options. */
  readonly jump: readonly string[];
}

const FLAGS: Readonly<Record<keyof PacketFields, string>> = {
  source: "-s --source --src",
  destination: "-d --destination --dst",
  in: "-i --in-interface",
  out: "-o --out-interface",
  protocol: "-p --protocol",
  sport: "--sport --sports --source-port",
  dport: "--dport --dports --destination-port",
  icmp: "--icmp-type",
  ctstate: "--ctstate --state",
};
// FLAGS is keyed by packet field, so the cast is safe.
const ABOUT = Object.keys(FLAGS) as (keyof PacketFields)[];
const MATCHES = /^(?:tcp|udp|icmp|multiport|conntrack|state|comment)$/;
const TARGET_OPTION = /^--(?:reject-with|log-prefix|log-level)$/;
const SERVICES: Readonly<Record<string, string>> = { ssh: "22", domain: "53", http: "80", https: "443" };
const ICMP_TYPES: Readonly<Record<string, string>> = { "echo-reply": "0", "echo-request": "8", ping: "8" };

/** Converts a port spec (`22`, `ssh`, `80,443`, `30000:32767`) to numbers. Returns undefined if it is invalid. */
export function portsIn(text: string): string | undefined {
  const ranges = text.split(",").map((range) => range.split(":").map((one) => own(SERVICES, one) ?? one));
  const isPort = (one: string): boolean => /^\d{1,5}$/.test(one) && Number(one) <= 65_535;
  const isRange = ([from = "", to = from, more]: readonly string[]): boolean =>
    more === undefined && isPort(from) && isPort(to) && Number(from) <= Number(to);
  return ranges.every(isRange) ? ranges.map((ends) => ends.join(":")).join(",") : undefined;
}

/** Normalizes an address or CIDR to a CIDR. Returns undefined if it is invalid. */
export function blockIn(text: string): string | undefined {
  const block = text === "0/0" ? "0.0.0.0/0" : text.includes("/") ? text : `${text}/32`;
  if (parseCidr(block)?.width !== 32) return undefined;
  const [address = "", length] = block.split("/");
  const bytes = (addressBits(address) ?? "").slice(0, Number(length)).padEnd(32, "0").match(/.{8}/g) ?? [];
  return `${bytes.map((bits) => Number.parseInt(bits, 2)).join(".")}/${length}`;
}

function valueOf(about: keyof PacketFields, text: string): Result<string, string> {
  const required = (value: string | undefined, why: string): Result<string, string> =>
    value === undefined ? err(why) : ok(value);
  const word = (known: RegExp, value: string): string | undefined => known.exec(value)?.[0];
  switch (about) {
    case "source":
    case "destination":
      return required(blockIn(text), `host/network \`${text}' not found`);
    case "sport":
    case "dport":
      return required(portsIn(text), `invalid port/service \`${text}' specified`);
    case "protocol":
      return required(
        word(/^(?:tcp|udp|icmp|all)$/, text.toLowerCase()),
        `unknown protocol "${text}" specified`,
      );
    case "ctstate":
      return required(
        word(/^(?:(?:NEW|ESTABLISHED|RELATED|INVALID)(?:,(?!$)|$))+$/, text.toUpperCase()),
        `Bad ctstate "${text}"`,
      );
    case "icmp":
      return required(own(ICMP_TYPES, text) ?? word(/^\d+$/, text), `Invalid ICMP type \`${text}'`);
    case "in":
    case "out":
      return ok(text);
  }
}

/** Parses the rule specification after the chain name. */
export function readRule(words: readonly string[]): Result<Rule, string> {
  const conditions: Condition[] = [];
  const jump: string[] = [];
  let comment: string | undefined;
  for (let i = 0; i < words.length; i += 2) {
    const isNegated = words[i] === "!";
    if (isNegated) i++;
    const [flag = "", text] = words.slice(i);
    const about = ABOUT.find((one) => FLAGS[one].split(" ").includes(flag));
    if (!flag.startsWith("-")) return err(`Bad argument \`${flag}'`);
    if (text === undefined) return err(`option "${flag}" requires an argument`);
    if (about !== undefined) {
      const value = valueOf(about, text);
      if (!value.ok) return value;
      conditions.push({ about, value: value.value, isNegated });
    } else if (/^(?:-j|--jump)$/.test(flag)) jump.unshift(text);
    else if (TARGET_OPTION.test(flag)) jump.push(flag, text);
    else if (flag === "--comment") comment = text;
    else if (!/^(?:-m|--match)$/.test(flag)) return err(`unknown option "${flag}"`);
    else if (!MATCHES.test(text))
      return err(`Kubarium's rules match only addresses, ports and states: no -m ${text}`);
  }
  const port = conditions.find(({ about }) => about.endsWith("port"));
  if (
    port !== undefined &&
    !conditions.some(({ about, value }) => about === "protocol" && /tcp|udp/.test(value))
  )
    return err(`unknown option "--${port.about}"`);
  if (jump.join(" ") === "REJECT") jump.push("--reject-with", "icmp-port-unreachable");
  return ok({
    conditions: ABOUT.flatMap((one) => conditions.filter(({ about }) => about === one)),
    comment,
    jump,
  });
}

function holds({ about, value }: Condition, packet: PacketFields): boolean {
  const actual = packet[about];
  if (about === "source" || about === "destination") {
    const block = parseCidr(value);
    return block !== undefined && isWithin(addressBits(actual) ?? "", block);
  }
  if (about === "sport" || about === "dport")
    return value.split(",").some((range) => {
      const [from = 0, to = from] = range.split(":").map(Number);
      return from <= Number(actual) && Number(actual) <= to;
    });
  if (value.endsWith("+")) return actual.startsWith(value.slice(0, -1));
  return value === "all" || value.split(",").includes(actual);
}

export const matchesPacket = ({ conditions }: Rule, packet: PacketFields): boolean =>
  conditions.every((one) => holds(one, packet) !== one.isNegated);

/** Converts a rule to kube-proxy's rule format for listing. */
export function asListed(chain: string, { conditions, comment, jump }: Rule): ChainRule {
  const conditionText = (name: keyof PacketFields): string | undefined => {
    const found = conditions.find(({ about }) => about === name);
    return found && (found.isNegated ? `! ${found.value}` : found.value);
  };
  const protocol = conditionText("protocol");
  const when = conditions.flatMap(({ about, value, isNegated }) => {
    const not = isNegated ? "! " : "";
    if (about === "in" || about === "out") return `${not}-${about.charAt(0)} ${value}`;
    if (about === "ctstate") return `-m conntrack ${not}--ctstate ${value}`;
    if (about === "icmp") return `-m icmp ${not}--icmp-type ${value}`;
    if (!about.endsWith("port")) return [];
    return value.includes(",")
      ? `-m multiport ${not}--${about}s ${value}`
      : `-m ${protocol} ${not}--${about} ${value}`;
  });
  const [source, destination] = [conditionText("source"), conditionText("destination")];
  return { chain, source, destination, protocol, comment, when: when.join(" "), jump: jump.join(" ") };
}
