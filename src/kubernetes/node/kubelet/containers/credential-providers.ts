/** Kubelet plugins that provide registry credentials (`pkg/credentialprovider/plugin`). */
import { parseImageReference } from "../../../../shared/kubernetes/image-reference";
import { own } from "../../../../shared/data/own";
import { firstPart } from "../../../../shared/text/path";
import { readJson } from "../../../../shared/data/read-json";
import { at, isRecord, recordsIn, textIn, textsIn } from "../../../../shared/data/record";
import { err, ok, type Result } from "../../../../shared/result";
import { klog } from "../../../api/klog";
import { parseGoDuration } from "../../../../shared/time/go-duration";
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import type { Micros } from "../../../../machine/kernel/time";
import type { RegistryLogin } from "../../runtime/cri/types";

type Provider = Readonly<Record<string, unknown>>;

/** Host operations needed to run plugins. */
export interface PluginPlace {
  readonly stat: (path: string) => { readonly kind: string; readonly mode: number } | undefined;
  /** Reads and parses a YAML file. */
  readonly read: (path: string) => Result<unknown, string>;
  /** Runs a program, and returns its output or error. */
  readonly run: (
    words: readonly string[],
    env: ReadonlyMap<string, string>,
    input: string,
  ) => Task<Result<string, string>>;
}

const VERSIONS = /^credentialprovider\.kubelet\.k8s\.io\/v1(?:alpha1|beta1)?$/;

/** Matches one DNS label against a glob. */
function fits(glob: string, label: string): boolean {
  const [first = "", ...parts] = glob.split("*");
  const last = parts.pop();
  if (last === undefined) return glob === label;
  let from = label.startsWith(first) ? first.length : Infinity;
  for (const part of parts)
    from = label.includes(part, from) ? label.indexOf(part, from) + part.length : Infinity;
  return from + last.length <= label.length && label.endsWith(last);
}

/** The host labels and port must match, and the pattern's path must be a prefix of the image's. */
export function matchesImage(pattern: string, image: string): boolean {
  const partsOf = (text: string): readonly [labels: readonly string[], port: string, path: string] => {
    const [, host = "", port = "", path = ""] = /^(?:https?:\/\/)?([^:/]*)(:[^/]*)?(.*)$/s.exec(text) ?? [];
    return [host.split("."), port, path];
  };
  const [[globs, port, start], [labels, itsPort, path]] = [partsOf(pattern), partsOf(image)];
  const isHost = globs.length === labels.length && globs.every((glob, i) => fits(glob, labels[i] ?? ""));
  return isHost && port === itsPort && path.startsWith(start);
}

function problemOf(provider: Provider): string | undefined {
  const version = textIn(provider, "apiVersion");
  const duration = textIn(provider, "defaultCacheDuration");
  const lacking = ["name", "apiVersion", "matchImages", "defaultCacheDuration"].find(
    (field) => textIn(provider, field) === "" && textsIn(provider[field]).length === 0,
  );
  if (lacking !== undefined) return `providers.${lacking}: Required value`;
  if (!VERSIONS.test(version)) return `providers.apiVersion: Unsupported value: "${version}"`;
  if (parseGoDuration(duration) === undefined) return `time: invalid duration "${duration}"`;
  return "tokenAttributes" in provider ? "providers.tokenAttributes: not simulated in Kubarium" : undefined;
}

