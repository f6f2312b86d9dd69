import type { ManifestFile, ToolInput } from "../../../../shared/contracts/manifests";
import { KUSTOMIZATION_FILE } from "../../../../shared/kubernetes/kustomization-file";
import { baseName, directoryOf } from "../../../../shared/text/path";

const ROOT_FILES: Readonly<Record<ToolInput["tool"], RegExp>> = {
  helm: /^Chart\.yaml$/,
  kustomize: KUSTOMIZATION_FILE,
};

/** The command that reads a file: that of the nearest chart or kustomization above it, or else of `folder`. */
export function toolCommand(
  { file, tool }: ToolInput,
  files: readonly ManifestFile[],
  folder: string,
): string {
  const [root = ""] = files
    .filter(({ name }) => ROOT_FILES[tool].test(baseName(name)))
    .map(({ name }) => directoryOf(name))
    .filter((directory) => file.startsWith(directory))
    .toSorted((a, b) => b.length - a.length);
  const path = `${folder}/${root}`.slice(0, -1);
  return tool === "helm" ? `helm install my-release ${path}` : `kubectl apply -k ${path}`;
}
