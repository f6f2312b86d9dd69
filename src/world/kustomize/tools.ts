/** Standalone kustomize: builds like kubectl, and edits kustomization files. */
import type { Task } from "../kit/kernel";
import { archiveAtGitHub, type Release } from "../kit/releases";
import { at, isRecord, listIn, recordsIn, resolvePath, tryGoFlags, type GoFlags } from "../kit/shared";
import { programs, type ShellIo, type Tool } from "../kit/shell";

const NAMES = ["kustomization.yaml", "kustomization.yml", "Kustomization"] as const;
const HEAD = { apiVersion: "kustomize.config.k8s.io/v1beta1", kind: "Kustomization" };
const HERE =
  "Here: kustomize build, create, version; edit set image, namespace, nameprefix, namesuffix, replicas; " +
  "edit add resource, component, transformer, label, annotation, configmap, secret, patch; " +
  "edit remove resource; edit fix";
const FLAGS = `autodetect resources= namespace= nameprefix= namesuffix= from-literal= from-file= from-env-file= path=
  patch= group= version= kind= name= label-selector= force,f without-selector include-templates`;

type Fields = Readonly<Record<string, unknown>>;
/** Returns the changed fields or an error message. */
type Edit = (old: Fields, words: readonly string[], given: GoFlags) => Fields | string;

/** Adds entries to a list, replacing those with the same name. */
const replaced = (list: unknown, fresh: readonly Fields[]): readonly Fields[] => [
  ...recordsIn(list).filter(({ name }) => !fresh.some((one) => one["name"] === name)),
  ...fresh,
];

/** `NAME=NEW:TAG`, `NAME:TAG`, `NAME@DIGEST` */
function imageOf(word: string): Fields {
  const [, name, image = "", newTag, digest] =
    /^(?:([^=]+)=)?(.*?)(?::([^:/@]+))?(?:@(.+))?$/.exec(word) ?? [];
  return name === undefined ? { name: image, newTag, digest } : { name, newName: image, newTag, digest };
}

const paired =
  (field: string): Edit =>
  (old, words) => {
    const pairs = words
      .flatMap((word) => word.split(","))
      .map((pair) => [pair.replace(/:.*$/, ""), pair.replace(/^[^:]*:?/, "")]);
    return { [field]: { ...(isRecord(old[field]) && old[field]), ...Object.fromEntries(pairs) } };
  };

const generated =
  (field: string): Edit =>
  (old, [name], given) => {
    const lists = Object.entries({
      envs: "from-env-file",
      files: "from-file",
      literals: "from-literal",
    }).filter(([, flag]) => given.has(flag));
    return {
      [field]: replaced(old[field], [
        { name, ...Object.fromEntries(lists.map(([key, flag]) => [key, given.all(flag)])) },
      ]),
    };
  };

const listed =
  (field: string): Edit =>
  (old, words) => ({ [field]: [...new Set([...listIn(old[field]), ...words])] });

/** Migrates deprecated fields. */
const fixed: Edit = ({
  bases,
  resources,
  commonLabels,
  labels,
  patches,
  patchesJson6902,
  patchesStrategicMerge,
}) => {
  const merging = listIn(patchesStrategicMerge).map((one) =>
    String(one).includes("\n") ? { patch: one } : { path: one },
  );
  const lists = {
    resources: [...listIn(resources), ...listIn(bases)],
    labels: [
      ...listIn(labels),
      ...(isRecord(commonLabels) ? [{ includeSelectors: true, pairs: commonLabels }] : []),
    ],
    patches: [...listIn(patches), ...listIn(patchesJson6902), ...merging],
    bases: [],
    commonLabels: [],
    patchesJson6902: [],
    patchesStrategicMerge: [],
  };
  return Object.fromEntries(
    Object.entries(lists).map(([field, list]) => [field, list.length === 0 ? undefined : list]),
  );
};

const labelled: Edit = (old, words, given) => {
  if (!given.has("without-selector")) return paired("commonLabels")(old, words, given);
  const pairs = at(paired("pairs")({}, words, given), "pairs");
  return {
    labels: [
      ...listIn(old["labels"]),
      { ...(given.has("include-templates") && { includeTemplates: true }), pairs },
    ],
  };
};

const TARGET = ["group", "version", "kind", "name", "namespace", "label-selector"];

