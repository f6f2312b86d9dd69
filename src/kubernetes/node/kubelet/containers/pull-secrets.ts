import { readJson } from "../../../../shared/data/read-json";
import { decodeBase64 } from "../../../../shared/encoding/base64";
import { secrets } from "../../../api/kinds/secret";
import type { Pod, Secret } from "../../../api/types";
import type { RestClient } from "../../../client/rest-client";
import type { Task } from "../../../../machine/kernel/task";
import type { RegistryLogin } from "../../runtime/cri/types";

/** Registry credentials from a pod's pull secrets, and the names of missing secrets. */
export interface PullSecrets {
  readonly logins: readonly RegistryLogin[];
  readonly missing: readonly string[];
}

/** Reads a pod's `imagePullSecrets` (`pkg/credentialprovider/secrets`). */
export function* pullSecrets(client: RestClient, pod: Pod): Task<PullSecrets> {
  const logins: RegistryLogin[] = [];
  const missing: string[] = [];
  for (const { name = "" } of pod.spec.imagePullSecrets ?? []) {
    const found = yield* client.get<Secret>(secrets, pod.metadata.namespace, name);
    if (found.ok) logins.push(...loginsOf(found.value));
    else missing.push(name);
  }
  return { logins, missing };
}

interface Auth {
  readonly username?: unknown;
  readonly password?: unknown;
  /** Base64 of `username:password`, an alternative to the separate fields. */
  readonly auth?: unknown;
}

function loginsOf({ type, data = {} }: Secret): readonly RegistryLogin[] {
  const isOld = type === "kubernetes.io/dockercfg";
  const text = decodeBase64(data[isOld ? ".dockercfg" : ".dockerconfigjson"] ?? "");
  const config = readJson(text ?? "");
  const auths = isOld ? config : (config as { readonly auths?: unknown } | undefined)?.auths;
  if (typeof auths !== "object" || auths === null) return [];
  return Object.entries(auths as Readonly<Record<string, Auth | null>>).map(([server, entry]) => {
    const [user = "", ...rest] = (decodeBase64(textOf(entry?.auth) ?? "") ?? "").split(":");
    const username = textOf(entry?.username) ?? user;
    return { registry: registryOf(server), username, password: textOf(entry?.password) ?? rest.join(":") };
  });
}

const textOf = (value: unknown): string | undefined => (typeof value === "string" ? value : undefined);

/** Normalizes a registry URL, e.g. `https://index.docker.io/v1/` to `docker.io`. */
function registryOf(server: string): string {
  const plain = server.replace(/^https?:\/\//, "").replace(/\/(?:v[12]\/?)?$/, "");
  return /^(?:index\.|registry-1\.)?docker\.io$/.test(plain) ? "docker.io" : plain;
}
