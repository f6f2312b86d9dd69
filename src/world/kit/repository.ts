/** Fetches a repository and renders its manifests, like Argo CD's repo-server. */
import { isApiObject, readYaml, type ApiObject } from "./api";
import type { Task } from "./kernel";
import type { Call } from "./runtime";
import { at, err, isRecord, longHash, ok, recordsIn, textIn, textsIn, type Result } from "./shared";
import { download } from "./shell";

const GITHUB =
  /^(?:https:\/\/|git@|ssh:\/\/git@)github\.com[/:](?<owner>[^/]+)\/(?<name>[^/]+?)(?:\.git)?\/?$/;
const MANIFEST = /\.(?:ya?ml|json)$/;
export const KUSTOMIZATIONS = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
const FAILED = "rpc error: code = Unknown desc = ";

export interface Source {
  readonly repoURL: string;
  readonly path: string;
  readonly targetRevision: string;
  /** A chart in a Helm repository, used instead of a path. */
  readonly chart: string;
  /** Additional Helm options. */
  readonly helm: unknown;
  /** The release name and namespace: the Application's name and destination. */
  readonly release: string;
  readonly namespace: string;
}

/** Renders a source's objects, or returns an error message. */
export function* manifestsOf(call: Call, source: Source): Task<readonly ApiObject[] | string> {
  const { repoURL, chart, targetRevision } = source;
  if (chart !== "") {
    const version = /^\d/.test(targetRevision) ? ["--version", targetRevision] : [];
    return yield* made(call, "/tmp", ["helm", ...templateOf(source, [chart, "--repo", repoURL, ...version])]);
  }
  const top = `/tmp/_argocd-repo/${longHash(repoURL + targetRevision, 3)}`;
  const problem = yield* fetched(call, source, top);
  if (problem !== undefined) return `${FAILED}failed to list refs: ${problem}`;
  const folder = `${top}/${source.path}`.replaceAll(/\/\.?(?=\/|$)/g, "");
  const names = call.files.list(folder);
  if (names === undefined) return `${FAILED}${source.path}: app path does not exist`;
  if (names.includes("Chart.yaml")) return yield* made(call, folder, ["helm", ...templateOf(source, ["."])]);
  if (KUSTOMIZATIONS.some((name) => names.includes(name)))
    return yield* made(call, folder, ["kubectl", "kustomize", "."]);
  // Directories are not read recursively.
  const texts = names
    .filter((name) => MANIFEST.test(name))
    .map((name) => call.files.read(`${folder}/${name}`));
  return objectsIn(texts.join("\n---\n"));
}

/** Builds the `helm template` command for an Application's source. */
function templateOf({ helm, release, namespace }: Source, chart: readonly string[]): readonly string[] {
  const files = textsIn(at(helm, "valueFiles")).flatMap((file) => ["--values", file]);
  const parameters = recordsIn(at(helm, "parameters")).flatMap((one) => [
    "--set",
    `${textIn(one, "name")}=${textIn(one, "value")}`,
  ]);
  const name = textIn(helm, "releaseName") || release;
  return ["template", name, ...chart, "--namespace", namespace, ...files, ...parameters];
}

/** Downloads a repository to disk. @returns an error message, if any */
export function* fetched(
  call: Call,
  { repoURL, targetRevision }: Pick<Source, "repoURL" | "targetRevision">,
  top: string,
): Task<string | undefined> {
  const { owner, name } = GITHUB.exec(repoURL)?.groups ?? {};
  if (owner === undefined || name === undefined)
    return "repository not found: of the internet the simulation has parts of GitHub";
  const names = { hosts: () => call.files.read("/etc/hosts"), dns: call.context.sandbox.dns };
  const raw = `https://raw.githubusercontent.com/${owner}/${name}/`;
  const listed = yield* download(call.process, names, `${raw}${targetRevision}/`);
  if ("problem" in listed) return listed.problem;
  if (listed.status !== "200 OK") return "repository not found";
  for (const line of listed.body.split("\n").filter((one) => one.startsWith(raw))) {
    const file = line.slice(raw.length);
    const found = yield* download(call.process, names, `${raw}${targetRevision}/${file}`);
    if ("body" in found) call.files.write(`${top}/${file}`, found.body);
  }
  return undefined;
}

/** Runs a tool in a directory. @returns its output or its error message */
export function* printed(call: Call, folder: string, words: readonly string[]): Task<Result<string, string>> {
  const [out, errors] = ["/tmp/_out", "/tmp/_err"];
  const script = `cd "$0" && "$@" > ${out} 2> ${errors}`;
  const code = yield* call.run(["sh", "-c", script, folder, ...words]);
  return code === 0 ? ok(call.files.read(out) ?? "") : err((call.files.read(errors) ?? "").trim());
}

/** Runs a tool and parses its output as objects. */
function* made(call: Call, folder: string, words: readonly string[]): Task<readonly ApiObject[] | string> {
  const said = yield* printed(call, folder, words);
  if (said.ok) return objectsIn(said.value);
  return `${FAILED}Manifest generation error: \`${words.join(" ")}\` failed: ${said.error}`;
}

export function objectsIn(text: string): readonly ApiObject[] | string {
  const objects: ApiObject[] = [];
  for (const part of text.split(/^---$/m)) {
    const read = readYaml(part);
    if (!read.ok) return `${FAILED}Manifest generation error: ${read.error}`;
    if (isApiObject(read.value)) objects.push(read.value);
    else if (isRecord(read.value))
      return `${FAILED}Manifest generation error: this is no object: ${part.trim()}`;
  }
  return objects;
}
