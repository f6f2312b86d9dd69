/** Containerized NFS servers whose exports nodes can mount. */
import { controllerImage } from "../kit/controller-image";
import { alpine, behaviorWith, type Entry } from "../kit/entry";
import type { Exchange } from "../kit/kernel";
import {
  behave,
  fileTree,
  MIB,
  NFS_PORT,
  nodeAt,
  TreeFiles,
  volumeAt,
  type Call,
  type Executable,
  type FileTree,
  type NfsResponse,
} from "../kit/runtime";
import { textIn } from "../kit/shared";
import { makeFolders } from "./provisioner";

const ROOT = { uid: 0, gid: 0, groups: [] };

/** The file tree to export for a directory: its mounted volume, or the container's own files. */
function shared({ context, files }: Call, folder: string): FileTree {
  const { host, container } = context;
  const mount = container.mounts.find(({ containerPath }) => containerPath.replace(/\/+$/, "") === folder);
  const volume = mount && volumeAt(host, mount.hostPath);
  const top = volume && nodeAt(volume.root, mount.subPath ?? "");
  if (volume !== undefined && top?.kind === "folder") return { ...volume, root: top };
  const own = fileTree({ mode: 0o777, uid: 0, gid: 0 });
  files.mount?.(folder, new TreeFiles(own, own.root, ROOT), "");
  return own;
}

/** Each image names its export in a different variable. Clients may omit that path. */
const server: Executable = function* (call) {
  const { variables, process } = call;
  const named =
    variables.get("SHARED_DIRECTORY") ??
    variables.get("NFS_DIR") ??
    variables.get("NFS_EXPORT_0") ??
    "/exports";
  const folder = named.replace(/\s.*$/s, "").replace(/\/+$/, "");
  const tree = shared(call, folder);
  process.listen(NFS_PORT, (exchange: Exchange) => {
    const mount = textIn(exchange.request, "mount");
    const inside = `${mount}/`.startsWith(`${folder}/`) ? mount.slice(folder.length) : mount;
    const root = nodeAt(tree.root, inside);
    const found = root?.kind === "folder" ? { ...tree, root } : undefined;
    exchange.respond({ tree: found } satisfies NfsResponse);
  });
  call.out(`Serving ${folder}\nNFS started\n`);
  return yield* behave(behaviorWith({ memoryBytes: 12 * MIB }), call);
};

export const IMAGES: readonly Entry[] = [
  {
    names:
      "registry.k8s.io/volume-nfs k8s.gcr.io/volume-nfs gcr.io/google_containers/volume-nfs " +
      "itsthenetwork/nfs-server-alpine gists/nfs-server erichough/nfs-server openebs/nfs-server-alpine",
    tags: "any",
    base: [alpine],
    size: 12 * MIB,
    tools: "alpine",
    entrypoint: ["nfsd"],
    programs: { nfsd: server },
    exposes: [NFS_PORT],
  },
  controllerImage("registry.k8s.io/sig-storage/nfs-subdir-external-provisioner", makeFolders),
];
