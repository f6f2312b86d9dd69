/** Tells manifests from the input of Helm and Kustomize, and from files that kubectl ignores. */
import type { ManifestFile, ToolInput } from "../../../shared/contracts/manifests";
import { textIn } from "../../../shared/data/record";
import { KUSTOMIZATION_FILE } from "../../../shared/kubernetes/kustomization-file";
import { baseName } from "../../../shared/text/path";
import { EXTENSIONS } from "../../../tools/kubectl/resource/files";
import { withoutComment, type Line } from "./lines";

const KUSTOMIZE_GROUP = "kustomize.config.k8s.io/";
/** Other tools use braces too, such as Argo Workflows and Prometheus, but not these names. */
const HELM_ACTION =
  /\{\{-?[^{}]{0,200}?(?:\.(?:Values|Release|Chart|Capabilities|Files)\b|\b(?:include|template) ")/;

/** The value of a top-level key. It also finds one in a file that does not parse. */
const topLevel = (text: string, key: string): string | undefined =>
  new RegExp(`^\uFEFF?${key}:[ \\t]*["']?([\\w./-]*)`, "m").exec(text)?.[1];

export function toolByName({ name, text }: ManifestFile): ToolInput["tool"] | undefined {
  const base = baseName(name);
  // Flux has a kind of the same name, which is an ordinary object.
  if (KUSTOMIZATION_FILE.test(base))
    return topLevel(text, "apiVersion")?.includes("fluxcd") === true ? undefined : "kustomize";
  if (/(?:^|\/)templates\//.test(name)) return "helm";
  if (topLevel(text, "kind") !== undefined) return undefined;
  const isValues = /^values(?:[-._].*)?\.ya?ml$/.test(base) && topLevel(text, "apiVersion") === undefined;
  return isValues || base === "Chart.yaml" ? "helm" : undefined;
}

export function isKustomization(object: Record<string, unknown>): boolean {
  const apiVersion = textIn(object, "apiVersion");
  return apiVersion.startsWith(KUSTOMIZE_GROUP) || (apiVersion === "" && object["kind"] === "Kustomization");
}

/** Whether a line has a template's action outside comments, quotes and the text of blocks. */
export function isTemplateLine(line: Line, isReadable: boolean): boolean {
  if (line.isText === true || !line.content.includes("{{")) return false;
  const code = withoutComment(line.content);
  const value = line.valueText;
  if (/^["']/.test(value) && line.error === undefined && !code.startsWith("{{")) return false;
  const unquoted =
    /^[[{]/.test(value) && line.error === undefined ? code.replace(/"[^"]*"|'[^']*'/g, "") : code;
  if (HELM_ACTION.test(unquoted)) return true;
  return !isReadable && (code.startsWith("{{") || /^\[? ?\{\{/.test(value)) && /\}\}|^\{\{[-/]/.test(code);
}

/** `kubectl apply -f` reads other files only if it is given their name, as after `vi pod`. */
export function isManifestFile({ name, text }: ManifestFile): boolean {
  if (EXTENSIONS.some((extension) => name.endsWith(extension))) return true;
  const start = text.search(/^[ \t\uFEFF]*(?!---)[^\s#]/m);
  return start >= 0 && /^\s*(?:\{\s*"?)?(?:apiVersion|kind|metadata)"?:/.test(text.slice(start));
}
