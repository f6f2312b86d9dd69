/** Builds a kustomization into a list of objects in apply order (kustomize `api/internal/target`). */
import { compareText } from "../../../shared/text/compare";
import { isBelow, resolvePath as resolveFrom } from "../../../shared/text/path";
import { isRecord } from "../../../shared/data/record";
import type { Task } from "../../../machine/kernel/task";
import { fail, Failure } from "../cli/failure";
import { resolvePath } from "../config/paths";
import { toYaml } from "../print/yaml";
import { flattened, readObjects } from "../resource/documents";
import { fetched } from "../resource/fetched";
import type { ProgramIo } from "../../../machine/userland/io";
import { generate, hashOf } from "./generators";
import {
  idOf,
  isNamespaced,
  kindOf,
  nameOf,
  rename,
  scalarText,
  textOf,
  type Dict,
  type Resource,
} from "./resource";
import { fieldsOf, inflated } from "./built-in";
import { dictsOf, listOf, readKustomization, textsOf, type Folder } from "./kustomization";
import { applyPatches } from "./patches";
import { followNames } from "./references";
import { clone, isRemote } from "./remote";
import { fillVariables, replaceFields, variablesOf, type Variable } from "./replacements";
import { setAnnotations, setImages, setLabels, setNamespace, setReplicas, wrapNames } from "./transformers";

/** Features that must be enabled with flags. */
export interface Allowed {
  readonly helm?: boolean;
  /** Allows loading files outside the kustomization root. */
  readonly anyFile?: boolean;
}

/** Builds the kustomization in a directory and returns YAML. @throws Failure if the build fails */
export function* kustomize(io: ProgramIo, path: string, allowed: Allowed = {}): Task<string> {
  const cloned = new Map<string, string>();
  const files: Folder = {
    read: (file) => cloned.get(file) ?? io.files.read(file),
    list: (file) => ([...cloned.keys()].some((one) => one.startsWith(`${file}/`)) ? [] : io.files.list(file)),
    warn: (text) => io.err(text),
  };
  const folder = isRemote(path) ? yield* clone(io, path, cloned) : resolvePath(io, path);
  if (files.list(folder) === undefined) {
    const isFile = io.files.content(folder) !== undefined;
    const why = isFile ? `'${path}' is not a directory` : `'${path}' doesn't exist`;
    throw fail(isFile ? `must build at directory: ${why}` : `unable to read kustomization: ${why}`);
  }
  const build = new Build(io, files, cloned, allowed);
  const all = yield* build.top(folder);
  for (const resource of all)
    if (resource.hashed) rename(resource, `${nameOf(resource)}-${hashOf(resource.object)}`);
  followNames(all);
  fillVariables(all, build.variables);
  return sorted(all, build.order)
    .map(({ object }) => toYaml(object))
    .join("---\n");
}

/** The error prefix for a `resources` entry that cannot be loaded. */
const from = (name: string): string =>
  `accumulating resources: accumulation err='accumulating resources from '${name}': `;

const notDirectory = (path: string): string => `': must build at directory: '${path}': file is not directory`;

/** Runs `work` and wraps any error message in the prefix and suffix. */
function within<T>(prefix: string, work: () => T, suffix = ""): T {
  try {
    return work();
  } catch (e) {
    if (e instanceof Failure) throw fail(prefix + e.message + suffix);
    throw e;
  }
}

class Build {
  readonly #io: ProgramIo;
  readonly #files: Folder;
  readonly #allowed: Allowed;
  readonly #cloned: Map<string, string>;
  /** `sortOptions` of the topmost kustomization. */
  order = "legacy";

  /** The `vars` of all kustomizations, which are substituted once the final names are known. */
  readonly variables: Variable[] = [];

  constructor(io: ProgramIo, files: Folder, cloned: Map<string, string>, allowed: Allowed) {
    this.#allowed = allowed;
    this.#cloned = cloned;
    this.#io = io;
    this.#files = files;
  }

  *top(folder: string): Task<Resource[]> {
    const kustomization = this.#read(folder, "Kustomization");
    const { sortOptions } = kustomization;
    if (isRecord(sortOptions)) this.order = textOf(sortOptions["order"]);
    return yield* this.#build(kustomization, [folder], []);
  }

  #read(folder: string, wanted: "Kustomization" | "Component"): Dict {
    const kustomization = readKustomization(this.#files, folder);
    const kind = textOf(kustomization["kind"]) || "Kustomization";
    if (wanted === "Component" && kind !== wanted)
      throw fail(`expected kind 'Component' for path '${folder}' but got '${kind}'`);
    if (wanted !== "Component" && kind === "Component")
      throw fail(`expected kind != 'Component' for path '${folder}'`);
    return kustomization;
  }

