/** Detects read-only command lines, which leave nothing to undo. */
import { parseScript } from "../../machine/shell/parser";
import type { Command, Redirect } from "../../machine/shell/script";
import { commandsOf, isAlways, literal } from "../../machine/shell/walk";

/** kubectl commands that are read-only regardless of their arguments. */
const KUBECTL_READS: ReadonlySet<string> = new Set(
  (
    "get describe logs top explain api-resources api-versions version cluster-info events wait diff help options " +
    "completion __complete __completeNoDesc kustomize plugin port-forward proxy"
  ).split(" "),
);

/** Read-only kubectl subcommands. */
const KUBECTL_PAIRS: ReadonlySet<string> = new Set([
  "auth can-i",
  "auth whoami",
  "rollout status",
  "rollout history",
  "config view",
  "config current-context",
  "config get-contexts",
  "config get-clusters",
  "config get-users",
  "apply view-last-applied",
]);

const ETCDCTL_READS: ReadonlySet<string> = new Set([
  "get",
  "watch",
  "version",
  "help",
  "endpoint status",
  "endpoint health",
  "endpoint hashkv",
  "member list",
  "alarm list",
  "check perf",
]);

const HELM_READS: ReadonlySet<string> = new Set(
  "get help hist history lint list ls show status template version".split(" "),
);

const READERS: ReadonlySet<string> = new Set(
  (
    "cat ls head tail wc sort uniq grep cut tr base64 tac sed awk diff date sleep clear printenv which hostname " +
    "whoami seq ping nc read test [ jq dig df free top ifconfig arp ss netstat sha256sum " +
    "break continue cd pwd echo printf export unset alias unalias history type help true false " +
    ": exit logout xdg-open open ll nslookup host getent ps pgrep pidof id groups uname uptime nproc lscpu " +
    "lsmod lsof lsb_release stat du tree file readlink realpath basename dirname less more nl column egrep fgrep " +
    "od xxd hexdump strings md5sum journalctl dmesg iptables-save"
  ).split(" "),
);

/** The read-only subcommands of a machine's programs. */
const READING_VERBS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    crictl: "ps pods images info inspect inspecti inspectp logs stats version",
    systemctl: "status show cat is-active is-enabled is-failed list-units list-unit-files",
    ufw: "status",
  }).map(([program, verbs]) => [program, ["", ...verbs.split(" ")]]),
);

/** Flags of kubectl that come before its verb and take a value. */
const VALUED =
  /^(?:-n|-s|--namespace|--context|--kubeconfig|--server|--user|--cluster|--as|--as-group|--token)$/;

function plainWords(words: readonly string[]): string[] {
  const found: string[] = [];
  for (let i = 0; i < words.length; i++) {
    const word = words[i] as string;
    if (VALUED.test(word)) i++;
    else if (!word.startsWith("-")) found.push(word);
  }
  return found;
}

/** Returns the remote command of `ssh`, or `""` for an interactive session. */
function remoteCommand(words: readonly string[]): string {
  const at = words.findIndex(
    (word, i) => !word.startsWith("-") && !/^-[plioFEJLD]$/.test(words[i - 1] ?? ""),
  );
  return at < 0 ? "" : words.slice(at + 1).join(" ");
}

/** `curl` options that write a file or send data. */
const CURL_CHANGES = /^(?:-\w*[oOdFTX]|--(?:output|remote-name|data|form|json|request|upload-file))/;
const CURL_READS = /^(?:-\w*X|--request[ =]) ?(?:GET|HEAD)\b|^(?:-[fsSLk]*o|--output) \/dev\/null$/;

/** The command that follows the options and variables of `sudo`, `env` or `timeout`. */
function wrappedCommand(words: readonly string[]): readonly string[] {
  const at = words.findIndex((word, i) => !/^[-\d]|^\w+=/.test(word) && !/^-[ug]$/.test(words[i - 1] ?? ""));
  return at < 0 ? [] : words.slice(at);
}

/** Without a command, it is a session in which anything may be typed. */
const runsReader = (command: readonly string[]): boolean => command.length > 0 && looksOnly(command);

/** Decides for the programs that run another command, and returns undefined for all others. */
function passesOnRead(program: string, rest: readonly string[]): boolean | undefined {
  switch (program) {
    case "sudo":
    case "timeout":
      return runsReader(wrappedCommand(rest));
    case "env":
      return looksOnly(wrappedCommand(rest));
    case "sh":
    case "bash":
      return /^-\w*c$/.test(rest[0] ?? "") && readsOnly(rest[1] ?? "?");
    case "ssh": {
      const command = remoteCommand(rest);
      return command !== "" && readsOnly(command);
    }
    case "watch": {
      const from = rest.findIndex(
        (word, i) => !word.startsWith("-") && !/^(?:-n|--interval)$/.test(rest[i - 1] ?? ""),
      );
      return from < 0 || readsOnly(rest.slice(from).join(" "));
    }
    case "xargs":
      return looksOnly(plainWords(rest));
    default:
      return undefined;
  }
}

