/** A container's `/sys/fs/cgroup`: requests, limits and usage. */
import type { Process } from "../../../../machine/kernel/process";
import type { Folders } from "../../../../machine/userland/filesystem/files";
import type { ContainerContext } from "../container-context";
import { cpusOf } from "../cri/cpu-state";
import { fileTree } from "../cri/file-tree";
import { TreeFiles } from "./tree-files";

/** The CFS period in microseconds. */
const PERIOD = 100_000;

/** Converts CPU shares (1024 per core) to a cgroup v2 weight, like runc. */
const weightOf = (milli: number): number =>
  1 + Math.floor(((Math.max(2, Math.floor(milli * 1.024)) - 2) * 9999) / 262_142);

/** File contents are computed on each read. */
export function controlGroup(process: Process, context: ContainerContext): Folders {
  const of = () => context.container.resources;
  const texts: Readonly<Record<string, () => string | number>> = {
    "cgroup.controllers": () => "cpuset cpu io memory hugetlb pids rdma misc",
    "cpu.max": () => `${(of().cpuLimit * PERIOD) / 1000 || "max"} ${PERIOD}`,
    "cpu.stat": () => `usage_usec ${Math.round(process.cpuTime)}`,
    "cpu.weight": () => weightOf(of().cpuRequest),
    "cpuset.cpus.effective": () => cpusOf(context.host, context.sandbox.podUid, context.container.name),
    "memory.current": () => process.memoryBytes,
    "memory.max": () => of().memoryLimit || "max",
    "memory.swap.max": () => 0,
  };
  const tree = fileTree({ mode: 0o555, uid: 0, gid: 0 });
  for (const [name, text] of Object.entries(texts))
    tree.root.entries.set(name, {
      kind: "file",
      mode: 0o444,
      uid: 0,
      gid: 0,
      get content() {
        return `${text()}\n`;
      },
    });
  return new TreeFiles(tree, tree.root, context.user);
}