const patched: Edit = (old, _, given) => {
  if (given.has("path") === given.has("patch")) return "must provide either patch or path";
  const named = TARGET.filter(given.has);
  const target = Object.fromEntries(named.map((flag) => [flag.replace("-s", "S"), given.value(flag)]));
  const one = { path: given.value("path"), patch: given.value("patch"), ...(named.length > 0 && { target }) };
  return { patches: [...listIn(old["patches"]), one] };
};

const EDITS: ReadonlyMap<string, Edit> = new Map<string, Edit>([
  ["set image", (old, words) => ({ images: replaced(old["images"], words.map(imageOf)) })],
  ["set namespace", (_, [namespace]) => ({ namespace })],
  ["set nameprefix", (_, [namePrefix]) => ({ namePrefix })],
  ["set namesuffix", (_, [nameSuffix]) => ({ nameSuffix })],
  [
    "set replicas",
    (old, words) => {
      if (!words.every((word) => /^[^=]+=\d+$/.test(word)))
        return "invalid format of replica, use the following format: <name>=<count>";
      const counts = words
        .map((word) => word.split("="))
        .map(([name, count]) => ({ name, count: Number(count) }));
      return { replicas: replaced(old["replicas"], counts) };
    },
  ],
  ["add resource", listed("resources")],
  ["add base", listed("resources")],
  ["add component", listed("components")],
  ["add transformer", listed("transformers")],
  ["set label", paired("commonLabels")],
  ["set annotation", paired("commonAnnotations")],
  ["fix", fixed],
  [
    "remove resource",
    (old, words) => ({
      resources: listIn(old["resources"]).filter((one) => !words.some((word) => word === one)),
    }),
  ],
  ["add label", labelled],
  ["add annotation", paired("commonAnnotations")],
  ["add configmap", generated("configMapGenerator")],
  ["add secret", generated("secretGenerator")],
  ["add patch", patched],
]);

export function* kustomize(io: ShellIo): Task<number> {
  const [verb = "", ...rest] = io.args;
  if (verb === "build") return yield* io.run(["kubectl", "kustomize", ...rest]);
  if (verb === "version")
    return yield* io.runLine("kubectl version --client | sed -n 's/^Kustomize Version: //p'");
  const failed = (why: string): number => {
    io.err(`Error: ${why}\n`);
    return 1;
  };
  const { yaml } = programs.get();
  const given = tryGoFlags(rest, FLAGS);
  if (given.problem !== undefined) return failed(given.problem);
  const read = (name: string): string | undefined => io.files.read(resolvePath(io.cwd, name));
  const file = NAMES.find((name) => read(name) !== undefined);
  const write = (fields: Fields): number => {
    io.files.write(
      resolvePath(io.cwd, file ?? NAMES[0]),
      yaml.write(JSON.parse(JSON.stringify({ ...HEAD, ...fields }))),
    );
    return 0;
  };
  if (verb === "create" || verb === "init") {
    if (file !== undefined) return failed("kustomization file already exists");
    const names = given.has("autodetect") ? (io.files.list(io.cwd) ?? []) : [];
    const found = names.filter((name) => /\.ya?ml$/.test(name) && /^kind:/m.test(read(name) ?? ""));
    const resources = [...given.all("resources").flatMap((list) => list.split(",")), ...found];
    return write({
      ...(resources.length > 0 && { resources }),
      namespace: given.value("namespace"),
      namePrefix: given.value("nameprefix"),
      nameSuffix: given.value("namesuffix"),
    });
  }
  const edit = verb === "edit" ? EDITS.get(given.rest.slice(0, 2).join(" ")) : undefined;
  if (edit === undefined) return failed(HERE);
  if (file === undefined) return failed("Missing kustomization file 'kustomization.yaml'.");
  if (given.rest.length < 3 && edit !== patched && edit !== fixed)
    return failed(`must specify a ${given.rest[1]}`);
  const old = yaml.read(read(file) ?? "");
  if (!old.ok) return failed(`invalid Kustomization: ${old.error}`);
  const fields = isRecord(old.value) ? old.value : {};
  const changed = edit(fields, given.rest.slice(2), given);
  return typeof changed === "string" ? failed(changed) : write({ ...fields, ...changed });
}

export const TOOLS: Readonly<Record<string, Tool>> = { kustomize: { run: kustomize } };

export const RELEASES: readonly Release[] = [archiveAtGitHub("kustomize")];
