/** `transformers` and `helmCharts`: explicit configuration of kustomize's built-in plugins. */
import { resolvePath } from "../../../shared/text/path";
import { at, isRecord, recordsIn } from "../../../shared/data/record";
import type { Task } from "../../../machine/kernel/task";
import type { ProgramIo } from "../../../machine/userland/io";
import { fail } from "../cli/failure";
import { outputOf } from "../subprocess";
import { toYaml } from "../print/yaml";
import { textOf, type Dict } from "./resource";

/** The kustomization fields equivalent to a built-in transformer. @throws Failure for other transformers */
export function fieldsOf(transformer: Dict): Dict {
  const { kind, path, patch, target, prefix, suffix } = transformer;
  const paths = recordsIn(transformer["fieldSpecs"]).map((one) => textOf(one["path"]));
  switch (transformer["apiVersion"] === "builtin" && kind) {
    case "AnnotationsTransformer":
      return { commonAnnotations: transformer["annotations"] };
    case "ImageTagTransformer":
      return { images: [transformer["imageTag"]] };
    case "LabelTransformer": {
      const includeSelectors = paths.some((one) => one.includes("selector"));
      const includeTemplates = paths.some((one) => one.includes("template"));
      return { labels: [{ pairs: transformer["labels"], includeSelectors, includeTemplates }] };
    }
    case "NamespaceTransformer":
      return { namespace: at(transformer, "metadata.namespace") };
    case "PatchTransformer":
      return { patches: [{ path, patch, target }] };
    case "PrefixSuffixTransformer":
    case "PrefixTransformer":
    case "SuffixTransformer":
      return { namePrefix: prefix, nameSuffix: suffix };
    case "ReplacementTransformer":
      return { replacements: transformer["replacements"] };
    case "ReplicaCountTransformer":
      return { replicas: [transformer["replica"]] };
    default:
      throw fail(`Kubarium's kustomize does not support the transformer ${textOf(kind)}`);
  }
}

const word = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** Renders a `helmCharts` entry with `helm template`. */
export function* inflated(io: ProgramIo, folder: string, chart: Dict): Task<string> {
  const { name, repo, releaseName, valuesFile, valuesInline } = chart;
  const local = resolvePath(folder, `charts/${textOf(name)}`);
  const isLocal = io.files.list(local) !== undefined;
  const source = isLocal
    ? [local]
    : textOf(repo).startsWith("oci:")
      ? [`${textOf(repo)}/${textOf(name)}`]
      : [textOf(name), "--repo", textOf(repo)];
  const words = [
    textOf(releaseName) || "release-name",
    ...source,
    ...["namespace", "version"].flatMap((flag) => (flag in chart ? [`--${flag}`, String(chart[flag])] : [])),
    ...(valuesFile === undefined ? [] : ["-f", resolvePath(folder, textOf(valuesFile))]),
    ...(chart["includeCRDs"] === true ? ["--include-crds"] : []),
  ];
  const values = word(toYaml(isRecord(valuesInline) ? valuesInline : {}));
  const text = yield* outputOf(io, `printf %s ${values} | helm template ${words.map(word).join(" ")} -f -`);
  if (text === "") throw fail(`unable to run: 'helm template ${words.join(" ")}'`);
  return text;
}
