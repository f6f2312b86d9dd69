/** kube-bench: checks the command lines and files of this machine's components against the CIS benchmark. */
import { goText } from "../kit/api";
import type { Task } from "../kit/kernel";
import { archiveAtGitHub, type Release } from "../kit/releases";
import { at, goFlags, KLOG_FLAGS } from "../kit/shared";
import { nameOf, programs, type ShellIo, type Tool } from "../kit/shell";
import { check, TARGETS, type Check, type Facts } from "./benchmark";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `asff benchmark= check,c= config-dir,D= config= exit-code= group,g= include-test-output json junit
  noremediations noresults nosummary nototals outputfile= pgsql scored skip= targets,s= unscored version=
  ${KLOG_FLAGS}`;

const STATES = ["PASS", "FAIL", "WARN", "INFO"] as const;
const CONFIG = "/var/lib/kubelet/config.yaml";

/** Reads the machine's processes and files. */
function factsOf({ place: { system }, files }: ShellIo): Facts {
  const lines = system.processes.map(({ command }) => command.split(" "));
  const read = programs.get().yaml.read(files.read(CONFIG) ?? "");
  const configuration = read.ok ? read.value : undefined;
  return {
    flag(program, name, field) {
      const words = lines.find(([first = ""]) => first.split("/").at(-1) === program) ?? [];
      const given = words.find((word) => word.startsWith(`--${name}=`) || word === `--${name}`);
      const value = field === undefined ? undefined : at(configuration, field);
      if (given === undefined) return value === undefined ? undefined : goText(value);
      return given.includes("=") ? given.slice(given.indexOf("=") + 1) : "true";
    },
    file(path) {
      const found = files.stat(path);
      if (found === undefined) return undefined;
      return {
        mode: found.mode,
        owner: `${nameOf(files, found.uid)}:${nameOf(files, found.gid, "/etc/group")}`,
      };
    },
  };
}

/** Whether a program is running on this machine. */
const runs = ({ place }: ShellIo, name: string): boolean =>
  place.system.processes.some(({ command }) => (command.split(" ")[0] ?? "").split("/").at(-1) === name);

export function* kubeBench(io: ShellIo): Task<number> {
  const flags = goFlags(io.args, FLAGS, {}, "Here: kube-bench run [--targets LIST] [--check LIST], version");
  if (flags.rest[0] === "version") {
    io.out("0.15.6\n");
    return 0;
  }
  if (!runs(io, "kubelet")) return yield* runOnMaster(io);
  const listed = (name: string): readonly string[] | undefined => flags.value(name)?.split(",");
  const isMaster = runs(io, "kube-apiserver");
  const usual = Object.keys(TARGETS).filter((name) => isMaster || name === "node" || name === "policies");
  const targets = listed("targets") ?? usual;
  const wrong = targets.find((name) => !Object.hasOwn(TARGETS, name));
  if (wrong !== undefined)
    return io.printError(`The specified --targets "${targets.join(",")}" are not configured`);
  if (!isMaster && targets.some((name) => name === "master" || name === "etcd"))
    return io.printError('unable to detect running programs for component "apiserver"');
  const facts = factsOf(io);
  const ids = listed("check");
  const groups = listed("group");
  const total: Check[] = [];
  for (const target of targets) {
    const all = check(target, facts).filter(
      ({ id, state }) =>
        state === "INFO" ||
        ((ids === undefined || ids.includes(id)) &&
          (groups === undefined || groups.some((group) => id.startsWith(`${group}.`)))),
    );
    if (all.every(({ state }) => state === "INFO")) continue;
    report(io, target, headed(all));
    total.push(...all);
  }
  io.out(`== Summary total ==\n${summary(total)}\n`);
  return 0;
}

/** Omits headings that have no checks. */
const headed = (all: readonly Check[]): readonly Check[] =>
  all.filter(
    ({ id, state }) =>
      state !== "INFO" || all.some((other) => other.state !== "INFO" && `${other.id}.`.startsWith(`${id}.`)),
  );

const summary = (all: readonly Check[]): string =>
  STATES.map((state) => {
    const count = state === "INFO" ? 0 : all.filter((one) => one.state === state).length;
    return `${count} checks ${state}\n`;
  }).join("");

function report(io: ShellIo, target: string, all: readonly Check[]): void {
  for (const { state, id, title } of all) io.out(`[${state}] ${id} ${title}\n`);
  const open = all.filter(({ state }) => state === "FAIL" || state === "WARN");
  if (open.length > 0)
    io.out(`\n== Remediations ${target} ==\n${open.map(({ id, remedy }) => `${id} ${remedy}\n\n`).join("")}`);
  io.out(`\n== Summary ${target} ==\n${summary(all)}\n`);
}

/** The workstation runs no cluster components, so check a master instead. */
function* runOnMaster(io: ShellIo): Task<number> {
  const master = /\s(\S*master\S*)/.exec(io.files.read("/etc/hosts") ?? "")?.[1];
  if (io.known("ssh") === undefined || master === undefined)
    return io.printError(
      "unable to determine benchmark version: no kubelet runs here (a pod needs hostPID: true to see it)",
    );
  io.err(`No component of Kubernetes runs on ${io.place.system.hostname}: this is ${master}.\n`);
  return yield* io.run(["ssh", master, "kube-bench", ...io.args]);
}

export const TOOLS: Readonly<Record<string, Tool>> = {
  "kube-bench": { run: kubeBench, help: ["", "checks this machine against the CIS benchmark"] },
};

export const RELEASES: readonly Release[] = [archiveAtGitHub("kube-bench")];
