/** Applies user edits to the kubelet's systemd unit and kubeconfig at startup. */
import { machinePath } from "../../../shared/text/path";
import { isRecord, textsIn } from "../../../shared/data/record";
import type { Disk } from "../../kernel/disk";
import type { KubeletOptions } from "./options";
import { DROP_IN, editedFlags, flagFiles } from "./reserved";

export const KUBECONFIG = "/etc/kubernetes/kubelet.conf";
export const KUBELET_PAIR = "/var/lib/kubelet/pki/kubelet-client-current.pem";
export const BOOTSTRAP = "/etc/kubernetes/bootstrap-kubelet.conf";
const PROGRAM = "/usr/bin/kubelet";

export const noRuntimeAt = (endpoint = "/run/containerd/containerd.sock"): string =>
  `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: ` +
  `dial unix ${endpoint.replace("unix://", "")}: connect: no such file or directory"`;

/** The kubelet's startup error if its runtime's socket does not exist. */
export const runtimeConnectionError = (endpoint = "unix:///run/containerd/containerd.sock"): string =>
  "failed to run Kubelet: validate service connection: " +
  `validate CRI v1 runtime API for endpoint "${endpoint}": ${noRuntimeAt(endpoint)}`;

/** The program that the unit names, if it is not there: systemd then has nothing to start. */
export function missingProgram(disk: Disk): string | undefined {
  if (disk.read(DROP_IN) === undefined) return undefined;
  const text = textsIn(flagFiles(disk)).join("\n");
  const program = Array.from(text.matchAll(/^ExecStart=(\S+)/gm)).at(-1)?.[1] ?? PROGRAM;
  return disk.read(machinePath(program)) === undefined ? program : undefined;
}

/** Options as the files have them; a text: why nothing starts. As kubeadm has written them they are no texts yet. */
export function launched(disk: Disk, options: KubeletOptions): KubeletOptions | string {
  if (disk.read(DROP_IN) === undefined) return options;
  const flags = editedFlags(disk);
  const unknown = [...flags.keys()].find((name) => options.isFlag?.(name) === false);
  if (unknown !== undefined) return `failed to parse kubelet flag: unknown flag: --${unknown}`;
  const runtime = flags.get("container-runtime-endpoint");
  if (runtime !== undefined && !/^(?:unix:\/\/)?(?:\/var)?\/run\/containerd\/containerd\.sock$/.test(runtime))
    return runtimeConnectionError(runtime);
  const path = flags.get("kubeconfig") ?? KUBECONFIG;
  const configFile = flags.get("config") ?? options.configFile;
  const kubeconfig = disk.read(path);
  // A kubelet that lacks both complains of its configuration.
  if (!isUsable(disk, kubeconfig) && disk.read(configFile ?? DROP_IN) !== undefined)
    return disk.read(BOOTSTRAP) === undefined
      ? `failed to run Kubelet: unable to load bootstrap kubeconfig: stat ${BOOTSTRAP}: no such file or directory`
      : "failed to run Kubelet: in Kubarium only kubeadm reset and kubeadm join give a kubelet a new certificate";
  const [, ip, port] =
    (typeof kubeconfig === "string" && /^\s*server: https:\/\/([^:/\s]+):(\d+)/m.exec(kubeconfig)) || [];
  return {
    ...options,
    ...(configFile !== undefined && { configFile }),
    ...(ip !== undefined && { apiServer: { ip, port: Number(port) } }),
  };
}

/** Is there a kubeconfig, and the certificate that kubeadm's names? */
function isUsable(disk: Disk, kubeconfig: unknown): boolean {
  if (typeof kubeconfig === "string" && !kubeconfig.includes(KUBELET_PAIR)) return true;
  const pair = disk.read(KUBELET_PAIR);
  return (
    kubeconfig !== undefined && (typeof pair === "string" ? pair.includes("CERTIFICATE") : pair !== undefined)
  );
}

/** The flags in a file; one that kubeadm has written is no text before somebody looks. */
function flagsIn(file: unknown): readonly string[] {
  const text: unknown = isRecord(file) && typeof file["asText"] === "function" ? file["asText"]() : file;
  return typeof text === "string" ? (text.replaceAll(/^#.*/gm, "").match(/--[^\s"']+/g) ?? []) : [];
}

/** What `ps` shows: the unit's flags, and those of the files that it reads. */
export const commandLineOf = (disk: Disk): string => [PROGRAM, ...flagFiles(disk).flatMap(flagsIn)].join(" ");
