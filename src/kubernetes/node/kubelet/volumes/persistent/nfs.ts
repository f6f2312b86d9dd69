import type { Process } from "../../../../../machine/kernel/process";
import type { Task } from "../../../../../machine/kernel/task";
import { SECOND } from "../../../../../machine/kernel/time";
import type { FileTree } from "../../../runtime/cri/file-tree";
import { NFS_PORT, type NfsResponse, type NfsRequest } from "../../../runtime/cri/nfs";
import { err, ok, type Result } from "../../../../../shared/result";

/** The mount timeout. The real `mount.nfs` retries for two minutes. */
const LIMIT = 30 * SECOND;
const ADDRESS = /^\d+(?:\.\d+){3}$/;

/** Mounts an NFS export. Errors match the output of `mount`. */
export function* mountNfs(
  process: Process,
  { server, path }: { readonly server: string; readonly path: string },
): Task<Result<FileTree, string>> {
  const ip = ADDRESS.test(server) ? server : addressIn(process.host.disk.read("/etc/hosts"), server);
  if (ip === undefined) {
    return err(`mount.nfs: Failed to resolve server ${server}: Name or service not known`);
  }
  const connection = process.connect(ip, NFS_PORT, { dialTimeout: LIMIT });
  const request: NfsRequest = { mount: path };
  const response = yield* connection.call(request, { timeout: LIMIT });
  connection.close();
  if (!response.ok) {
    return err(`mount.nfs: Connection ${response.error === "refused" ? "refused" : "timed out"}`);
  }
  const { tree } = response.value as Partial<NfsResponse>;
  if (tree !== undefined) return ok(tree);
  return err(
    `mount.nfs: mounting ${server}:${path} failed, reason given by server: No such file or directory`,
  );
}

/** Nodes do not use cluster DNS. */
function addressIn(hosts: unknown, name: string): string | undefined {
  for (const line of typeof hosts === "string" ? hosts.split("\n") : []) {
    const [ip, ...names] = line.trim().split(/\s+/);
    if (names.includes(name)) return ip;
  }
  return undefined;
}
