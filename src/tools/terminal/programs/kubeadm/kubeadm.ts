/** kubeadm for an existing cluster: tokens, certificates and upgrades. */
import { sha256 } from "../../../../shared/encoding/digests";
import { goFlags, KLOG_FLAGS, tryGoFlags } from "../../../../shared/programs/go-flags";
import { tokenProblem } from "../../../../shared/pki/bootstrap-token";
import { readCertificate } from "../../../../shared/pki/read-certificate";
import { versionInfo, versionOf } from "../../../../shared/kubernetes/version";
import { durationOrProblem } from "../../../kubectl/cli/duration";
import { toYaml } from "../../../kubectl/print/yaml";
import type { Task } from "../../../../machine/kernel/task";
import { MINUTE, SECOND } from "../../../../machine/kernel/time";
import { formatTime, parseTime } from "../../../../shared/time/time";
import type { ShellIo, ShellProgram } from "../../../../machine/userland/shell/shell-io";
import { notSimulated } from "../../../../machine/userland/tools/inputs";
import { checkExpiration, generateRequests, PKI, renew, userConfig } from "./certs";
import { newCertificateKey } from "./certificate-key";
import { makeCertificates } from "./init-certs";
import { images, printInitDefaults, printJoinDefaults } from "./config";
import { applyUpgrade, diffUpgrade, planUpgrade, upgradeNode } from "./upgrade";

/** Upstream flags accepted by subcommands that do not declare their own. */
const FLAGS = `allow-experimental-upgrades allow-missing-template-keys allow-release-candidate-upgrades
  apiserver-advertise-address= apiserver-cert-extra-sans= cert-dir= component-configs= config= context-lines,c=
  control-plane-endpoint= cri-socket= dry-run etcd-upgrade feature-gates= ignore-preflight-errors= image-repository=
  kubeconfig= kubernetes-version= output,o= print-config rootfs= service-cidr= service-dns-domain=
  show-managed-fields ${KLOG_FLAGS}`;

const checked =
  (command: ShellProgram): ShellProgram =>
  (io) => {
    goFlags(io.args, FLAGS);
    return command(io);
  };

/** Keyed by subcommand. Each receives the remaining arguments. */
const COMMANDS: Readonly<Record<string, ShellProgram>> = {
  version,
  *completion(io) {
    io.out("# Tab completion is not available on Kubarium's nodes, so there is nothing to set up.\n");
    return 0;
  },
  "token create": createToken,
  "token list": checked(listTokens),
  "token delete": checked(deleteToken),
  "token generate": function* generate(io) {
    io.out(`${newToken(io)}\n`);
    return 0;
  },
  "certs certificate-key": checked(function* printKey(io) {
    io.out(`${newCertificateKey(io.process.kernel)}\n`);
    return 0;
  }),
  "certs check-expiration": checked(checkExpiration),
  "certs renew": renew,
  "certs generate-csr": generateRequests,
  "upgrade diff": diffUpgrade,
  "upgrade plan": checked(planUpgrade),
  "upgrade apply": applyUpgrade,
  "upgrade node": upgradeNode,
  "config images list": checked(images("list")),
  "config images pull": checked(images("pull")),
  "config print init-defaults": checked(printInitDefaults),
  "config print join-defaults": checked(printJoinDefaults),
  "kubeconfig user": userConfig,
  "init phase certs": checked(makeCertificates),
};

/** Valid flags and subcommands that would change the result of a command, but are not simulated. */
const UNSUPPORTED_FLAGS: Readonly<Record<string, readonly string[]>> = {
  "config images pull": ["--image-repository", "--kubernetes-version"],
  init: [
    "--apiserver-bind-port",
    "--cert-dir",
    "--feature-gates",
    "--image-repository",
    "--patches",
    "--rootfs",
    "--service-dns-domain",
    "--skip-token-print",
    "--token-ttl",
  ],
  "init phase certs": ["--dry-run", "--rootfs"],
  join: [
    "--apiserver-bind-port",
    "--config",
    "--discovery-file",
    "--dry-run",
    "--patches",
    "--rootfs",
    "--tls-bootstrap-token",
  ],
  reset: ["--cert-dir", "--config", "--dry-run", "--rootfs"],
  "token delete": ["--dry-run"],
  "upgrade apply": ["phase", "--config", "--patches", "--print-config", "--rootfs", "--skip-phases"],
  "upgrade node": ["--config", "--patches", "--rootfs", "--skip-phases"],
};

