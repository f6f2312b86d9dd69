/** The ClusterConfiguration that a command of kubeadm is given. */
import { resolvePath } from "../../../../shared/path";
import { textIn } from "../../../../shared/record";
import { readYaml, splitDocuments } from "../../../api/text/yaml";
import type { ShellIo } from "../../../userland/shell-io";

/** That of the file which `--config` names; undefined: there is none. */
export function clusterConfigurationOf(io: ShellIo): unknown {
  const path = /--config[= ](\S+)/.exec(io.args.join(" "))?.[1];
  const text = path === undefined ? undefined : io.files.read(resolvePath(io.cwd, path));
  return splitDocuments(text ?? "")
    .map((document) => readYaml(document))
    .flatMap((read) => (read.ok ? [read.value] : []))
    .find((one) => textIn(one, "kind") === "ClusterConfiguration");
}