const isExec = ([program, ...rest]: readonly string[]): boolean =>
  (program === "kubectl" || program === "k") && plainWords(rest)[0] === "exec";

function looksOnly(words: readonly string[]): boolean {
  const [program, ...rest] = words;
  if (program === undefined) return true;
  if (isExec(words) && rest.includes("--")) return runsReader(rest.slice(rest.indexOf("--") + 1));
  const [verb = "", second = ""] = plainWords(rest);
  switch (program) {
    case "k":
    case "kubectl":
      if (verb === "" || rest.includes("--help") || rest.includes("-h")) return true;
      return KUBECTL_READS.has(verb) || KUBECTL_PAIRS.has(`${verb} ${second}`);
    case "helm":
      return verb === "" || HELM_READS.has(verb);
    case "etcdctl":
      return verb === "" || ETCDCTL_READS.has(verb) || ETCDCTL_READS.has(`${verb} ${second}`);
    case "sed":
      return !rest.some((word) => /^(?:-[nEr]*i|--in-place)/.test(word));
    case "curl":
      return !rest.some(
        (word, i) => CURL_CHANGES.test(word) && !CURL_READS.test(`${word} ${rest[i + 1] ?? ""}`),
      );
    case "wget":
      return (
        !rest.some((word) => /^--(?:post|method)/.test(word)) &&
        rest.some((word, i) => /^-\w*O-$/.test(word) || (/^-\w*O$/.test(word) && rest[i + 1] === "-"))
      );
    case "etcdutl":
      return !rest.includes("restore");
    case "iptables":
      return rest.some((word) => /^(?:-[nvx]*[LS][nvx]*|--list|--list-rules)$/.test(word));
    case "ip":
    case "route":
      return !rest.some((word) => /^(?:add|del|delete|set|change|replace|flush|exec)$/.test(word));
    case "find":
      return !rest.some((word) => /^-(?:delete|exec|ok|fprint)/.test(word));
    case "mount":
      return rest.length === 0;
    default:
      return (
        passesOnRead(program, rest) ?? READING_VERBS.get(program)?.includes(verb) ?? READERS.has(program)
      );
  }
}

function keepsNothing(redirects: readonly Redirect[]): boolean {
  return redirects.every((r) => r.kind === "read" || !("target" in r) || literal(r.target) === "/dev/null");
}

function commandReads(command: Command): boolean {
  if (!keepsNothing(command.redirects)) return false;
  if (command.kind !== "simple") return true;
  const { words } = command;
  const [first, ...rest] = words.map(literal);
  if (first === undefined) return words.length === 0;
  return looksOnly([first, ...rest.map((word) => word ?? "?")]);
}

/** Whether the line cannot modify the cluster or a file. Lines with syntax errors count as read-only. */
export function readsOnly(line: string): boolean {
  const script = parseScript(line);
  return !script.ok || [...commandsOf(script.value)].every(commandReads);
}

/** Whether the line runs a command in a container, whose requests have a story even if it only reads. */
export function runsInPod(line: string): boolean {
  const script = parseScript(line);
  const commands = script.ok ? [...commandsOf(script.value)] : [];
  return commands.some((one) => one.kind === "simple" && isExec(one.words.map((w) => literal(w) ?? "?")));
}

/** Whether the line runs this program anywhere, including in a pipe or a substitution. */
export function runsProgram(line: string, program: string): boolean {
  const script = parseScript(line);
  const commands = script.ok ? [...commandsOf(script.value)] : [];
  return commands.some((one) => one.kind === "simple" && literal(one.words[0] ?? []) === program);
}

/** Whether the line needs more input, because a quote, here-document or pipe is unterminated. */
export function isUnfinished(line: string): boolean {
  const script = parseScript(line);
  return !script.ok && script.error.incomplete;
}

/** Whether the line runs until interrupted (`get -w`, `watch`). Such lines wait while the cluster is paused. */
export function goesOn(line: string): boolean {
  const script = parseScript(line);
  return script.ok && [...commandsOf(script.value.filter(({ background }) => !background))].some(endless);
}

function endless(command: Command): boolean {
  if (command.kind === "loop") return isAlways(command);
  if (command.kind !== "simple") return false;
  const [program = "", ...rest] = command.words.map((w) => literal(w) ?? "?");
  if (program === "watch") return true;
  if (program === "ssh") return (rest.includes("-N") && !rest.includes("-f")) || goesOn(remoteCommand(rest));
  if (program === "etcdctl") return plainWords(rest)[0] === "watch";
  if (program !== "kubectl" && program !== "k") return false;
  const verb = plainWords(rest)[0];
  const flag = (...names: string[]): boolean => rest.some((r) => names.includes(r));
  if (verb === "get" || verb === "events") return flag("-w", "--watch", "--watch-only", "--watch=true");
  if (verb === "port-forward" || verb === "proxy" || verb === "attach") return true;
  return verb === "logs" && flag("-f", "--follow", "--follow=true");
}
