/** Building blocks of the kubectl lines that forms run. */
import { shellLine } from "../../../../../shared/text/shell-word";
import { toYaml } from "../../../core/components/to-yaml";
import { textAt } from "./object-path";

/** No line of the YAML can be the delimiter, since all values are indented or follow a key. */
export const manifestLine = (verb: "create" | "replace", manifest: unknown): string =>
  `kubectl ${verb} -f - <<'EOF'\n${toYaml(manifest)}EOF`;

/** True for text that kubectl reads as one value: neither a flag nor a list, an assignment or a removal. */
export const isPlain = (text: string): boolean => /^\w(?:[\w./:@-]*[\w%])?$/.test(text);

/** The object as `TYPE/NAME`. Only custom kinds need their group. */
export function resourceArg(object: unknown): string {
  const [group = ""] = textAt(object, "apiVersion").split("/");
  const suffix = group.includes(".") && !group.endsWith(".k8s.io") ? `.${group}` : "";
  return `${textAt(object, "kind").toLowerCase()}${suffix}/${textAt(object, "metadata.name")}`;
}

/** Quotes each word, and adds the object's namespace before any `--`. */
export function kubectlLine(
  object: unknown,
  words: readonly string[],
  command: readonly string[] = [],
): string {
  const namespace = textAt(object, "metadata.namespace");
  const flag = namespace === "" || namespace === "default" ? [] : [`--namespace=${namespace}`];
  return shellLine(["kubectl", ...words, ...flag, ...(command.length > 0 ? ["--", ...command] : [])]);
}
