/** krew, the kubectl plugin manager. Offers only the plugins that are modeled. */
import type { Task } from "../kit/kernel";
import { GITHUB, type Release } from "../kit/releases";
import { goFlags, KLOG_FLAGS, own } from "../kit/shared";
import { reportToolError, type ShellIo, type Tool } from "../kit/shell";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `archive= enable-netrc force manifest-url= manifest= netrc-file= no-update-index ${KLOG_FLAGS}`;

/** Each plugin's command and description. */
const PLUGINS: Readonly<Record<string, readonly [line: string, about: string]>> = {
  ctx: ['kubectx "$@"', "Chooses among the contexts of a kubeconfig"],
  krew: ['krew "$@"', "Installs plugins of kubectl"],
  neat: [
    "yq 'del(.status, .metadata.creationTimestamp, .metadata.generation, .metadata.resourceVersion, .metadata.uid)'",
    "Takes out of a piped manifest what the server has added",
  ],
  ns: ['kubens "$@"', "Chooses a namespace"],
  stern: ['stern "$@"', "Follows the logs of many pods"],
  whoami: ['kubectl auth whoami "$@"', "Says who you are to the cluster"],
};

export function* krew(io: ShellIo): Task<number> {
  const [verb = "", ...names] = goFlags(io.args, FLAGS).rest;
  const folder = `${io.env.get("KREW_ROOT") ?? `${io.env.get("HOME")}/.krew`}/bin`;
  const pathOf = (name: string): string => `${folder}/kubectl-${name}`;
  const has = (name: string): boolean => io.files.isFile(pathOf(name));
  if (verb === "update" || verb === "upgrade") io.err("Updated the local copy of plugin index.\n");
  else if (verb === "list") io.out(["PLUGIN", ...Object.keys(PLUGINS).filter(has), ""].join("\n"));
  else if (verb === "search" || verb === "info") {
    const found = Object.entries(PLUGINS).filter(([name]) => name.includes(names[0] ?? ""));
    const rows = found.map(([name, [, about]]) => [name, about, has(name) ? "yes" : "no"]);
    for (const [name = "", about = "", is] of [["NAME", "DESCRIPTION", "INSTALLED"], ...rows])
      io.out(`${name.padEnd(8)}${about.padEnd(58)}${is}\n`);
  } else if (verb !== "install" && verb !== "uninstall")
    return reportToolError(io, "Here: kubectl krew install, uninstall, list, search, update");
  for (const name of verb.endsWith("install") ? names : []) {
    const [line] = own(PLUGINS, name) ?? [];
    if (line === undefined)
      return reportToolError(
        io,
        `plugin "${name}" is not simulated; these are: ${Object.keys(PLUGINS).join(", ")}`,
      );
    if (verb === "uninstall") {
      if (!io.files.remove(pathOf(name))) return reportToolError(io, `plugin "${name}" is not installed`);
      io.err(`Uninstalled plugin: ${name}\n`);
      continue;
    }
    io.files.write(pathOf(name), `#!/bin/sh\n${line}\n`);
    yield* io.run(["chmod", "+x", pathOf(name)]);
    io.err(`Installing plugin: ${name}\nInstalled plugin: ${name}\n`);
  }
  if (verb === "install" && io.env.get("PATH")?.split(":").includes(folder) !== true)
    io.err(`WARNING: kubectl finds plugins only after: export PATH="${folder}:$PATH"\n`);
  return 0;
}

export const TOOLS: Readonly<Record<string, Tool>> = {
  krew: { run: krew },
  "krew-linux_amd64": { run: krew },
  "kubectl-krew": { run: krew },
};

export const RELEASES: readonly Release[] = [
  {
    address: new RegExp(`${GITHUB}krew-linux_amd64\\.tar\\.gz$`),
    packed: { folder: ".", programs: "krew-linux_amd64" },
  },
];
