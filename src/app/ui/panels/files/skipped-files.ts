/** Tells the user about files that Apply does not send. */
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { chartMessages, fileMessages } from "../../../i18n/files";
import { describesObject, isTemplate } from "../../core/files/chart-layout";
import type { FolderInput } from "../../core/files/workstation/folder-input";

const MANIFEST_NAME = /\.(?:json|ya?ml)$/;

/** A kustomization cannot list a file outside its directory, so no choice applies these manifests. */
export function outsideText({ tool, options }: FolderInput, files: readonly ManifestFile[]): string | false {
  const isOutside = ({ name, text }: ManifestFile): boolean =>
    MANIFEST_NAME.test(name) && text.includes("apiVersion") && !options.some((one) => name.startsWith(one));
  const [first, ...others] = tool === "kustomize" ? files.filter(isOutside) : [];
  return first !== undefined && fileMessages().outsideKustomization(first.name, others.length);
}

/** kubectl reads only some of a folder's files, unless a kustomization names them. Helm sends only its templates. */
export function skippedText({ tool, chart }: FolderInput, file: ManifestFile): string | false {
  const { name } = file;
  if (!chart) return tool === "kubectl" && !MANIFEST_NAME.test(name) && fileMessages().skipped;
  const isSent = ["templates/", "crds/", "charts/"].some((one) => name.startsWith(chart.root + one));
  return (
    !isSent &&
    name !== `${chart.root}values.yaml` &&
    (describesObject(file) || isTemplate(name)) &&
    chartMessages().skipped(`${chart.root}templates/`)
  );
}
