/** What starts a kubelet and leads it to the API: its unit and its kubeconfig, once somebody has changed them. */
import type { Disk } from "../../kernel/disk";
import type { KubeletOptions } from "./options";

export const DROP_IN = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf";
export const KUBECONFIG = "/etc/kubernetes/kubelet.conf";
const PROGRAM = "/usr/bin/kubelet";

/** Options as the files have them; a text: why nothing starts. As kubeadm has written them they are no texts yet. */
export function launched(disk: Disk, options: KubeletOptions): KubeletOptions | string {
  const unit = disk.read(DROP_IN);
  if (unit === undefined) return options;
  const text = typeof unit === "string" ? unit : "";
  const program = Array.from(text.matchAll(/^ExecStart=(\S+)/gm)).at(-1)?.[1] ?? PROGRAM;
  if (program !== PROGRAM)
    return `kubelet.service: Unable to locate executable '${program}': No such file or directory`;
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