  /** `path` is the stack of directories being built. `all` holds the resources that a component modifies. */
  *#build(kustomization: Dict, path: readonly string[], all: Resource[]): Task<Resource[]> {
    const folder = path.at(-1) ?? "/";
    for (const name of [...listOf(kustomization, "resources"), ...listOf(kustomization, "bases")].map(String))
      yield* this.#accumulate(name, path, all);
    for (const chart of dictsOf(kustomization, "helmCharts")) {
      if (this.#allowed.helm !== true)
        throw fail("trouble configuring builtin HelmChartInflationGenerator: must specify --enable-helm");
      add(all, objectsIn(yield* inflated(this.#io, folder, chart), textOf(chart["name"]), folder));
    }
    generate(this.#files, folder, kustomization, all);
    for (const name of listOf(kustomization, "components").map(String)) {
      const part = yield* this.#pathOf(folder, name);
      this.#refuseLoop(part, path);
      yield* this.#build(this.#read(part, "Component"), [...path, part], all);
    }
    this.#transform(folder, kustomization, all);
    const transformers: Resource[] = [];
    for (const name of listOf(kustomization, "transformers").map(String))
      if (name.includes("\n")) add(transformers, objectsIn(name, "transformers", folder));
      else yield* this.#accumulate(name, path, transformers);
    for (const { object } of transformers) this.#transform(folder, fieldsOf(object), all);
    this.variables.push(...variablesOf(all, kustomization));
    return all;
  }

  *#pathOf(folder: string, name: string): Task<string> {
    return isRemote(name) ? yield* clone(this.#io, name, this.#cloned) : resolveFrom(folder, name);
  }

  #refuseLoop(folder: string, path: readonly string[]): void {
    const visited = path.find((one) => isBelow(one, folder));
    if (visited !== undefined)
      throw fail(`cycle detected: candidate root '${folder}' contains visited root '${visited}'`);
  }

  /** Adds resources from a file, a URL or another kustomization. */
  *#accumulate(name: string, path: readonly string[], all: Resource[]): Task {
    const folder = path.at(-1) ?? "/";
    if (/^https?:\/\//.test(name) && /\.(?:ya?ml|json)$/.test(name)) {
      add(all, objectsIn(yield* fetched(this.#io, name), name, name));
      return;
    }
    const full = yield* this.#pathOf(folder, name);
    if (this.#files.list(full) !== undefined) {
      yield* this.#base(name, full, path, all);
      return;
    }
    const text = this.#files.read(full);
    if (text === undefined) {
      const missing = `evalsymlink failure on '${full}' : lstat ${full}: no such file or directory`;
      throw fail(`${from(name)}${missing}': must build at directory: not a valid directory: ${missing}`);
    }
    if (!isBelow(full, folder) && this.#allowed.anyFile !== true) {
      const why = `security; file '${full}' is not in or below '${folder}'`;
      throw fail(from(name) + why + notDirectory(full));
    }
    const found = objectsIn(text, name, full);
    const prefix = `accumulating resources: accumulation err='merging resources from '${name}': `;
    within(prefix, () => add(all, found), notDirectory(full));
  }

  *#base(name: string, full: string, path: readonly string[], all: Resource[]): Task {
    const prefix = `${from(name)}'${full}' must resolve to a file': `;
    within(prefix, () => this.#refuseLoop(full, path));
    const target = `${prefix}couldn't make target for path '${full}': `;
    const kustomization = within(target, () => this.#read(full, "Kustomization"));
    let found: Resource[];
    try {
      found = yield* this.#build(kustomization, [...path, full], []);
    } catch (e) {
      if (e instanceof Failure) throw fail(`${prefix}recursed accumulation of path '${full}': ${e.message}`);
      throw e;
    }
    within(`${prefix}recursed merging from path '${full}': `, () => add(all, found));
  }

  /** Runs the built-in transformers in upstream order (`configureBuiltinTransformers`). */
  #transform(folder: string, kustomization: Dict, all: Resource[]): void {
    applyPatches(this.#files, folder, kustomization, all);
    const namespace = textOf(kustomization["namespace"]);
    if (namespace !== "") setNamespace(all, namespace);
    wrapNames(all, scalarText(kustomization["namePrefix"]), scalarText(kustomization["nameSuffix"]));
    followNames(all);
    setLabels(all, kustomization);
    setAnnotations(all, textsOf(kustomization, "commonAnnotations"));
    setReplicas(all, kustomization);
    setImages(all, kustomization);
    replaceFields(all, kustomization);
  }
}

function add(all: Resource[], more: readonly Resource[]): void {
  for (const resource of more) {
    const id = idOf(resource);
    if (all.some((other) => idOf(other) === id))
      throw fail(`may not add resource with an already registered id: ${id}`);
    all.push(resource);
  }
}

function objectsIn(text: string, name: string, full: string): Resource[] {
  const missing = (what: string): Failure => fail(from(name) + what + notDirectory(full));
  return readObjects(text, name).flatMap((loaded) => {
    if (loaded instanceof Failure) {
      const [, wrong] = /error converting YAML to JSON: (.*)$/s.exec(loaded.message) ?? [];
      if (wrong === undefined) throw missing("missing Resource metadata");
      const malformed = `MalformedYAMLError: ${wrong} in File: ${name}`;
      throw fail(`accumulating resources: accumulating resources from '${name}': ${malformed}`);
    }
    return flattened(loaded).map(({ object }): Resource => {
      const resource = { object: JSON.parse(JSON.stringify(object)) as Dict, names: [], hashed: false };
      if (nameOf(resource) !== "") return resource;
      throw missing(`missing metadata.name in object ${JSON.stringify(object)}`);
    });
  });
}

/** The legacy sort order: dependencies first and admission webhooks last (`SortOrderTransformer.go`). */
const FIRST = (
  "Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount PodSecurityPolicy Role ClusterRole " +
  "RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume " +
  "PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget"
).split(" ");
const LAST = ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"];

function sorted(all: readonly Resource[], order: string): readonly Resource[] {
  if (order === "fifo") return all;
  const rank = (resource: Resource): number => {
    const first = FIRST.indexOf(kindOf(resource));
    return first >= 0 ? first - FIRST.length : LAST.indexOf(kindOf(resource)) + 1;
  };
  const key = (resource: Resource): string => {
    const { object } = resource;
    const version = textOf(object["apiVersion"]);
    const type = version.includes("/") ? version.replace("/", "_") : `~G_${version}`;
    const { namespace = "~X" } = (object["metadata"] ?? {}) as { namespace?: string };
    return [type, kindOf(resource), isNamespaced(resource) ? namespace : "~X", nameOf(resource)].join("|");
  };
  return [...all].sort((a, b) => rank(a) - rank(b) || compareText(key(a), key(b)));
}
