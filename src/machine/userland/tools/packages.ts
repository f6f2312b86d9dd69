/** Packages that install modeled tools, and Alpine's `apk`. */
import { own } from "../../../shared/data/own";
import type { Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import { INSTALLED } from "../filesystem/files";
import type { ShellIo } from "../shell/shell-io";
import { reportToolError } from "./inputs";
import { installedUnit } from "../../world";

/** The tools in each package, keyed by Debian or Alpine package name. */
export const PACKAGES: Readonly<Record<string, string>> = {
  "amqp-tools": "amqp-declare-queue amqp-delete-queue amqp-publish amqp-get amqp-consume",
  "apache2-utils": "ab",
  bash: "bash",
  bc: "bc",
  "bind9-host": "host",
  "busybox-extras": "httpd telnet",
  "bind-tools": "nslookup dig host",
  "bind9-dnsutils": "nslookup dig host",
  colordiff: "colordiff",
  curl: "curl",
  dnsutils: "nslookup dig host",
  figlet: "figlet",
  file: "file",
  fortune: "fortune",
  "fortune-mod": "fortune",
  gettext: "envsubst",
  "gettext-base": "envsubst",
  git: "git",
  gnupg: "gpg",
  gpg: "gpg",
  "inotify-tools": "inotifywait",
  iputils: "ping",
  iproute2: "ip ss tc",
  ipset: "ipset",
  iptables: "iptables iptables-save",
  "iputils-ping": "ping",
  htop: "htop",
  httping: "httping",
  jq: "jq",
  less: "less",
  lsof: "lsof",
  "net-tools": "arp ifconfig netstat route",
  netcat: "nc",
  "netcat-openbsd": "nc",
  "netcat-traditional": "nc",
  openssl: "openssl",
  ...Object.fromEntries(
    [
      "postgresql-client",
      ...[15, 16, 17, 18].flatMap((n) => [`postgresql${n}-client`, `postgresql-client-${n}`]),
    ].map((name) => [name, "psql pg_isready pg_dump"]),
  ),
  ...Object.fromEntries(
    ["default-mysql-client", "mariadb-client", "mysql-client"].map((name) => [
      name,
      "mysql mysqladmin mysqldump",
    ]),
  ),
  procps: "ps free top pgrep pkill",
  redis: "redis-cli",
  "redis-tools": "redis-cli",
  rsync: "rsync",
  strace: "strace",
  stress: "stress",
  "stress-ng": "stress-ng",
  vim: "vi vim",
  nano: "nano",
  tcpdump: "tcpdump",
  telnet: "telnet",
  tree: "tree",
  siege: "siege",
  socat: "socat",
  wget: "wget",
  wrk: "wrk",
  xxd: "xxd",
  yq: "yq",
  // The contents of these packages are not simulated.
  ...Object.fromEntries(
    (
      "apparmor apparmor-utils apt-transport-https ipcalc build-base build-essential " +
      "ca-certificates coreutils cowsay " +
      "bash-completion conntrack docker.io ebtables etcd-client ethtool nfs-common openssh-server psmisc runc sysdig " +
      "clang dialog dkms linux-headers-6.12.48 llvm " +
      "containerd containerd.io cri-tools kubernetes-cni " +
      "figlet g++ gcc gnupg2 httpie libc6-dev libpq-dev locales lsb-release make " +
      "mtr musl-dev nmap nodejs npm openssh-client pkg-config " +
      "acl aws-cli awscli binutils bzip2 cron dumb-init findutils gawk gcompat grep gzip iperf iperf3 libc6-compat " +
      "libffi-dev libssl-dev open-iscsi openssh python3-venv sed shadow sysstat tini util-linux zlib1g-dev zsh " +
      "py3-pip python3 " +
      "python3-pip software-properties-common sudo tar " +
      "traceroute tzdata unzip xz-utils zip"
    )
      .split(" ")
      .map((name) => [name, ""]),
  ),
};

export const isPackage = (name: string): boolean =>
  Object.hasOwn(PACKAGES, name) || installedUnit(name)?.name === name;

export const toolsIn = (name: string): readonly string[] => own(PACKAGES, name)?.match(/\S+/g) ?? [];

/** Writes the package index, which container images do not include. */
export function refresh(io: ShellIo, list: string): void {
  io.files.write(list, `${Object.keys(PACKAGES).join("\n")}\n`);
}

/** Installs the executables of the given packages. */
export function* install(
  io: ShellIo,
  names: readonly string[],
  progressLine: (name: string) => string,
): Task {
  for (const name of names) {
    io.reportGap("package", name);
    yield SECOND;
    io.out(`${progressLine(name)}\n`);
    for (const tool of toolsIn(name))
      if (io.known(tool) === undefined) {
        io.files.put(`/usr/bin/${tool}`, INSTALLED);
        io.files.chmod?.(`/usr/bin/${tool}`, 0o755);
      }
  }
}

export function uninstall({ files }: ShellIo, tool: string): void {
  if (files.content(`/usr/bin/${tool}`) === INSTALLED) files.remove(`/usr/bin/${tool}`);
}

/** The real repository may have the package, and with it programs that the script calls later. */
export function reportUnknownPackage(io: ShellIo, name: string): void {
  io.reportGap("package", name);
  io.reportGap("feature", `package ${name}`);
}

const unknown = (names: readonly string[]): readonly string[] => names.filter((name) => !isPackage(name));

/** `apk add --no-cache curl` */
export function* apk(io: ShellIo): Task<number> {
  // Virtual package names and version constraints are ignored.
  const [verb, ...names] = io.args
    .filter((arg, i) => !arg.startsWith("-") && !/^(?:-t|--virtual)$/.test(io.args[i - 1] ?? ""))
    .map((arg) => arg.replace(/[=~<>].*/, ""));
  const list = "/var/cache/apk/packages";
  const fresh = io.args.some((arg) => /^(?:--no-cache|--update(?:-cache)?|-U)$/.test(arg));
  if (io.place.system.user.uid !== 0 && verb !== undefined) {
    io.err(
      "ERROR: Unable to lock database: Permission denied\nERROR: Failed to open apk database: Permission denied\n",
    );
    return 99;
  }
  if (verb === "update" || fresh) {
    yield SECOND;
    if (!io.args.includes("--no-cache")) refresh(io, list);
  }
  if (verb === "del") for (const tool of names.flatMap(toolsIn)) uninstall(io, tool);
  if (verb === "update" || verb === "upgrade" || verb === "del") return 0;
  if (verb !== "add")
    return reportToolError(io, `Kubarium supports only update, upgrade, add and del, not: ${verb ?? ""}`);
  // apk refreshes a missing or stale index automatically.
  const missing = unknown(names);
  if (missing.length > 0) {
    for (const name of missing) reportUnknownPackage(io, name);
    const lines = missing.map((name) => `  ${name} (no such package):\n    required by: world[${name}]\n`);
    io.err(`ERROR: unable to select packages:\n${lines.join("")}`);
    return missing.length;
  }
  yield* install(io, names, (name) => `(${names.indexOf(name) + 1}/${names.length}) Installing ${name}`);
  io.out("OK\n");
  return 0;
}
