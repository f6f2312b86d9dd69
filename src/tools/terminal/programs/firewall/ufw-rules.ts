/** ufw rules in their command line, file and `ufw status` formats. */
import { err, ok, type Result } from "../../../../shared/result";
import { blockIn, portsIn } from "./rule";

export const TARGETS = { allow: "ACCEPT", limit: "ACCEPT", deny: "DROP", reject: "REJECT" } as const;
const ANYWHERE = "0.0.0.0/0";
const ANY = "any";

/** A rule's fields, in the order used by ufw's rules file. */
export type UfwRule = readonly [
  action: string,
  protocol: string,
  port: string,
  to: string,
  sourcePort: string,
  from: string,
  way: string,
];

const MARK = "### tuple ### ";

export const lineOf = (rule: UfwRule): string => `${MARK}${rule.join(" ")}\n`;

export const rulesIn = (text: string): UfwRule[] =>
  text.split("\n").flatMap((line) => {
    const [action = "", protocol = "", port = "", to = "", sourcePort = "", from = "", way] = line
      .slice(MARK.length)
      .split(" ");
    return line.startsWith(MARK) && way !== undefined
      ? [[action, protocol, port, to, sourcePort, from, way]]
      : [];
  });

/** Expands shorthand such as `22/tcp`, `ssh` or `OpenSSH` to the full syntax. */
function spelledOut(word: string): readonly string[] {
  const [port = "", protocol = /^(?!domain)[a-z]/i.test(word) ? "tcp" : ANY] = word
    .replace(/^OpenSSH$/, "ssh")
    .split("/");
  return ["to", ANY, "port", port, "proto", protocol];
}

/** Parses a rule such as `allow 22/tcp` or `deny out from 10.0.0.0/8 to any port 80 proto tcp`. */
export function readUfwRule([action = "", ...all]: readonly string[]): Result<UfwRule, string> {
  const args = all.includes("comment") ? all.slice(0, all.indexOf("comment")) : all;
  const way = args[0] === "out" ? "out" : "in";
  const rest = args.slice(Number(args[0] === way));
  const words = rest.length === 1 ? spelledOut(rest[0] ?? "") : rest;
  if (!Object.hasOwn(TARGETS, action) || words.length === 0 || words.length % 2 > 0)
    return err("Wrong number of arguments");
  const found = new Map<string, string | undefined>();
  let end = "";
  for (let i = 0; i < words.length; i += 2) {
    const [key = "", text = ""] = words.slice(i);
    if (key === "from" || key === "to") found.set((end = key), text === ANY ? ANYWHERE : blockIn(text));
    else if (key === "port" && end !== "") found.set(`${end} port`, text === "0" ? undefined : portsIn(text));
    else if (key === "proto") found.set(key, /^(?:tcp|udp|any)$/.exec(text)?.[0]);
    else return err(`Invalid token '${key}'`);
  }
  const [wrong] = Array.from(found).find(([, value]) => value === undefined) ?? [];
  if (wrong === "proto") return err("Unsupported protocol");
  if (wrong?.endsWith("port") === true) return err("Bad port");
  if (wrong !== undefined) return err(`Bad ${wrong === "from" ? "source" : "destination"} address`);
  const of = (key: string, fallback = ANY): string => found.get(key) ?? fallback;
  if (of("proto") === ANY && /[:,]/.test(of("to port") + of("from port")))
    return err("Must specify 'tcp' or 'udp' with multiple ports");
  return ok([
    action,
    of("proto"),
    of("to port"),
    of("to", ANYWHERE),
    of("from port"),
    of("from", ANYWHERE),
    way,
  ]);
}

/** Returns a rule's iptables match arguments, with one list per protocol. */
export function conditionsOf([
  ,
  protocol,
  port,
  to,
  sourcePort,
  from,
]: UfwRule): readonly (readonly string[])[] {
  const ports = [
    ...(port === ANY ? [] : ["--dport", port]),
    ...(sourcePort === ANY ? [] : ["--sport", sourcePort]),
  ];
  const ends = [...(from === ANYWHERE ? [] : ["-s", from]), ...(to === ANYWHERE ? [] : ["-d", to])];
  if (protocol === ANY && ports.length === 0) return [ends];
  return (protocol === ANY ? ["tcp", "udp"] : [protocol]).map((one) => [...ends, "-p", one, ...ports]);
}

/** The To, Action and From cells. `showDirection` includes the direction even if it is the default. */
export function cellsOf(rule: UfwRule, showDirection: boolean): readonly string[] {
  const [action, protocol, port, to, sourcePort, from, way] = rule;
  const end = (block: string, ports: string): string =>
    [
      block === ANYWHERE ? "" : block.replace(/\/32$/, ""),
      ports === ANY ? "" : protocol === ANY ? ports : `${ports}/${protocol}`,
    ]
      .join(" ")
      .trim() || "Anywhere";
  return [
    end(to, port),
    (showDirection || way === "out" ? `${action} ${way}` : action).toUpperCase(),
    end(from, sourcePort),
  ];
}
