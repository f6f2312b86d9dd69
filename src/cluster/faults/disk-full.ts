import { ok } from "../../shared/result";
import type { Host } from "../../machine/kernel/host";
import { diskUsageOf, RunawayLog } from "../../kubernetes/node/runtime/disk-usage";
import { diskFiles, FILE_LIMIT } from "../../machine/userland/filesystem/disk-files";
import { DISK_BYTES, statedSize, usedBy } from "../../machine/kernel/disk-space";
import type { MachineFaultPlanner } from "./planner";

const LOG = "/var/log/debug.log";
/** The free space at which the kubelet's image garbage collection stops. */
const TARGET_FREE_BYTES = DISK_BYTES * 0.2;

function fill(host: Host): void {
  host.disk.provision(LOG, new RunawayLog());
  diskUsageOf(host).available();
}

/** Removes the runaway log, then the largest files of any origin. The kubelet frees space used by pods. */
function free(host: Host): void {
  const { disk, kernel, name } = host;
  if (!kernel.faults.active.some(({ fault, target }) => fault === "disk-full" && target === name)) return;
  const files = diskFiles(disk);
  for (const path of disk.list("/")) if (disk.read(path) instanceof RunawayLog) files.remove(path);
  const large = disk.list("/").filter((path) => (statedSize(disk.read(path)) ?? 0) > FILE_LIMIT);
  for (const path of large.toSorted((a, b) => usedBy(disk.read(b)) - usedBy(disk.read(a))))
    if (diskUsageOf(host).available() < TARGET_FREE_BYTES) files.remove(path);
}

export const planDiskFull: MachineFaultPlanner = (host, { on }) => ok(() => (on ? fill : free)(host));