/** Builds kubeadm with additional subcommands, such as `init` and `reset`, that depend on cluster setup code. */
export const kubeadmWith =
  (more: typeof COMMANDS): ShellProgram =>
  (io) =>
    run(io, { ...COMMANDS, ...more });

/** kubeadm uses `admin.conf`, regardless of kubectl's configuration. */
function asAdmin(io: ShellIo): ShellIo {
  const path = "/etc/kubernetes/admin.conf";
  if (!io.files.isFile(path)) return io;
  const set = (line: string): string => `export KUBECONFIG=${path}; ${line}`;
  return {
    ...io,
    run: (words, runOptions) => io.run(words, { ...runOptions, env: new Map([["KUBECONFIG", path]]) }),
    runLine: (line) => io.runLine(set(line)),
    output: (line) => io.output(set(line)),
  };
}

function* run(io: ShellIo, commands: typeof COMMANDS): Task<number> {
  for (const [words, command] of Object.entries(commands)) {
    const { length } = words.split(" ");
    if (io.args.slice(0, length).join(" ") !== words) continue;
    const args = io.args.slice(length);
    const unsupported = UNSUPPORTED_FLAGS[words]?.find((flag) =>
      args.some((arg) => arg.split("=")[0] === flag),
    );
    if (unsupported !== undefined) return notSimulated(io, `${words} ${unsupported}`);
    if (!args.some((arg) => arg === "-h" || arg === "--help"))
      return yield* command({ ...asAdmin(io), args });
    io.out(`Usage:\n  kubeadm ${words} [flags]\n`);
    return 0;
  }
  const isCall = io.args.length > 0 && !/^(?:-h|--help|help)$/.test(io.args[0] ?? "");
  if (isCall) io.err(`unknown command ${JSON.stringify(io.args.join(" "))} for "kubeadm"\n`);
  io.out(`Usage: kubeadm COMMAND\n\nHere: ${Object.keys(commands).join(", ")}\n`);
  return isCall ? 1 : 0;
}

function* version(io: ShellIo): Task<number> {
  const own = versionOf(io.process);
  const { major, minor, ...build } = versionInfo(own);
  const unsaid = {
    emulationMajor: "",
    emulationMinor: "",
    minCompatibilityMajor: "",
    minCompatibilityMinor: "",
  };
  const fields = Object.entries({ major, minor, ...unsaid, ...build });
  // Match Go's struct formatting.
  const all = fields.map(
    ([key, value]) => `${key[0]?.toUpperCase()}${key.slice(1)}:${JSON.stringify(value)}`,
  );
  const format = goFlags(io.args, FLAGS).value("output");
  const info = { clientVersion: versionInfo(own) };
  if (format === "json") io.out(`${JSON.stringify(info, null, 2)}\n`);
  else if (format === "yaml") io.out(toYaml(info));
  else io.out(format === "short" ? `${own}\n` : `kubeadm version: &version.Info{${all.join(", ")}}\n`);
  return 0;
}

const LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789";

export function newToken({ process }: ShellIo): string {
  const rng = process.kernel.rng("tokens");
  const word = (length: number): string =>
    Array.from({ length }, () => LETTERS[rng.below(LETTERS.length)]).join("");
  return `${word(6)}.${word(16)}`;
}

