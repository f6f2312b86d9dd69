import { machinePath } from "../../../../shared/text/path";
import type { Disk } from "../../../../machine/kernel/disk";
import { ALL_DEVICES } from "../../runtime/cri/devices";

/** Standard paths that exist on every node without being stored on its disk. */
const SOCKETS = new Set(
  "/dev/log /run/containerd/containerd.sock /run/dbus/system_bus_socket /run/systemd/notify".split(" "),
);
/** Parent directories are implied. */
const FOLDERS = (
  "/boot /dev/disk/by-id /dev/disk/by-path /dev/hugepages /dev/mapper /dev/net /dev/pts /dev/shm /etc/apt " +
  "/etc/cni/net.d /etc/containerd /etc/kubernetes/manifests /etc/ssl/certs /etc/ssl/private /etc/systemd/system " +
  "/etc/udev/rules.d /home /lib64 /media /mnt /opt/cni/bin /proc /root /run/containerd /run/dbus " +
  "/run/lock /run/systemd /run/udev /srv /sys /tmp /usr/bin /usr/lib/modules /usr/lib/systemd " +
  "/usr/local/bin /usr/sbin /usr/share/zoneinfo /usr/src /var/cache /var/lib/containerd " +
  "/var/lib/kubelet/device-plugins /var/lib/kubelet/plugins /var/lib/kubelet/plugins_registry " +
  "/var/lib/kubelet/pod-resources /var/lib/kubelet/pods /var/log/containers /var/log/journal /var/log/pods " +
  "/var/spool /var/tmp"
).split(" ");
/** Paths under /proc and /sys are not enumerated. */
const SHOWN = /^\/(?:proc|sys)\//;

/**
 * Checks a `hostPath` against its declared type, creating it if allowed (`pkg/volume/hostpath/host_path.go`
 * checkType).
 * @returns an error message, if any
 */
export function hostPathProblem(disk: Disk, path: string, type: string): string | undefined {
  const plain = machinePath(path.replace(/\/+$/, ""));
  const canonical = plain.replace(/^\/var\/run(?=\/|$)/, "/run");
  const isFile = disk.read(plain) !== undefined || disk.log(plain) !== undefined;
  const isFolder = (): boolean =>
    plain === "" ||
    SHOWN.test(plain) ||
    FOLDERS.some((folder) => folder === canonical || folder.startsWith(`${canonical}/`)) ||
    disk.list(`${plain}/`).length > 0 ||
    disk.listLogs(`${plain}/`).length > 0;
  const wrong = (what: string): string => `hostPath type check failed: ${path} is not a ${what}`;
  switch (type) {
    case "DirectoryOrCreate":
      if (isFile) return wrong("directory");
      if (!isFolder()) disk.write(`${plain}/`, "");
      return undefined;
    case "Directory":
      return !isFile && isFolder() ? undefined : wrong("directory");
    case "FileOrCreate":
      if (isFile) return undefined;
      if (isFolder()) return wrong("file");
      disk.write(plain, "");
      return undefined;
    case "File":
      return isFile ? undefined : wrong("file");
    case "Socket":
      return SOCKETS.has(canonical) ? undefined : wrong("socket file");
    case "CharDevice":
      return ALL_DEVICES.some((name) => plain === `/dev/${name}`) ? undefined : wrong("character device");
    case "BlockDevice":
      return wrong("block device");
    default:
      // Accept any type. The runtime creates a directory for a missing path.
      if (!isFile && !isFolder()) disk.write(`${plain}/`, "");
      return undefined;
  }
}
