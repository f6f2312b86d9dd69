/** Package managers: they bring the tools that are modelled into a system that lacks them. */
import { fits, wildcards } from "../../../shared/wildcards";
import type { Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import { INSTALLED } from "../files";
import type { ShellIo, ShellProgram } from "../shell-io";
import { misused } from "./inputs";

/** What is in packages, by the names of Debian's and Alpine's. */
export const PACKAGES: Readonly<Record<string, string>> = {
  "amqp-tools": "amqp-declare-queue amqp-delete-queue amqp-publish amqp-get amqp-consume",
  "apache2-utils": "ab",
  bash: "bash",
  "bind-tools": "nslookup dig host",
  "bind9-dnsutils": "nslookup dig host",
  colordiff: "colordiff",
  curl: "curl",
  falco: "",
  dnsutils: "nslookup dig host",
  figlet: "figlet",
  fortune: "fortune",
  "fortune-mod": "fortune",
  git: "git",
  gnupg: "gpg",
  gpg: "gpg",
  iputils: "ping",
  iproute2: "ip ss",
  "iputils-ping": "ping",
  htop: "htop",
  jq: "jq",
  less: "less",
  lsof: "lsof",
  "net-tools": "arp ifconfig netstat route",
  netcat: "nc",
  "netcat-openbsd": "nc",
  "netcat-traditional": "nc",
  openssl: "openssl",
  procps: "ps free top",
  vim: "",
  nano: "",
  telnet: "telnet",
  tree: "tree",
  siege: "siege",
  wget: "wget",
  wrk: "wrk",
  // There is more in these than anybody models.
  ...Object.fromEntries(
    (
      "apparmor-utils apt-transport-https ipcalc build-base build-essential ca-certificates coreutils cowsay " +
      "containerd containerd.io cri-tools default-mysql-client kubernetes-cni " +
      "figlet file g++ gcc gettext gnupg2 httpie iptables libc6-dev libpq-dev locales lsb-release make " +
      "mariadb-client musl-dev mysql-client nmap nodejs npm openssh-client pkg-config postgresql-client " +
      "py3-pip python3 " +
      "python3-pip redis-tools rsync socat software-properties-common strace stress stress-ng sudo tar tcpdump " +
      "traceroute tzdata unzip xz-utils zip"
    )
      .split(" ")
      .map((name) => [name, ""]),
  ),
};
/** Where a system keeps the list of what there is; images come without one. */
const LISTS: Readonly<Record<string, string>> = {
  apt: "/var/lib/apt/lists/packages",
  apk: "/var/cache/apk/packages",
};

function refresh(io: ShellIo, list: string): void {
  io.files.write(list, `${Object.keys(PACKAGES).join("\n")}\n`);
}

/** Puts the tools of packages where programs lie. */
function* install(io: ShellIo, names: readonly string[], say: (name: string) => string): Task {
  for (const name of names) {
    yield SECOND;
    io.out(`${say(name)}\n`);
    for (const tool of (PACKAGES[name] ?? "").split(" ").filter((one) => one !== ""))
      if (io.known(tool) === undefined) {
        io.files.put(`/usr/bin/${tool}`, INSTALLED);
        io.files.chmod?.(`/usr/bin/${tool}`, 0o755);
      }
  }
}

const unknown = (names: readonly string[]): readonly string[] =>
  names.filter((name) => !Object.hasOwn(PACKAGES, name));

/** Kubernetes' packages on a machine, of these names or all, with their versions. */
function installed(
  { process, place }: ShellIo,
  names: readonly string[],
): readonly (readonly [string, string])[] {
  const all = place.system.machine === undefined ? [...process.host.installed] : [];
  return all
    .filter(([name]) => names.length === 0 || names.some((one) => fits(name, wildcards(one, "*?"))))
    .map(([name, version]) => [name, `${version.slice(1)}-1.1`]);
}

/** Packages that `apt-mark` holds, a line each. */
const HELD = "/var/lib/dpkg/held";
const held = ({ files }: ShellIo): readonly string[] => files.read(HELD)?.match(/\S+/g) ?? [];

/** `dpkg -l`, `dpkg --print-architecture` */
function* dpkg(io: ShellIo): Task<number> {
  yield* [];
  const [verb, ...names] = io.args;
  if (verb === "--print-architecture") io.out("amd64\n");
  else if (verb !== "-l" && verb !== "--list")
    return misused(io, `this one knows -l and --print-architecture, not: ${verb ?? ""}`, 2);
  else
    for (const [name, version] of installed(io, names))
      io.out(`${held(io).includes(name) ? "h" : "i"}i  ${name.padEnd(14)} ${version.padEnd(12)} amd64\n`);
  return 0;
}

/** `apt-get update`, `apt-get install -y curl`; also as `apt` */
function* apt(io: ShellIo): Task<number> {
  const [verb, ...names] = io.args.filter((arg) => !arg.startsWith("-"));
  const list = LISTS["apt"] ?? "";
  if (io.place.system.user.uid !== 0 && verb !== undefined) {
    io.err("E: Could not open lock file /var/lib/dpkg/lock-frontend - open (13: Permission denied)\n");
    return 100;
  }
  if (verb === "update") {
    yield 2 * SECOND;
    refresh(io, list);
    io.out("Reading package lists... Done\n");
    return 0;
  }
  if (verb === "clean" || verb === "autoremove" || verb === "upgrade") return 0;
  if (verb === "list") {
    io.out("Listing... Done\n");
    for (const [name, version] of installed(io, names))
      io.out(`${name}/unknown,now ${version} amd64 [installed]\n`);
    return 0;
  }
  if (verb !== "install")
    return misused(io, `this one knows update, install and list, not: ${verb ?? ""}`, 100);
  io.out("Reading package lists... Done\nBuilding dependency tree... Done\n");
  const { others, versions, problems } = chosen(io, names);
  // Images come without lists, machines have them from the start.
  const isListed = io.place.system.machine === undefined || io.files.isFile(list);
  const missing = isListed ? unknown(others) : others;
  for (const name of missing) problems.push(`Unable to locate package ${name}`);
  for (const problem of problems) io.err(`E: ${problem}\n`);
  if (problems.length > 0) return 100;
  for (const [name, version] of versions) io.process.host.installed.set(name, version);
  yield* install(io, names, (given) => {
    const [name = ""] = given.split("=");
    const version = versions.get(name);
    return `Setting up ${name}${version === undefined ? "" : ` (${version.slice(1)}-1.1)`} ...`;
  });
  return 0;
}

interface Chosen {
  /** Packages that the machine does not have. */
  readonly others: readonly string[];
  /** Those of Kubernetes, by name. */
  readonly versions: ReadonlyMap<string, string>;
  readonly problems: string[];
}

/** Programs of Kubernetes on a machine are there already, and can be had in another version: `kubelet=1.36.4-1.1`. */
function chosen(io: ShellIo, names: readonly string[]): Chosen {
  const others: string[] = [];
  const versions = new Map<string, string>();
  const problems: string[] = [];
  for (const given of names) {
    const [, name = "", asked] = /^(kube\w+)(?:=(.*))?$/.exec(given) ?? [];
    if (io.place.system.machine !== undefined || !io.process.host.installed.has(name)) others.push(given);
    else if (asked !== undefined) {
      const pattern = wildcards(asked, "*?");
      const found = versionsOf(io, name).find((one) => fits(`${one}-1.1`, pattern) || one === asked);
      if (found === undefined) problems.push(`Version '${asked}' for '${name}' was not found`);
      else versions.set(name, `v${found}`);
    }
  }
  return { others, versions, problems };
}

/** What a program of Kubernetes can be had in, the newest first: that is one more than the machine has. */
function versionsOf({ process: { host } }: ShellIo, name: string): readonly string[] {
  const [, minor = "", patch = "-2"] = /^v(1\.\d+)\.(\d+)$/.exec(host.installed.get(name) ?? "") ?? [];
  const newest = Number(patch) + 1;
  return Array.from({ length: newest + 1 }, (_, n) => `${minor}.${newest - n}`);
}

/** `apt-cache madison kubeadm`: the versions that a machine can have. */
function* cache(io: ShellIo): Task<number> {
  yield* [];
  const [verb, name = ""] = io.args;
  if (verb === "policy") {
    const versions = versionsOf(io, name).map((version) => `${version}-1.1`);
    for (const [, now] of installed(io, [name])) {
      io.out(`${name}:\n  Installed: ${now}\n  Candidate: ${versions[0]}\n  Version table:\n`);
      for (const version of versions) io.out(` ${version === now ? "***" : "   "} ${version} 500\n`);
    }
    return 0;
  }
  if (verb !== "madison") return misused(io, `this one knows madison and policy, not: ${verb ?? ""}`, 100);
  for (const version of versionsOf(io, name)) {
    const minor = version.replace(/\.\d+$/, "");
    io.out(
      `${name.padStart(10)} | ${version}-1.1 | https://pkgs.k8s.io/core:/stable:/v${minor}/deb  Packages\n`,
    );
  }
  return 0;
}

/** `apt-mark hold kubeadm`: nothing here upgrades by itself. */
function* mark(io: ShellIo): Task<number> {
  yield* [];
  const [verb, ...names] = io.args;
  if (verb === "showhold") {
    for (const name of held(io)) io.out(`${name}\n`);
    return 0;
  }
  if (verb !== "hold" && verb !== "unhold")
    return misused(io, `this one knows hold, unhold and showhold, not: ${verb ?? ""}`);
  const others = held(io).filter((name) => !names.includes(name));
  io.files.write(HELD, [...others, ...(verb === "hold" ? names : [])].join("\n"));
  for (const name of names)
    io.out(verb === "hold" ? `${name} set on hold.\n` : `Canceled hold on ${name}.\n`);
  return 0;
}

/** `apk add --no-cache curl` */
function* apk(io: ShellIo): Task<number> {
  const [verb, ...names] = io.args.filter((arg) => !arg.startsWith("-"));
  const list = LISTS["apk"] ?? "";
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
  if (verb === "update") return 0;
  if (verb !== "add") return misused(io, `this one knows update and add, not: ${verb ?? ""}`);
  // Without a list, or with an old one, it fetches that itself.
  const missing = unknown(names);
  if (missing.length > 0) {
    const lines = missing.map((name) => `  ${name} (no such package):\n    required by: world[${name}]\n`);
    io.err(`ERROR: unable to select packages:\n${lines.join("")}`);
    return missing.length;
  }
  yield* install(io, names, (name) => `(${names.indexOf(name) + 1}/${names.length}) Installing ${name}`);
  io.out("OK\n");
  return 0;
}

export const packageTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["apt", apt],
  ["apt-get", apt],
  ["apt-cache", cache],
  ["apt-mark", mark],
  ["apk", apk],
  ["dpkg", dpkg],
]);
