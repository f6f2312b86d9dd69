/** `kubeadm reset`: removes a machine's local cluster state, without notifying the cluster. */
import { tryGoFlags } from "../../../shared/programs/go-flags";
import type { Task } from "../../kernel/task";
import { CriClient } from "../../node/runtime/cri/client";
import type { ShellIo } from "../../userland/shell/shell-io";
import { PKI } from "../bootstrap/certificates";
import { MANIFEST_DIRECTORY } from "../../../shared/contracts/start-stop";
import { DATA_DIRECTORY } from "../bootstrap/manifests";
import { COMMON_FLAGS, fail, logPhase } from "./phases";

const KUBECONFIGS = "admin super-admin kubelet bootstrap-kubelet controller-manager scheduler"
  .split(" ")
  .map((name) => `/etc/kubernetes/${name}.conf`);

function* removePods(io: ShellIo): Task {
  const cri = new CriClient(io.process);
  const pods = yield* cri.call("ListPodSandbox", { podUids: undefined });
  if (!pods.ok) return io.err(`[reset] Failed to remove containers: ${pods.error.message}\n`);
  for (const { id: sandboxId } of pods.value.flatMap(({ sandboxes }) => sandboxes)) {
    yield* cri.call("StopPodSandbox", { sandboxId });
    yield* cri.call("RemovePodSandbox", { sandboxId });
  }
}

export function* reset(io: ShellIo): Task<number> {
  const flags = tryGoFlags(io.args, `force,f cleanup-tmp-dir ${COMMON_FLAGS}`);
  if (flags.problem !== undefined) return fail(io, flags.problem);
  if (flags.rest.length > 0) return fail(io, "reset has no phases here: it does all of them");
  if (!flags.has("force")) {
    io.err(
      "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.\n",
    );
    io.out("[reset] Are you sure you want to proceed? [y/N]: ");
    if (!/^y(?:es)?$/i.test(((yield* io.input.line()) ?? "").trim()))
      return fail(io, "won't proceed; the user didn't answer (Y|y) in order to continue", "preflight");
  }
  const { host } = io.process;
  logPhase(io, "preflight", "Running pre-flight checks");
  logPhase(
    io,
    "reset",
    "Stopping the kubelet service",
    'Unmounting mounted directories in "/var/lib/kubelet"',
  );
  host.stopUnit("kubelet");
  yield* removePods(io);
  const empty = (folder: string): void => {
    io.files.rmdir(folder);
    io.files.mkdir(folder);
  };
  if (io.files.isFolder(DATA_DIRECTORY)) {
    empty(DATA_DIRECTORY);
    logPhase(io, "reset", `Deleted contents of the etcd data directory: ${DATA_DIRECTORY}`);
  }
  const folders = [MANIFEST_DIRECTORY, "/var/lib/kubelet", PKI];
  for (const folder of folders) empty(folder);
  for (const path of KUBECONFIGS) io.files.remove(path);
  logPhase(
    io,
    "reset",
    `Deleting contents of directories: [${folders.join(" ")}]`,
    `Deleting files: [${KUBECONFIGS.join(" ")}]`,
  );
  io.out(
    "\nThe reset process does not perform cleanup of CNI plugin configuration,\n" +
      "network filtering rules and kubeconfig files.\n",
  );
  yield* host.disk.fsync();
  return 0;
}
