/** Creates the file trees of volumes on a node, with their ownership and content. */
import { twoHashes } from "../../../../shared/encoding/hash";
import { formatTime } from "../../../../shared/time/time";
import { value } from "../../../api/notation/quantity";
import { specRequests } from "../../../api/objects/pod-requests";
import type { Container, Pod, Volume } from "../../../api/types";
import type { Host } from "../../../../machine/kernel/host";
import type { Micros } from "../../../../machine/kernel/time";
import {
  fileTree,
  folderNode,
  makeFolders,
  mountsOf,
  volumeAt,
  type FileTree,
  type Ownership,
} from "../../runtime/cri/file-tree";
import type { VolumeFiles } from "./volume-files";

const SET_GROUP = 0o2000;
const GROUP_READS = 0o440;

/** The memory limit of the pod's cgroup; 0 if a container is unlimited and the pod has no limit of its own. */
function memoryLimitOf({ spec }: Pod): number {
  const { containers, initContainers = [], resources } = spec;
  const isLimited = (container: Container): boolean => container.resources?.limits?.["memory"] !== undefined;
  if (resources?.limits?.["memory"] === undefined && ![...containers, ...initContainers].every(isLimited))
    return 0;
  // Limits add up in the same way as requests.
  const asRequests = <T extends Pick<Container, "resources">>(of: T): T => ({
    ...of,
    resources: { requests: of.resources?.limits },
  });
  return specRequests({
    ...asRequests(spec),
    containers: containers.map(asRequests),
    initContainers: initContainers.map(asRequests),
  }).memoryBytes;
}

/**
 * Creates an emptyDir if needed. A memory-backed one is lost on power-off, and its size is the smallest of the limits
 * that apply (`pkg/volume/emptydir/empty_dir.go` calculateEmptyDirMemorySize).
 */
export function makeEmptyDir(
  host: Host,
  path: string,
  pod: Pod,
  { emptyDir }: Volume,
  allocatable = "0",
): void {
  if (volumeAt(host, path) !== undefined) return;
  const { medium, sizeLimit = "0" } = emptyDir ?? {};
  const top = owned(pod, 0o777);
  if (medium !== "Memory") {
    // sizeLimit is enforced by eviction, not on write.
    host.disk.provision(path, { ...fileTree(top), disk: host.disk });
    return;
  }
  const limits = [value(sizeLimit), memoryLimitOf(pod), value(allocatable) || host.memoryBytes];
  const size = Math.min(...limits.filter((limit) => limit > 0));
  mountsOf(host).set(path, { ...fileTree(top, size), isTmpfs: true });
}

/** Replaces a volume's files. The tree is built on first access. */
export function showFiles(host: Host, path: string, pod: Pod, files: VolumeFiles): void {
  const trees = mountsOf(host);
  const known = trees.get(path);
  const { now } = host.kernel;
  if (typeof known === "object") fill(known, pod, files, folderName(now, path));
  else {
    trees.set(path, () => {
      const tree = fileTree(owned(pod, 0o1777));
      fill(tree, pod, files, folderName(now, path));
      return tree;
    });
  }
}

/** A timestamped data directory name, e.g. `..2026_01_31_12_00_00.1234567890`. */
const folderName = (now: Micros, path: string): string =>
  `..${formatTime(now).replace(/Z$/, "").replaceAll(/\D/g, "_")}.${twoHashes(`${now} ${path}`)[0] >>> 0}`;

/**
 * Replaces the files atomically by linking to a new data directory. subPath mounts keep the old content
 * (`pkg/volume/util/atomic_writer.go`).
 */
function fill(tree: FileTree, pod: Pod, files: VolumeFiles, name: string): void {
  const { fsGroup } = pod.spec.securityContext ?? {};
  const { entries } = tree.root;
  entries.clear();
  entries.set(name, folderNode(owned(pod, 0o755)));
  entries.set("..data", { kind: "link", target: name });
  for (const [path, { content, mode, uid }] of files) {
    const slash = path.lastIndexOf("/");
    const folder = makeFolders(tree.root, `${name}/${path.slice(0, Math.max(0, slash))}`, owned(pod, 0o755));
    const [top = ""] = path.split("/");
    entries.set(top, { kind: "link", target: `..data/${top}` });
    const rights =
      fsGroup === undefined ? { mode, uid, gid: 0 } : { mode: mode | GROUP_READS, uid, gid: fsGroup };
    folder?.entries.set(path.slice(slash + 1), { kind: "file", content, ...rights });
  }
}

/** Applies `fsGroup` and the setgid bit to a volume directory. */
function owned({ spec }: Pod, mode: number): Ownership {
  const gid = spec.securityContext?.fsGroup;
  return gid === undefined ? { mode, uid: 0, gid: 0 } : { mode: mode | SET_GROUP | 0o070, uid: 0, gid };
}
