/** Finds the secret values in manifests. */
import { isRecord, textIn } from "../../../shared/data/record";
import { decodeBase64 } from "../../../shared/encoding/base64";
import { readJson } from "../../../shared/data/read-json";

const SECRET_NAME = new RegExp(
  "passw|passphrase|secret|token|credential|authorization|cookie|connection_?string|webhook" +
    "|(?:pass|pwd|keys?|salt|pepper|auth|dsn|creds|jwt)(?![a-z])|(?<![a-z])(?:pw|pat|psk)(?![a-z])",
  "i",
);
/** Suffixes of names that describe a secret's location or use, not its value. */
const ABOUT_A_SECRET = /(?:file|path|dir|name|namespace|method|mode|type|ttl|timeout|host|port)$/i;
/**
 * Matches fields that hold secrets. `key` and `secret` are excluded, as they are usually references. Checksums are
 * included, as they would allow guessing the value.
 */
const SECRET_FIELD =
  /(?:password|passwd|passphrase|token|(?:api|access|private)[_-]?key|client[_-]?secret)$|^checksum\//i;

const looksSecret = (name: string): boolean => SECRET_NAME.test(name) && !ABOUT_A_SECRET.test(name);

/** Matches settings such as `--password=x` and `token: "x"`. */
const SETTING =
  /(?<![\w.-])([\w.-]+)["']?[ \t]*[=:][ \t]*(?=(?:"([^"\n]+)"|'([^'\n]+)'|([^\s"'&;,]{1,4096})))/g;
/** Names that indicate a secret only in settings and flags. API fields with these names are references. */
const SECRET_SETTING =
  /(?:pwd|(?:secret|account|encryption|license)[._-]?key|(?:cookie|jwt|session)[._-]?secret)$/i;
/** Matches a flag with a separate value, such as `--token x`. */
const FLAG = /(?<![\w.-])--?([\w.-]+) +(?=(?:"([^"\n]+)"|'([^'\n]+)'|([^\s"'-][^\s"']{0,4096})))/g;
/** A password in a URL or after a client's short flag, or a token in a header. */
const CREDENTIAL = new RegExp(
  String.raw`:\/\/[^\s/:@]*:([^\s/]+)@|:([^\s:]+)@tcp\(` +
    String.raw`|(?:(?:requirepass|masterauth|Authorization: (?:Bearer|Basic)|redis-cli[^\n;|&]{0,200}? -a) +` +
    String.raw`|(?:mysql|mariadb)[^\n;|&]{0,200}? -p|curl[^\n;|&]{0,200}? (?:-u|--user) +[^\s:]+:)` +
    String.raw`["']?([^\s"'-][^\s"']*)`,
  "g",
);
/** A token in place of a URL's user name: alone, or with a dummy password. In ssh or SQL URLs that is a real name. */
const URL_TOKEN =
  /(?:https?|wss?|nats|rediss?):\/\/(?!git@)([^\s/:@?#"',]+)(?::(?:x|x-oauth-basic|api_token)?)?@/gi;
/** Matches values that the kubelet, a shell or a template substitutes later. */
const PLACEHOLDER = /^(?:\$[({]|\$\w+$|[{[|>`<])/;

/** Secret keys whose values the API server requires to be JSON. */
export const DOCKER_CONFIG = /^\.docker(?:cfg|configjson)$/;

/** Decodes a value of a Secret's `data`. Binary values stay in base64. */
export const decodedData = (encoded: string): string =>
  decodeBase64(encoded.replaceAll(/[\r\n]/g, "")) ?? encoded;

const textsOf = (record: unknown): readonly (readonly [string, string])[] =>
  Object.keys(isRecord(record) ? record : {}).map((key) => [key, textIn(record, key)]);

/** All strings in a value, recursively. */
export function stringsIn(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return Array.isArray(value) || isRecord(value) ? Object.values(value).flatMap(stringsIn) : [];
}

/** The values of Secrets, and of variables and settings that look like secrets; in objects of any kind. */
export function* secretsIn(value: unknown): Generator<string> {
  if (typeof value === "string") yield* inText(value);
  if (Array.isArray(value)) {
    // A flag and its value are two words of a command.
    if (value.every((word) => typeof word === "string")) yield* credentialsIn(value.join(" "));
    for (const item of value) yield* secretsIn(item);
  }
  if (!isRecord(value)) return;
  if (value["kind"] === "Secret") {
    for (const [key, text] of textsOf(value["data"])) yield* inSecret(key, decodedData(text));
    for (const [key, text] of textsOf(value["stringData"])) yield* inSecret(key, text);
  }
  if (value["kind"] === "ConfigMap")
    for (const [key, text] of textsOf(value["data"]))
      if (looksSecret(key) && !text.trim().includes("\n")) yield text;
  if (looksSecret(textIn(value, "name"))) yield* inVariable(textIn(value, "value"));
  for (const [key, member] of Object.entries(value)) {
    if (typeof member === "string" && SECRET_FIELD.test(key)) yield member;
    // A CRD's schema describes password fields, but contains no passwords.
    if (key !== "openAPIV3Schema") yield* secretsIn(member);
  }
}

function inSecret(key: string, text: string): readonly string[] {
  const logins = DOCKER_CONFIG.test(key) ? readJson(text) : undefined;
  return isRecord(logins) ? stringsIn(logins) : [text, ...inText(text)];
}

/** The literal parts around `$(VAR)` references. */
function inVariable(text: string): readonly string[] {
  const parts = text.split(/\$\([A-Za-z_]\w*\)/);
  return parts.length === 1 ? parts : parts.filter((part) => /\w{4}/.test(part) && !/:\/\/|^@/.test(part));
}

const isSecretSetting = (name: string): boolean =>
  SECRET_FIELD.test(name) || SECRET_SETTING.test(name) || (name === name.toUpperCase() && looksSecret(name));

const settingsIn = (text: string, pattern: RegExp): readonly string[] =>
  [...text.matchAll(pattern)]
    .flatMap(([, name = "", ...forms]) => (isSecretSetting(name) ? forms.join("") : []))
    .filter((one) => !PLACEHOLDER.test(one));

const credentialsIn = (text: string): readonly string[] =>
  [...text.matchAll(CREDENTIAL), ...text.matchAll(URL_TOKEN)]
    .map((found) => found.slice(1).join(""))
    .filter((one) => !PLACEHOLDER.test(one))
    .concat(settingsIn(text, FLAG));

const inText = (text: string): readonly string[] => [...settingsIn(text, SETTING), ...credentialsIn(text)];
