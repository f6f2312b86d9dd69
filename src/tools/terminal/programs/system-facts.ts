/** Commands that print information about a machine and its programs. */
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo, ShellProgram } from "../../../machine/userland/shell/shell-io";
import { reportToolError, notSimulated } from "../../../machine/userland/tools/inputs";

const CONFIG = "/etc/containerd/config.toml";

/** Daemons that only print their version when run manually. */
const SERVICES: Readonly<Record<string, (io: ShellIo) => string>> = {
  kubelet: ({ process }) => `Kubernetes ${process.host.installed.get("kubelet") ?? ""}`,
  containerd: () => "containerd github.com/containerd/containerd/v2 v2.2.0",
  runc: () => "runc version 1.3.3\nspec: 1.2.1\ngo: go1.24.10\nlibseccomp: 2.6.0",
  runsc: () => "runsc version release-20251110.0\nspec: 1.2.1",
};

function* service(io: ShellIo): Task<number> {
  if (io.args.some((arg) => /^(?:-v|--version|version)$/.test(arg))) {
    io.out(`${SERVICES[io.name]?.(io) ?? ""}\n`);
    return 0;
  }
  if (io.name === "runsc" && io.args[0] === "install")
    return reportToolError(
      io,
      `install is for Docker, and is not modelled; containerd finds runsc by ${CONFIG}`,
    );
  if (io.name !== "containerd" || io.args.join(" ") !== "config default")
    return reportToolError(
      io,
      `it runs as a service: systemctl status ${io.name === "kubelet" ? io.name : "containerd"}`,
    );
  // The default configuration does not use the systemd cgroup driver.
  io.out((io.files.read(CONFIG) ?? "").replace("SystemdCgroup = true", "SystemdCgroup = false"));
  return 0;
}

const releaseOf = ({ files }: ShellIo, key: string): string =>
  new RegExp(`^${key}="?([^"\n]*)`, "m").exec(files.read("/etc/os-release") ?? "")?.[1] ?? "";

/** `lsb_release -a`, `lsb_release -cs` */
function* lsbRelease(io: ShellIo): Task<number> {
  const pretty = releaseOf(io, "PRETTY_NAME");
  const facts: readonly (readonly [string, string, string])[] = [
    ["i", "Distributor ID", pretty.split(" ")[0] ?? ""],
    ["d", "Description", pretty],
    ["r", "Release", releaseOf(io, "VERSION_ID")],
    ["c", "Codename", /\((\w+)\)/.exec(pretty)?.[1] ?? ""],
  ];
  const flags = io.args.join("");
  const isShort = flags.includes("s");
  for (const [letter, title, value] of facts)
    if (flags.includes("a") || flags.includes(letter))
      io.out(isShort ? `${value}\n` : `${title}:\t${value}\n`);
  return 0;
}

/** `hostnamectl`. Cluster nodes cannot be renamed. */
function* hostnamectl(io: ShellIo): Task<number> {
  const { hostname } = io.place.system;
  const [verb = "status", name] = io.args.filter((arg) => !arg.startsWith("-"));
  const property = verb.replace(/^set-/, "");
  if (name !== undefined && (property !== "hostname" || name !== hostname))
    return notSimulated(io, `changing the ${property}`);
  if (verb === "hostname" && name === undefined) io.out(`${hostname}\n`);
  if (verb === "status")
    io.out(
      ` Static hostname: ${hostname}\nOperating System: ${releaseOf(io, "PRETTY_NAME")}\n` +
        "          Kernel: Linux 6.12.48\n    Architecture: x86-64\n",
    );
  return 0;
}

function* lscpu(io: ShellIo): Task<number> {
  io.out(`Architecture:  x86_64\nCPU(s):        ${Math.ceil(io.process.host.cpuMilli / 1000)}\n`);
  return 0;
}

/** `sync`: flushes writes so that they survive a power loss. */
function* sync(io: ShellIo): Task<number> {
  yield* io.process.host.disk.fsync();
  return 0;
}

/** `whereis kubelet` */
function* whereis(io: ShellIo): Task<number> {
  const { system } = io.place;
  for (const name of io.args) {
    const files = ["/usr/bin", "/usr/local/bin"]
      .map((folder) => `${folder}/${name}`)
      .filter((path) => io.files.isFile(path));
    const found =
      files.length === 0 && system.find(name) !== undefined ? [`${system.folder}/${name}`] : files;
    io.out(`${[`${name}:`, ...found].join(" ")}\n`);
  }
  return 0;
}

export const systemFacts: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ...Object.keys(SERVICES).map((name) => [name, service] as const),
  ["hostnamectl", hostnamectl],
  ["lsb_release", lsbRelease],
  ["lscpu", lscpu],
  ["sync", sync],
  ["whereis", whereis],
]);
