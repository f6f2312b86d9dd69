/** Replaces the secrets in manifests with placeholders. */
import { readJson } from "../../../shared/data/read-json";
import { isRecord, stringsIn, textIn } from "../../../shared/data/record";
import { LAST_APPLIED } from "../../../kubernetes/api/fields/last-applied";
import { decodeBase64, encodeBase64 } from "../../../shared/encoding/base64";
import { decodedData, DOCKER_CONFIG, replaceSecrets } from "../../../shared/secrets/in-object";
import { secretsInText } from "../../../shared/secrets/in-text";
import { objectsIn, type Manifest } from "../input/manifests";
import { blocksIn, PEM_BLOCK, reissuer } from "./certificates";
import { SecretTable, type SecretValue } from "./table";

export interface Redacted {
  readonly manifests: readonly Manifest[];
  /** A script waits as long as a variable says, and a replaced value may be that time. */
  readonly mayChangeDelays: boolean;
  /** Applies the same placeholders to any other text. */
  readonly replace: (text: string) => string;
}

type Replace = (text: string, isKeyword?: boolean) => string;

/** API fields that hold names or keywords. A password `postgres` must not cause that image name to be replaced. */
const KEYWORD_FIELD = new RegExp(
  "^(?:apiVersion|kind|image|name|key|path|type|protocol|scheme|port|targetPort|operator" +
    "|resources|verbs|apiGroups?|group|names|openAPIV3Schema|nodeAffinity|nodeSelector|tolerations" +
    String.raw`|topologyKey|\w+(?:Name|Path|Policy))$`,
);
/** Maps with user-defined keys. */
const USERS_KEYS = /^(?:data|stringData|annotations|labels|matchLabels|selector)$/;
const WAITS_FOR_VARIABLE = /\b(?:sleep|timeout) +["']?\$/;
const BASE64 = /[A-Za-z\d+/]{6,}={0,2}/g;

/** The ports that containers and Services declare. */
function portsIn(value: unknown): readonly string[] {
  if (!Array.isArray(value) && !isRecord(value)) return [];
  return Object.entries(value).flatMap(([key, member]) =>
    typeof member === "number" && /^(?:port|targetPort|containerPort)$/.test(key)
      ? String(member)
      : portsIn(member),
  );
}

/** Includes the passwords inside a Secret's files and URLs, which may recur alone. Omits PEM blocks. */
function secretsIn(objects: unknown): readonly SecretValue[] {
  const found: SecretValue[] = [];
  replaceSecrets(objects, (secret, key) => {
    for (const text of secret.split(PEM_BLOCK).filter((_, i) => i % 2 === 0))
      found.push({ value: text, key }, ...secretsInText(text).map((value) => ({ value })));
    return secret;
  });
  return found;
}

/** @returns undefined if the manifests contain no secret */
export function redactManifests(manifests: readonly Manifest[]): Redacted | undefined {
  const files = manifests.map((one) => ({ place: one.place, objects: objectsIn([one]) }));
  const all = files.flatMap(({ objects }) => objects);
  const names = all.flatMap(({ metadata }) => [textIn(metadata, "name"), textIn(metadata, "namespace")]);
  const table = new SecretTable(secretsIn(all), new Set([...names, ...portsIn(all), "default", "localhost"]));
  const inPlace = (secrets: unknown): unknown =>
    replaceSecrets(secrets, (value, key) => table.replaceInPlace({ value, key }));
  const blocks = stringsIn(all).flatMap((text) => blocksIn(decodedData(text)));
  if (table.isEmpty && blocks.length === 0) return undefined;
  const reissue = reissuer(blocks);
  const inBase64 = (encoded: string): string => {
    const text = decodeBase64(encoded) ?? "";
    // Some words read as base64 by chance.
    const result = replace(text, !/^[ -~\s]+$/.test(text));
    return result === text ? encoded : encodeBase64(result);
  };
  const replace: Replace = (text, isKeyword) =>
    text
      .split(PEM_BLOCK)
      .map((part, i) =>
        i % 2 === 1 ? reissue(part) : table.replace(part, isKeyword).replaceAll(BASE64, inBase64),
      )
      .join("");
  return {
    mayChangeDelays: table.hasDuration && WAITS_FOR_VARIABLE.test(stringsIn(all).join(" ")),
    replace: (text) => replace(String(inPlace(text))),
    // Serialize again: YAML has many spellings for one value, and comments may contain secrets.
    manifests: files.map(({ place, objects }) => ({
      place,
      text: objects.map((one) => JSON.stringify(rewritten(inPlace(one), replace), null, 1)).join("\n---\n"),
    })),
  };
}

function rewritten(value: unknown, replace: Replace, field = "", isKeyword = false): unknown {
  if (typeof value === "string") {
    const logins = DOCKER_CONFIG.test(field) ? readJson(value) : undefined;
    return isRecord(logins) ? JSON.stringify(rewritten(logins, replace)) : replace(value, isKeyword);
  }
  if (Array.isArray(value)) return value.map((item) => rewritten(item, replace, field, isKeyword));
  if (!isRecord(value)) return value;
  const isSecret = value["kind"] === "Secret";
  // This annotation may contain earlier values, and kubectl recreates it.
  const members = Object.entries(value).filter(([key]) => key !== LAST_APPLIED);
  return Object.fromEntries(
    members.map(([key, member]) => {
      if (isSecret && key === "data" && isRecord(member)) return [key, rewrittenData(member, replace)];
      const names = (isKeyword && !isSecret) || (!USERS_KEYS.test(field) && KEYWORD_FIELD.test(key));
      return [replace(key, true), rewritten(member, replace, key, names)];
    }),
  );
}

const rewrittenData = (data: Record<string, unknown>, replace: Replace): Record<string, string> =>
  Object.fromEntries(
    Object.keys(data).map((key) => [
      replace(key, true),
      encodeBase64(String(rewritten(decodedData(textIn(data, key)), replace, key))),
    ]),
  );