/** Parses a provider config file, or returns a startup error message. */
export function providersIn(place: PluginPlace, file: string, folder: string): readonly Provider[] | string {
  if (folder === "" || place.stat(folder) === undefined)
    return `plugin binary directory ${folder} did not exist`;
  if (file === "") return "credential provider config path is empty";
  if (place.stat(file) === undefined)
    return `unable to access path "${file}": stat ${file}: no such file or directory`;
  const read = place.read(file);
  if (!read.ok || textIn(read.value, "kind") !== "CredentialProviderConfig")
    return `error decoding config "${file}": ${read.ok ? "it is no CredentialProviderConfig" : read.error}`;
  const providers = recordsIn(at(read.value, "providers"));
  const [problem] =
    providers.length === 0
      ? ["providers: Required value: at least 1 item in plugins is required"]
      : providers.flatMap((one) => problemOf(one) ?? []);
  if (problem !== undefined) return `failed to validate credential provider config: ${problem}`;
  for (const path of providers.map((one) => `${folder}/${textIn(one, "name")}`)) {
    const { kind, mode = 0 } = place.stat(path) ?? {};
    if (kind !== "file") return `plugin binary executable ${path} did not exist`;
    if ((mode & 0o111) === 0)
      return `error inspecting binary executable ${path}: exec: "${path}": permission denied`;
  }
  return providers;
}

function* execProvider(
  place: PluginPlace,
  folder: string,
  provider: Provider,
  image: string,
): Task<Result<unknown, string>> {
  const [name, apiVersion] = [textIn(provider, "name"), textIn(provider, "apiVersion")];
  const env = new Map(recordsIn(provider["env"]).map((one) => [textIn(one, "name"), textIn(one, "value")]));
  const request = `${JSON.stringify({ kind: "CredentialProviderRequest", apiVersion, image })}\n`;
  const ran = yield* place.run([`${folder}/${name}`, ...textsIn(provider["args"])], env, request);
  if (!ran.ok)
    return err(`error execing credential provider plugin ${name} for image ${image}: ${ran.error}`);
  const response = readJson(ran.value);
  if (textIn(response, "kind") !== "CredentialProviderResponse")
    return err("error decoding credential provider plugin response from stdout");
  const responseVersion = textIn(response, "apiVersion");
  if (responseVersion === apiVersion) return ok(response);
  return err(
    "apiVersion from credential plugin response did not match expected " +
      `apiVersion:${apiVersion}, actual apiVersion:${responseVersion}`,
  );
}

/** Runs the providers that match an image, and caches each response for the duration that it specifies. */
export function loginsFrom(
  process: Process,
  place: PluginPlace,
  folder: string,
  providers: readonly Provider[],
): (image: string) => Task<readonly RegistryLogin[]> {
  const kept = new Map<string, { readonly auth: unknown; readonly until: Micros }>();
  const logError = (text: string): void => klog(process, "E", "plugin.go:416", text);
  function* authOf(provider: Provider, image: string): Task<unknown> {
    const name = textIn(provider, "name");
    const keys = { Image: `${name} ${image}`, Registry: `${name} ${firstPart(image)}`, Global: name };
    const known = Object.values(keys).find((key) => (kept.get(key)?.until ?? 0) > process.now);
    if (known !== undefined) return kept.get(known)?.auth;
    const response = yield* execProvider(place, folder, provider, image);
    if (!response.ok)
      return logError(
        `Failed getting credential from external registry credential provider: ${response.error}`,
      );
    const type = textIn(response.value, "cacheKeyType");
    const key = own(keys, type);
    if (key === undefined)
      return logError(`credential provider plugin did not return a valid cacheKeyType: "${type}"`);
    const lasts = parseGoDuration(
      textIn(response.value, "cacheDuration") || textIn(provider, "defaultCacheDuration"),
    );
    const auth = at(response.value, "auth");
    kept.set(key, { auth, until: process.now + (lasts ?? 0) });
    return auth;
  }
  return function* logins(named) {
    const image = parseImageReference(named)?.repository ?? named;
    const found: RegistryLogin[] = [];
    for (const provider of providers) {
      if (!textsIn(provider["matchImages"]).some((pattern) => matchesImage(pattern, image))) continue;
      const auth = yield* authOf(provider, image);
      for (const [pattern, login] of Object.entries(isRecord(auth) ? auth : {}))
        if (matchesImage(pattern, image))
          found.push({
            registry: image,
            username: textIn(login, "username"),
            password: textIn(login, "password"),
          });
    }
    return found;
  };
}
