/** Debian's package managers: apt, apt-get, apt-cache, apt-mark, dpkg. */
import { compareText } from "../../../shared/text/compare";
import { own } from "../../../shared/data/own";
import { resolvePath } from "../../../shared/text/path";
import { programOfText } from "../../../shared/programs/program-text";
import { minorOf } from "../../../shared/kubernetes/version";
import type { Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import { matches } from "../shell/glob";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { reportToolError, notSimulated, readNamed } from "./inputs";
import { fetchLists, packageVersion, repositoryOf, sourcesOf, versionsOf } from "./kube-packages";
import { apk, install, isPackage, reportUnknownPackage, refresh, toolsIn, uninstall } from "./packages";
import { addService, removeService, SERVERS } from "./servers";
import { world } from "../../world";

const LIST = "/var/lib/apt/lists/packages";
/** Files that list the held and user-installed packages, one per line. */
const [HELD, ADDED] = ["/var/lib/dpkg/held", "/var/lib/dpkg/added"];
/** The file that lists the packages that `update` found in vendor repositories. */
const FOUND = "/var/lib/apt/lists/makers";
const READING = "Reading package lists... Done\nBuilding dependency tree... Done\n";
const FAILED = 100;
/** Packages whose programs are part of every simulated machine. */
const BUILT_IN = "containerd containerd.io cri-tools iptables kubernetes-cni openssh-server runc".split(" ");

const namesIn = ({ files }: ShellIo, list: string): readonly string[] =>
  files.read(list)?.match(/\S+/g) ?? [];

function keep(io: ShellIo, list: string, names: readonly string[], isIn: boolean): void {
  const others = namesIn(io, list).filter((name) => !names.includes(name));
  io.files.write(list, [...others, ...(isIn ? names : [])].join("\n"));
}

const isMachine = ({ place }: ShellIo): boolean => place.system.machine === undefined;
const offered = (io: ShellIo, name: string): readonly string[] => (isMachine(io) ? versionsOf(io, name) : []);
/** Returns the positional arguments. */
const wordsOf = ({ args }: ShellIo): readonly string[] =>
  args.filter((arg, i) => !arg.startsWith("-") && !/^-[ot]$/.test(args[i - 1] ?? ""));

/** Lists installed packages, optionally filtered by name. Only Kubernetes packages have real versions. */
function installed(io: ShellIo, patterns: readonly string[]): readonly (readonly [string, string])[] {
  const kube = isMachine(io) ? [...io.process.host.installed] : [];
  return [
    ...kube.map(([name, version]) => [name, packageVersion(version)] as const),
    ...namesIn(io, ADDED)
      .toSorted(compareText)
      .map((name) => [name, "1.0"] as const),
  ].filter(([name]) => patterns.length === 0 || patterns.some((one) => matches(name, one)));
}

/** Returns the latest version of a Kubernetes package if an upgrade is available. */
function newer(io: ShellIo, name: string): string | undefined {
  const [newest] = offered(io, name);
  return newest === io.process.host.installed.get(name) ? undefined : newest;
}

/** Returns the package name of a `.deb` file, or undefined if the file is not a package. */
const packageAt = (io: ShellIo, path: string): string | undefined =>
  path.endsWith(".deb") ? programOfText(io.files.read(resolvePath(io.cwd, path)) ?? "") : undefined;

/** Package files that tutorials read or source. */
const FILES: Readonly<Record<string, readonly [path: string, text: string]>> = {
  "bash-completion": [
    "/usr/share/bash-completion/bash_completion",
    "# The shell of the workstation completes by itself: press Tab. Scripts that ask for these get nothing.\n" +
      "_init_completion() { return 1; }\n",
  ],
};

function* add(io: ShellIo, names: readonly string[]): Task {
  yield* install(io, names, (name) => `Setting up ${name} ...`);
  keep(io, ADDED, names, true);
  for (const file of names.map((name) => own(FILES, name))) if (file !== undefined) io.files.write(...file);
  if (isMachine(io)) for (const name of names) addService(io, name);
}

/** Installs packages. The preinstalled Kubernetes packages can change version, as in `kubelet=1.36.4-1.1`. */
function* installAll(io: ShellIo, specs: readonly string[]): Task<number> {
  io.out(READING);
  const others: string[] = [];
  const versions = new Map<string, string>();
  const problems: string[] = [];
  for (const spec of specs) {
    const [name = "", requestedVersion = "*"] = (packageAt(io, spec) ?? spec).split("=");
    const all = offered(io, name);
    const found = all.find(
      (one) => matches(packageVersion(one), requestedVersion) || one === `v${requestedVersion}`,
    );
    // Machines start with package lists, but container images need `apt-get update` first.
    const isKnown = isPackage(name)
      ? isMachine(io) || io.files.isFile(LIST)
      : (Object.hasOwn(SERVERS, name) || namesIn(io, FOUND).includes(name)) && isMachine(io);
    if (found !== undefined) versions.set(name, found);
    else if (all.length > 0) problems.push(`Version '${requestedVersion}' for '${name}' was not found`);
    else if (isKnown) others.push(name);
    else {
      if (!isPackage(name)) reportUnknownPackage(io, name);
      problems.push(`Unable to locate package ${name}`);
    }
  }
  const { installed: there } = io.process.host;
  const isHeld = namesIn(io, HELD).some(
    (name) => versions.has(name) && versions.get(name) !== there.get(name),
  );
  const isUnasked = io.args.some((arg) => /^(?:-q*yq*|--yes|--assume-yes)$/.test(arg));
  if (isHeld && isUnasked && !io.args.includes("--allow-change-held-packages"))
    problems.push("Held packages were changed and -y was used without --allow-change-held-packages.");
  for (const problem of problems) io.err(`E: ${problem}\n`);
  if (problems.length > 0) return FAILED;
  for (const [name, version] of versions) {
    yield SECOND;
    const shown = packageVersion(version);
    if (there.get(name) === version) io.out(`${name} is already the newest version (${shown}).\n`);
    else io.out(`Setting up ${name} (${shown}) ...\n`);
    there.set(name, version);
  }
  yield* add(io, others);
  return 0;
}

function* remove(io: ShellIo, names: readonly string[]): Task<number> {
  const builtIn = isMachine(io) ? names.find((name) => BUILT_IN.includes(name)) : undefined;
  if (builtIn !== undefined) return notSimulated(io, `removing ${builtIn}`, FAILED);
  io.out(READING);
  for (const [name] of names.length === 0 ? [] : installed(io, names)) {
    if (offered(io, name).length > 0)
      return reportToolError(
        io,
        `removing ${name} is not simulated; use kubeadm reset to clean the machine`,
        FAILED,
      );
    yield SECOND;
    io.out(`Removing ${name} ...\n`);
    for (const tool of toolsIn(name)) uninstall(io, tool);
    if (isMachine(io)) removeService(io, name);
    keep(io, ADDED, [name], false);
    names = names.filter((one) => one !== name);
  }
  for (const name of names.filter((one) => !one.includes("*")))
    io.out(`Package '${name}' is not installed, so not removed\n`);
  return 0;
}

function* upgrade(io: ShellIo): Task<number> {
  const old = installed(io, []).flatMap(([name]) => (newer(io, name) === undefined ? [] : [name]));
  const held = old.filter((name) => namesIn(io, HELD).includes(name));
  const free = old.filter((name) => !held.includes(name));
  const code = yield* installAll(io, free);
  if (held.length > 0) io.out(`The following packages have been kept back:\n  ${held.join(" ")}\n`);
  io.out(`${free.length} upgraded, 0 newly installed, 0 to remove and ${held.length} not upgraded.\n`);
  return code;
}

function* update(io: ShellIo): Task<number> {
  yield 2 * SECOND;
  refresh(io, LIST);
  for (const [name, { aptSource }] of world.tools.get())
    if (aptSource !== undefined) keep(io, FOUND, [name], aptSource.test(sourcesOf(io)));
  const isWhole = !isMachine(io) || fetchLists(io);
  io.out("Reading package lists... Done\n");
  return isWhole ? 0 : FAILED;
}

const CHANGES: Readonly<Record<string, (io: ShellIo, names: readonly string[]) => Task<number>>> = {
  update,
  install: installAll,
  reinstall: installAll,
  remove,
  purge: remove,
  autoremove: remove,
  upgrade,
  "dist-upgrade": upgrade,
  "full-upgrade": upgrade,
};

type Query = (io: ShellIo, name: string, now: string, all: readonly string[]) => void;

/** Queries on an installed package, which receive its available versions. */
const QUERIES: Readonly<Record<string, Query>> = {
  list(io, name, now, all) {
    const isOld = all[0] !== now;
    if (io.args.some((arg) => arg.startsWith("--upgrad"))) {
      if (isOld) io.out(`${name}/unknown ${all[0]} amd64 [upgradable from: ${now}]\n`);
      return;
    }
    for (const one of io.args.some((arg) => /^(?:-a|--all-versions)$/.test(arg)) ? all : [now])
      io.out(
        one === now ? `${name}/unknown,now ${now} amd64 [installed]\n` : `${name}/unknown ${one} amd64\n`,
      );
  },
  madison(io, name, _, all) {
    for (const one of all)
      io.out(`${name.padStart(10)} | ${one} | ${repositoryOf(minorOf(`v${one}`))}  Packages\n`);
  },
  policy(io, name, now, all) {
    io.out(`${name}:\n  Installed: ${now}\n  Candidate: ${all[0]}\n  Version table:\n`);
    for (const one of all) io.out(` ${one === now ? "***" : "   "} ${one} 500\n`);
  },
  show(io, name, _, all) {
    const isAll = io.name === "apt-cache" || io.args.includes("-a");
    for (const one of isAll ? all : all.slice(0, 1))
      io.out(`Package: ${name}\nVersion: ${one}\nArchitecture: amd64\n\n`);
  },
};

/** `apt-get update`, `apt install -y curl`, `apt-cache madison kubeadm` */
function* apt(io: ShellIo): Task<number> {
  const [verb = "", ...names] = wordsOf(io);
  const [question, change] = [own(QUERIES, verb), own(CHANGES, verb)];
  if (question !== undefined) {
    if (verb === "list") io.out("Listing... Done\n");
    for (const [name, now] of installed(io, names)) {
      const all = offered(io, name).map(packageVersion);
      if (all.length > 0 || verb !== "madison") question(io, name, now, all.length > 0 ? all : [now]);
    }
    return 0;
  }
  if (io.place.system.user.uid !== 0 && verb !== "") {
    io.err("E: Could not open lock file /var/lib/dpkg/lock-frontend - open (13: Permission denied)\n");
    return FAILED;
  }
  if (verb === "clean" || verb === "autoclean") return 0;
  if (change !== undefined) return yield* change(io, names);
  const known = Object.keys({ ...CHANGES, ...QUERIES }).join(", ");
  return reportToolError(io, `Kubarium supports only ${known}, not: ${verb}`, FAILED);
}

/** `dpkg -l`, `dpkg -i FILE`, `dpkg --print-architecture` */
function* dpkg(io: ShellIo): Task<number> {
  const [verb = "", ...names] = io.args;
  if (/^(?:-[rP]|--remove|--purge)$/.test(verb)) return yield* remove(io, names);
  if (verb === "--print-architecture") io.out("amd64\n");
  else if (verb === "-l" || verb === "--list")
    for (const [name, version] of installed(io, names))
      io.out(
        `${namesIn(io, HELD).includes(name) ? "h" : "i"}i  ${name.padEnd(14)} ${version.padEnd(12)} amd64\n`,
      );
  else if (verb === "-i" || verb === "--install")
    for (const path of names) {
      const name = packageAt(io, path);
      if (!io.files.isFile(resolvePath(io.cwd, path)))
        return reportToolError(io, `error: cannot access archive '${path}': No such file or directory`, 2);
      if (name === undefined) return reportToolError(io, `error: '${path}' is not a Debian format archive`);
      io.out(`Selecting previously unselected package ${name}.\nUnpacking ${name} ...\n`);
      yield* add(io, [name]);
    }
  else
    return reportToolError(io, `Kubarium supports only -i, -l, -r and --print-architecture, not: ${verb}`, 2);
  return 0;
}

/** `apt-mark hold kubeadm` */
function* mark(io: ShellIo): Task<number> {
  const [verb, ...names] = io.args;
  if (verb === "showhold") {
    for (const name of namesIn(io, HELD)) io.out(`${name}\n`);
    return 0;
  }
  if (verb !== "hold" && verb !== "unhold")
    return reportToolError(io, `Kubarium supports only hold, unhold and showhold, not: ${verb ?? ""}`);
  keep(io, HELD, names, verb === "hold");
  for (const name of names)
    io.out(verb === "hold" ? `${name} set on hold.\n` : `Canceled hold on ${name}.\n`);
  return 0;
}

/** `apt-key add -`: stores the key. Signatures are not simulated. */
function* key(io: ShellIo): Task<number> {
  const [verb, name = "-"] = io.args;
  if (verb !== "add") return reportToolError(io, `Kubarium supports only add, not: ${verb ?? ""}`);
  io.err("Warning: apt-key is deprecated. Manage keyring files in trusted.gpg.d instead (see apt-key(8)).\n");
  const text = name === "-" ? yield* io.input.rest() : readNamed(io, name);
  if (text?.includes("PGP") !== true) return reportToolError(io, "gpg: no valid OpenPGP data found.", 2);
  io.files.write("/etc/apt/trusted.gpg", text);
  io.out("OK\n");
  return 0;
}

export const packageTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["apt", apt],
  ["apt-get", apt],
  ["apt-cache", apt],
  ["apt-key", key],
  ["apt-mark", mark],
  ["apk", apk],
  ["dpkg", dpkg],
]);
