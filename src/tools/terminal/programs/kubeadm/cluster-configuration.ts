/** Reads the configuration passed to kubeadm with `--config`. */
import { resolvePath } from "../../../../shared/text/path";
import { isRecord, textIn } from "../../../../shared/data/record";
import { readYaml, splitDocuments } from "../../../../kubernetes/api/text/yaml";
import type { ShellIo } from "../../../../machine/userland/shell/shell-io";

/** Returns the document of the given kind from the `--config` file, if any. */
export function readKubeadmConfig(io: ShellIo, kind = "ClusterConfiguration"): object | undefined {
  const path = /--config[= ](\S+)/.exec(io.args.join(" "))?.[1];
  const text = path === undefined ? undefined : io.files.read(resolvePath(io.cwd, path));
  return splitDocuments(text ?? "")
    .map((document) => readYaml(document))
    .flatMap((read) => (read.ok && isRecord(read.value) ? [read.value] : []))
    .find((one) => textIn(one, "kind") === kind);
}
