/** The cilium CLI: installs the chart, like the real one, and reports pod status. */
import { MINUTE, SECOND, type Task } from "../kit/kernel";
import { archiveAtGitHub, type Release } from "../kit/releases";
import { at, goFlags, readJson, recordsIn, textIn } from "../kit/shared";
import { reportToolError, quotedForShell, type ShellIo, type Tool } from "../kit/shell";

/** The real CLI's flags for these commands. The flags of `install` are passed to Helm. */
const FLAGS = `as= as-group= client context= helm-release-name= ignore-warnings interactive kubeconfig= namespace,n=
  output,o= test-namespace= timeout= verbose wait wait-duration= worker-count=`;

const CLI = "v0.18.9";
const PARTS = [
  ["Cilium", "DaemonSet", "cilium"],
  ["Operator", "Deployment", "cilium-operator"],
  ["Envoy DaemonSet", "DaemonSet", "cilium-envoy"],
] as const;

interface Part {
  readonly wanted: number;
  readonly ready: number;
  readonly image: string;
}

function* partOf(io: ShellIo, kind: string, name: string): Task<Part | undefined> {
  const found = readJson(yield* io.output(`kubectl get ${kind} ${name} -n kube-system -o json 2>/dev/null`));
  if (found === undefined) return undefined;
  const count = (...paths: readonly string[]): number =>
    Number(paths.map((path) => at(found, path)).find(Boolean) ?? 0);
  return {
    wanted: count("spec.replicas", "status.desiredNumberScheduled"),
    ready: count("status.readyReplicas", "status.numberReady"),
    image: textIn(recordsIn(at(found, "spec.template.spec.containers"))[0], "image"),
  };
}

const isWell = (part: Part | undefined): boolean =>
  part !== undefined && part.wanted > 0 && part.ready >= part.wanted;

function* status(io: ShellIo, waits: boolean): Task<number> {
  const end = io.process.now + (waits ? 5 * MINUTE : 0);
  const parts: (Part | undefined)[] = [];
  for (; ; yield 2 * SECOND) {
    for (const [i, [, kind, name]] of PARTS.entries()) parts[i] = yield* partOf(io, kind, name);
    if (parts.every(isWell) || io.process.now >= end) break;
  }
  for (const [i, [title]] of PARTS.entries())
    io.out(`${`${title}:`.padEnd(20)}${isWell(parts[i]) ? "OK" : "1 errors"}\n`);
  io.out("Hubble Relay:       disabled\nClusterMesh:        disabled\n\n");
  for (const [i, [, kind, name]] of PARTS.entries()) {
    const { wanted, ready } = parts[i] ?? {};
    const counts = `Desired: ${wanted}, Ready: ${ready}/${wanted}, Available: ${ready}/${wanted}`;
    io.out(`${kind.padEnd(23)}${name.padEnd(25)}${wanted === undefined ? "not found" : counts}\n`);
  }
  return parts.every(isWell) ? 0 : 1;
}

export function* cilium(io: ShellIo): Task<number> {
  const [verb, ...rest] = io.args;
  const help = io.args.filter((arg) => arg === "-h" || arg === "--help");
  const flags = goFlags(/^(?:status|uninstall|version)$/.test(verb ?? "") ? rest : help, FLAGS);
  if (verb === "status") return yield* status(io, flags.has("wait"));
  if (verb === "uninstall") return yield* io.runLine("helm uninstall cilium -n kube-system >/dev/null");
  if (verb !== "install" && verb !== "version")
    return reportToolError(io, "Here: cilium install, status, uninstall, version");
  if (verb === "install") {
    const words = [
      "install",
      "cilium",
      "cilium",
      "--repo",
      "https://helm.cilium.io",
      "-n",
      "kube-system",
      ...rest,
    ];
    if ((yield* io.runLine(`helm ${words.map(quotedForShell).join(" ")} >/dev/null`)) !== 0) return 1;
  }
  const running = (yield* partOf(io, "DaemonSet", "cilium"))?.image.replace(/^.*:v/, "");
  if (verb === "install") io.out(`ℹ️  Using Cilium version ${running}\n`);
  else
    io.out(
      `cilium-cli: ${CLI}\n${flags.has("client") ? "" : `cilium image (running): ${running ?? "unknown"}\n`}`,
    );
  return 0;
}

export const TOOLS: Readonly<Record<string, Tool>> = { cilium: { run: cilium } };

export const RELEASES: readonly Release[] = [archiveAtGitHub("cilium")];
