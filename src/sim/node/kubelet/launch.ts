/** What starts a kubelet and leads it to the API: its unit and its kubeconfig, once somebody has changed them. */
import { isRecord } from "../../../shared/record";
import type { Disk } from "../../kernel/disk";
import type { KubeletOptions } from "./options";
import { FLAG_FILES } from "./reserved";

export const DROP_IN = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf";
export const KUBECONFIG = "/etc/kubernetes/kubelet.conf";
const PROGRAM = "/usr/bin/kubelet";

export const noRuntimeAt = (endpoint = "/run/containerd/containerd.sock"): string =>
  `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: ` +
  `dial unix ${endpoint.replace("unix://", "")}: connect: no such file or directory"`;

/** Options as the files have them; a text: why nothing starts. As kubeadm has written them they are no texts yet. */
export function launched(disk: Disk, options: KubeletOptions): KubeletOptions | string {
  const unit = disk.read(DROP_IN);
  if (unit === undefined) return options;
  const text = typeof unit === "string" ? unit : "";
  const program = Array.from(text.matchAll(/^ExecStart=(\S+)/gm)).at(-1)?.[1] ?? PROGRAM;
  if (program !== PROGRAM)
    return `kubelet.service: Unable to locate executable '${program}': No such file or directory`;
  const written = FLAG_FILES.map((file) => disk.read(file)).filter((file) => typeof file === "string");
  const flags = written.flatMap(flagsIn);
  const unknown = flags
    .map((flag) => flag.replace(/=.*/, ""))
    .find((flag) => options.isFlag?.(flag.slice(2)) === false);
  if (unknown !== undefined) return `failed to parse kubelet flag: unknown flag: ${unknown}`;
  const runtime = flags.findLast((flag) => flag.startsWith("--container-runtime-endpoint="))?.split("=")[1];
  if (runtime !== undefined && !/^(?:unix:\/\/)?(?:\/var)?\/run\/containerd\/containerd\.sock$/.test(runtime))
    return `failed to run Kubelet: validate service connection: ${noRuntimeAt(runtime)}`;
  const path = /--kubeconfig=([^\s"]+)/.exec(text)?.[1] ?? KUBECONFIG;
  const configFile = /--config=([^\s"]+)/.exec(text)?.[1] ?? options.configFile;
  const kubeconfig = disk.read(path);
  // A kubelet that lacks both complains of its configuration.
  if (kubeconfig === undefined && disk.read(configFile ?? DROP_IN) !== undefined)
    return (
      "failed to run Kubelet: unable to load bootstrap kubeconfig: " +
      "stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory"
    );
  const [, ip, port] =
    (typeof kubeconfig === "string" && /^\s*server: https:\/\/([^:/\s]+):(\d+)/m.exec(kubeconfig)) || [];
  return {
    ...options,
    ...(configFile !== undefined && { configFile }),
    ...(ip !== undefined && { apiServer: { ip, port: Number(port) } }),
  };
}

/** The flags in a file; one that kubeadm has written is no text before somebody looks. */
function flagsIn(file: unknown): readonly string[] {
  const text: unknown = isRecord(file) && typeof file["asText"] === "function" ? file["asText"]() : file;
  return typeof text === "string" ? (text.replaceAll(/^#.*/gm, "").match(/--[^\s"']+/g) ?? []) : [];
}

/** What `ps` shows: the unit's flags, and those of the files that it reads. */
export function commandLineOf(disk: Disk, configFile: string): string {
  const more = FLAG_FILES.flatMap((path) => flagsIn(disk.read(path)));
  const bootstrap = "--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf";
  return [PROGRAM, bootstrap, `--kubeconfig=${KUBECONFIG}`, `--config=${configFile}`, ...more].join(" ");
}
