/** ufw: stores rules in files and compiles them to iptables chains, on change and at boot. */
import { own } from "../../../../shared/data/own";
import { Future } from "../../../../machine/kernel/future";
import type { Host } from "../../../../machine/kernel/host";
import type { Task } from "../../../../machine/kernel/task";
import { SECOND } from "../../../../machine/kernel/time";
import { diskFiles } from "../../../../machine/userland/filesystem/disk-files";
import type { ShellIo } from "../../../../machine/userland/shell/shell-io";
import { CHANGES } from "./changes";
import { chainsOn, enforce } from "./own-rules";
import { cellsOf, conditionsOf, lineOf, readUfwRule, rulesIn, TARGETS, type UfwRule } from "./ufw-rules";

const UNIT = "ufw";
const RULES = "/etc/ufw/user.rules";
const CONFIGURATION = "/etc/ufw/ufw.conf";
const DEFAULTS = "/etc/default/ufw";
const MAX_RULES = 400;
const WAYS = [
  { way: "in", word: "incoming", chain: "INPUT", defaultPolicy: "DROP" },
  { way: "out", word: "outgoing", chain: "OUTPUT", defaultPolicy: "ACCEPT" },
] as const;
type Way = (typeof WAYS)[number];

const textAt = ({ disk }: Host, path: string): string => diskFiles(disk).read(path) ?? "";
const rulesOn = (host: Host): UfwRule[] => rulesIn(textAt(host, RULES));
const isEnabled = (host: Host): boolean => /^ENABLED=yes/m.test(textAt(host, CONFIGURATION));
const policyOf = (host: Host, { chain, defaultPolicy }: Way): string =>
  new RegExp(`^DEFAULT_${chain}_POLICY="?(ACCEPT|DROP|REJECT)`, "m").exec(textAt(host, DEFAULTS))?.[1] ??
  defaultPolicy;

const chainOf = ({ chain }: Way): string => `ufw-user-${chain.toLowerCase()}`;
const isActive = (host: Host): boolean => chainsOn(host).has(chainOf(WAYS[0]));

/** Installs ufw's rules from its files, or removes them. Other rules keep their positions. */
function apply(host: Host, isOn = isActive(host)): void {
  if (!isOn && !isActive(host)) return;
  const chains = chainsOn(host);
  const change = (letter: string, name: string, ...words: readonly string[]): unknown =>
    CHANGES[letter]?.({ host, chains, name, words });
  for (const one of WAYS) {
    const name = chainOf(one);
    const policy = isOn ? policyOf(host, one) : "ACCEPT";
    change("P", one.chain, policy === "ACCEPT" ? policy : "DROP");
    change("F", name);
    if (!isOn) {
      change("D", one.chain, "-j", name);
      change("X", name);
      continue;
    }
    change("N", name);
    change("A", name, one.way === "in" ? "-i" : "-o", "lo", "-j", "ACCEPT");
    change("A", name, "--ctstate", "RELATED,ESTABLISHED", "-j", "ACCEPT");
    if (one.way === "in") change("A", name, "-p", "icmp", "-j", "ACCEPT");
    for (const rule of rulesOn(host).filter((each) => each[6] === one.way))
      for (const words of conditionsOf(rule)) change("A", name, ...words, "-j", own(TARGETS, rule[0]) ?? "");
    if (policy === "REJECT") change("A", name, "-j", policy);
    if (change("C", one.chain, "-j", name) !== undefined) change("A", one.chain, "-j", name);
  }
  enforce(host, chains);
}

function fail(io: ShellIo, why: string): number {
  io.err(`ERROR: ${why}\n`);
  return 1;
}

/** Writes a file, applies it and prints `message`. */
function saveAndApply(io: ShellIo, path: string, text: string, message: string): number {
  io.files.write(path, text);
  const { host } = io.process;
  apply(host, path === CONFIGURATION ? isEnabled(host) : isActive(host));
  io.out(`${message}\n`);
  return 0;
}

function* agrees(io: ShellIo, warning: string): Task<boolean> {
  if (io.args.includes("--force")) return true;
  io.out(`${warning}Proceed with operation (y|n)? `);
  const isAgreed = /^y(?:es)?\s*$/i.test((yield* io.input.line()) ?? "");
  if (!isAgreed) io.out("Aborted\n");
  return isAgreed;
}

function* enable(io: ShellIo): Task<number> {
  if (!(yield* agrees(io, "Command may disrupt existing ssh connections. "))) return 0;
  const { host } = io.process;
  if (!host.units.includes(UNIT))
    host.addUnit({
      name: UNIT,
      restartDelay: SECOND,
      *program({ kernel, exited }) {
        apply(host, isEnabled(host));
        exited.addWaiter({ settled: () => apply(host, false) });
        yield* new Future<void>(kernel);
      },
    });
  host.startUnit(UNIT);
  return saveAndApply(io, CONFIGURATION, "ENABLED=yes\n", "Firewall is active and enabled on system startup");
}