/** Stores the token as a Secret, like upstream. `--print-join-command` prints the command for a new machine. */
function* createToken(io: ShellIo): Task<number> {
  const flags = tryGoFlags(io.args, "print-join-command certificate-key= ttl= description= dry-run");
  if (flags.problem !== undefined) return io.printError(flags.problem);
  const key = flags.value("certificate-key");
  if (key && !flags.has("print-join-command"))
    return io.printError("cannot use --certificate-key without --print-join-command");
  const token = flags.rest[0] ?? newToken(io);
  const [id = "", secret = ""] = token.split(".");
  const wrong = tokenProblem(token);
  if (wrong !== undefined) return io.printError(wrong);
  const ttl = durationOrProblem(flags.value("ttl") ?? "24h");
  if (typeof ttl === "string")
    return io.printError(`invalid argument ${JSON.stringify(flags.value("ttl"))} for "--ttl" flag: ${ttl}`);
  const end = formatTime(io.process.wallTime + ttl);
  const stringData = {
    "token-id": id,
    "token-secret": secret,
    ...(flags.value("description") !== undefined && { description: flags.value("description") }),
    ...(ttl > 0 && { expiration: end }),
    "usage-bootstrap-authentication": "true",
    "usage-bootstrap-signing": "true",
    "auth-extra-groups": "system:bootstrappers:kubeadm:default-node-token",
  };
  const metadata = { name: `bootstrap-token-${id}`, namespace: "kube-system" };
  const made = {
    apiVersion: "v1",
    kind: "Secret",
    type: "bootstrap.kubernetes.io/token",
    metadata,
    stringData,
  };
  const stdin = JSON.stringify(made);
  // Hide kubectl's output.
  const dry = flags.has("dry-run") ? "client" : "none";
  const code = yield* io.run(["sh", "-c", `kubectl create --dry-run=${dry} -f - > /dev/null`], { stdin });
  if (code !== 0) return code;
  if (!flags.has("print-join-command")) io.out(`${token}\n`);
  else {
    const server = (yield* io.output(
      "kubectl config view -o jsonpath='{.clusters[0].cluster.server}'",
    )).replace("https://", "");
    const authority = readCertificate(io.files.read(`${PKI}/ca.crt`) ?? "");
    if (authority === undefined) return io.printError(`open ${PKI}/ca.crt: no such file or directory`);
    const hash = sha256(authority.publicKey);
    const master = key ? `--control-plane --certificate-key ${key}` : "";
    io.out(
      `kubeadm join ${server} --token ${token} --discovery-token-ca-cert-hash sha256:${hash} ${master}\n`,
    );
  }
  return 0;
}

const TOKENS = "kubectl get secrets -n kube-system --field-selector type=bootstrap.kubernetes.io/token";

/** Formats a duration in its largest unit, such as `23h` or `59m`. */
function inOneUnit(us: number): string {
  const unit = (["d", "h", "m"] as const).find((one) => us >= UNITS[one]);
  return unit === undefined
    ? `${Math.max(0, Math.floor(us / SECOND))}s`
    : `${Math.floor(us / UNITS[unit])}${unit}`;
}

const UNITS = { d: 24 * 60 * MINUTE, h: 60 * MINUTE, m: MINUTE };

/** Column widths by heading. */
const COLUMNS = { TOKEN: 23, TTL: 9, EXPIRES: 20, USAGES: 22, DESCRIPTION: 11, "EXTRA GROUPS": 0 } as const;

const USAGES = ["authentication", "signing"];

function* listTokens(io: ShellIo): Task<number> {
  const fields = [
    "token-id",
    "token-secret",
    "expiration",
    "description",
    "auth-extra-groups",
    ...USAGES.map((usage) => `usage-bootstrap-${usage}`),
  ];
  const row = fields.map((name) => `{{with index .data "${name}"}}{{. | base64decode}}{{end}}`).join("|");
  const found = yield* io.output(`${TOKENS} -o go-template='{{range .items}}${row}{{"\\n"}}{{end}}'`);
  const rows = found.split("\n").filter((line) => line !== "");
  const widths = Object.values(COLUMNS);
  const print = (...cells: readonly string[]): void =>
    io.out(`${cells.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join("   ")}\n`);
  if (rows.length > 0) print(...Object.keys(COLUMNS));
  for (const row of rows) {
    const [id, secret, end = "", about = "", groups = "", ...allowed] = row.split("|");
    const left = end === "" ? "<forever>" : inOneUnit(parseTime(end) - io.process.wallTime);
    print(
      `${id}.${secret}`,
      left,
      end || "<never>",
      USAGES.filter((_, i) => allowed[i] === "true").join(",") || "<none>",
      about || "<none>",
      groups || "<none>",
    );
  }
  return 0;
}

function* deleteToken(io: ShellIo): Task<number> {
  const [id = ""] = (io.args[0] ?? "").split(".");
  const code = yield* io.runLine(`kubectl delete secret -n kube-system bootstrap-token-'${id}' > /dev/null`);
  if (code === 0) io.out(`bootstrap token ${JSON.stringify(id)} deleted\n`);
  return code;
}
