/** Finds and replaces the secret values in parsed manifests and request bodies of any kind. */
import { readJson } from "../data/read-json";
import { isRecord, textIn } from "../data/record";
import { decodeBase64, encodeBase64 } from "../encoding/base64";
import { secretsInText, secretSpansInText } from "./in-text";
import { isSecretField, isSecretVariable, isSwitch } from "./names";
import { replaceSpans } from "./spans";

/** @param key the value's key, if it is in a Secret's data */
export type ReplaceSecret = (secret: string, key?: string) => string;

/** Secret keys whose values the API server requires to be JSON. */
export const DOCKER_CONFIG = /^\.docker(?:cfg|configjson)$/;

/** Decodes a value of a Secret's `data`. Binary values stay in base64. */
export const decodedData = (encoded: string): string =>
  decodeBase64(encoded.replaceAll(/[\r\n]/g, "")) ?? encoded;

const mapMembers = (value: unknown, map: (member: unknown, key: string) => unknown): unknown =>
  isRecord(value)
    ? Object.fromEntries(Object.entries(value).map(([key, member]) => [key, map(member, key)]))
    : value;

/** Maps all strings and numbers, recursively. A number stays one if its replacement is numeric. */
function mapScalars(value: unknown, map: (text: string) => string): unknown {
  if (typeof value === "string") return map(value);
  if (Array.isArray(value)) return value.map((item) => mapScalars(item, map));
  if (typeof value !== "number") return mapMembers(value, (member) => mapScalars(member, map));
  const text = map(String(value));
  return Number.isNaN(Number(text)) ? text : Number(text);
}

function mapEncoded(encoded: string, map: (text: string) => string): string {
  const text = decodedData(encoded);
  const result = map(text);
  return result === text ? encoded : encodeBase64(result);
}

const inText = (text: string, replace: ReplaceSecret): string =>
  replaceSpans(text, secretSpansInText(text), replace);

function inSecretData(data: unknown, isEncoded: boolean, replace: ReplaceSecret): unknown {
  return mapMembers(data, (member, key) => {
    const inValue = (text: string): string => {
      const logins = DOCKER_CONFIG.test(key) ? readJson(text) : undefined;
      return isRecord(logins) ? JSON.stringify(mapScalars(logins, replace)) : replace(text, key);
    };
    return mapScalars(member, (text) => (isEncoded ? mapEncoded(text, inValue) : inValue(text)));
  });
}

/** Replaces the literal parts around `$(VAR)` references. */
function inVariable(name: string, text: string, replace: ReplaceSecret): string {
  if (isSwitch(name, text)) return text;
  const parts = text.split(/(\$\([A-Za-z_]\w*\))/);
  if (parts.length === 1) return replace(text);
  const isSecretPart = (part: string): boolean => /\w/.test(part) && !/:\/\/|^@|^\$\(/.test(part);
  return parts.map((part) => (isSecretPart(part) ? replace(part) : inText(part, replace))).join("");
}

/** A flag and its value may be two words of a command. */
function inWords(words: readonly string[], replace: ReplaceSecret): readonly string[] {
  const spans = secretSpansInText(words.join(" "));
  let end = -1;
  return words.map((word) => {
    const start = end + 1;
    end = start + word.length;
    const isValue = (from: number): boolean => /^(?:-p|-[\w.-]+=)?$/.test(word.slice(0, from - start));
    const own = spans
      .filter(({ from }) => from >= start && from < end)
      .map(({ from, to }) => ({ from: from - start, to: (isValue(from) ? end : Math.min(to, end)) - start }));
    return replaceSpans(word, [...own, ...secretSpansInText(word)], replace);
  });
}

function inMember(owner: Record<string, unknown>, key: string, replace: ReplaceSecret): unknown {
  const { kind, [key]: member } = owner;
  if (kind === "Secret" && (key === "data" || key === "stringData"))
    return inSecretData(member, key === "data", replace);
  if (kind === "ConfigMap" && (key === "data" || key === "binaryData"))
    return mapMembers(member, (entry, name) => {
      const inEntry = (text: string): string =>
        isSecretVariable(name) && !text.trim().includes("\n") && !isSwitch(name, text)
          ? replace(text)
          : inText(text, replace);
      return mapScalars(entry, (text) => (key === "data" ? inEntry(text) : mapEncoded(text, inEntry)));
    });
  // A CRD's schema describes password fields, but contains no passwords.
  if (key === "openAPIV3Schema") return member;
  // The tag of `external-secrets:1.0` is no setting.
  if (key === "image" && typeof member === "string" && /^[\w.-]+:[\w.-]+$/.test(member)) return member;
  const name = key === "value" ? textIn(owner, "name") : key;
  const isSecret = key === "value" ? isSecretVariable(name) : isSecretField(name);
  return isSecret && typeof member !== "object"
    ? mapScalars(member, (text) => inVariable(name, text, replace))
    : replaceSecrets(member, replace);
}

/** Returns a copy in which each secret value is replaced where it stands. A Secret's `data` is passed decoded. */
export function replaceSecrets(value: unknown, replace: ReplaceSecret): unknown {
  if (typeof value === "string") return inText(value, replace);
  if (isRecord(value)) return mapMembers(value, (_, key) => inMember(value, key, replace));
  if (!Array.isArray(value)) return value;
  return value.every((word) => typeof word === "string")
    ? inWords(value, replace)
    : value.map((item) => replaceSecrets(item, replace));
}

/** The values of Secrets, and of the variables, fields and settings that look like secrets. */
export function secretsInObject(value: unknown): readonly string[] {
  const found: string[] = [];
  replaceSecrets(value, (secret) => {
    if (secret.trim() !== "") found.push(secret);
    return secret;
  });
  return found;
}

/** The secret values in a request to the API server. A patch of a Secret does not state its kind. */
export function secretsInRequest({ path, body }: { path: string; body?: unknown }): readonly string[] {
  if (!/\/secrets(?:[/?]|$)/.test(path)) return [...secretsInText(path), ...secretsInObject(body)];
  if (typeof body === "string") return secretsInText(`kind: Secret\n${body}`);
  if (isRecord(body)) return secretsInObject({ ...body, kind: "Secret" });
  const operations: readonly unknown[] = Array.isArray(body) ? body : [];
  return operations.flatMap((operation) => {
    const [, field] = /^\/(data|stringData)\b/.exec(textIn(operation, "path")) ?? [];
    return field !== undefined && isRecord(operation)
      ? secretsInObject({ kind: "Secret", [field]: { value: operation["value"] } })
      : [];
  });
}