function setDefault(io: ShellIo, [action = "", word = "incoming"]: readonly string[]): number {
  const target = action === "limit" ? undefined : own(TARGETS, action);
  if (target === undefined || !WAYS.some((one) => one.word === word)) return fail(io, "Invalid syntax");
  const lines = WAYS.map(
    (one) => `DEFAULT_${one.chain}_POLICY="${one.word === word ? target : policyOf(io.process.host, one)}"\n`,
  );
  const message = `Default ${word} policy changed to '${action}'\n(be sure to update your rules accordingly)`;
  return saveAndApply(io, DEFAULTS, lines.join(""), message);
}

/** @param number the position. By default, the rule replaces one with the same match, or is appended. */
function add(io: ShellIo, words: readonly string[], number?: number): number {
  const read = readUfwRule(words);
  if (!read.ok) return fail(io, read.error);
  const rule = read.value;
  const rules = rulesOn(io.process.host);
  if (number !== undefined && rules[number - 1] === undefined)
    return fail(io, `Invalid position '${number}'`);
  if (rules.length >= MAX_RULES) return fail(io, `Kubarium's ufw supports at most ${MAX_RULES} rules`);
  const same = rules.findIndex((one) => one.slice(1).join() === rule.slice(1).join());
  if (rules[same]?.[0] === rule[0] || (same >= 0 && number !== undefined)) {
    io.out(`Skipping ${number === undefined ? "adding" : "inserting"} existing rule\n`);
    return 0;
  }
  if (same >= 0) rules[same] = rule;
  else rules.splice((number ?? Infinity) - 1, 0, rule);
  return keepRules(io, rules, same >= 0 ? "updated" : number === undefined ? "added" : "inserted");
}

const keepRules = (io: ShellIo, rules: readonly UfwRule[], done: string): number =>
  saveAndApply(
    io,
    RULES,
    rules.map(lineOf).join(""),
    isActive(io.process.host) ? `Rule ${done}` : "Rules updated",
  );

function* remove(io: ShellIo, words: readonly string[]): Task<number> {
  const rules = rulesOn(io.process.host);
  const read = /^\d+$/.test(words.join(" ")) ? undefined : readUfwRule(words);
  if (read?.ok === false) return fail(io, read.error);
  const rule =
    read === undefined
      ? rules[Number(words[0]) - 1]
      : rules.find((one) => lineOf(one) === lineOf(read.value));
  if (rule === undefined && read === undefined) return fail(io, `Could not find rule '${words[0]}'`);
  if (rule === undefined) {
    io.out("Could not delete non-existent rule\n");
    return 0;
  }
  if (read === undefined && !(yield* agrees(io, `Deleting:\n ${cellsOf(rule, true).join(" ")}\n`))) return 0;
  return keepRules(
    io,
    rules.filter((one) => one !== rule),
    "deleted",
  );
}

function status(io: ShellIo, how: string | undefined): number {
  const { host } = io.process;
  io.out(`Status: ${isActive(host) ? "active" : "inactive"}\n`);
  if (!isActive(host)) return 0;
  const wordOf = (one: Way): string =>
    `${Object.entries(TARGETS).find(([, target]) => target === policyOf(host, one))?.[0]} (${one.word})`;
  if (how === "verbose") io.out(`Default: ${WAYS.map(wordOf).join(", ")}, disabled (routed)\n`);
  const rules = rulesOn(host).map((rule) => cellsOf(rule, how !== undefined));
  const rows = [["To", "Action", "From"], ["--", "------", "----"], ...rules].map(
    ([to = "", action = "", from], i) => {
      const number = how !== "numbered" ? "" : i < 2 ? "     " : `[${String(i - 1).padStart(2)}] `;
      return `${number}${to.padEnd(26)} ${action.padEnd(11)} ${from}\n`;
    },
  );
  if (rules.length > 0) io.out(`\n${rows.join("")}\n`);
  return 0;
}

function* reset(io: ShellIo): Task<number> {
  if (!(yield* agrees(io, "Resetting all rules to installed defaults. "))) return 0;
  for (const path of [RULES, DEFAULTS]) io.files.remove(path);
  return saveAndApply(io, CONFIGURATION, "ENABLED=no\n", "");
}

export function* ufw(io: ShellIo): Task<number> {
  const [verb = "", ...words] = io.args.filter((word) => word !== "--force");
  const { host } = io.process;
  if (Object.hasOwn(TARGETS, verb)) return add(io, [verb, ...words]);
  switch (verb) {
    case "enable":
      return yield* enable(io);
    case "disable":
      return saveAndApply(
        io,
        CONFIGURATION,
        "ENABLED=no\n",
        "Firewall stopped and disabled on system startup",
      );
    case "reload":
      apply(host);
      io.out(isActive(host) ? "Firewall reloaded\n" : "Firewall not enabled (skipping reload)\n");
      return 0;
    case "reset":
      return yield* reset(io);
    case "default":
      return setDefault(io, words);
    case "insert":
      return add(io, words.slice(1), Number(words[0]));
    case "delete":
      return yield* remove(io, words);
    case "status":
      return status(io, words[0]);
    default:
      return fail(
        io,
        "Here: ufw enable, disable, reload, reset, default, status, allow, deny, reject, insert, delete",
      );
  }
}
