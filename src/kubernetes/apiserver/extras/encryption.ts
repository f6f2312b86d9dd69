/** Reads the configuration for encryption at rest (apiserver `pkg/server/options/encryptionconfig`). */
import { isRecord, listIn, textIn, textsIn } from "../../../shared/data/record";
import { err, ok, type Result } from "../../../shared/result";
import { decodeBytes } from "../../../shared/encoding/base64";
import type { ApiObject } from "../../api/types";
import { encryptionKeyOf, isSameKey, type EncryptionKey } from "../storage/stored-value";
import { IDENTITY, type Transformer } from "../storage/transformer";
import type { Extras, OwnFiles } from "./extras";

const OLD_KMS =
  "KMSv1 is deprecated and will only receive security updates going forward. Use KMSv2 instead.  " +
  "Set --feature-gates=KMSv1=true to use the deprecated KMSv1 feature.";
const AES = [16, 24, 32];
/** Valid key lengths in bytes, by provider. */
const SIZES: Readonly<Record<string, readonly number[]>> = { aescbc: AES, aesgcm: AES, secretbox: [32] };

const KMS: EncryptionKey = { provider: "kms", prefix: "k8s:enc:kms:v2:", secret: "" };
/** Each cipher's error when the key name matches but the secret differs. */
const WRONG_SECRET: Readonly<Record<string, string>> = {
  aescbc: "invalid padding on input",
  aesgcm: "cipher: message authentication failed",
  secretbox: "output array was not large enough for encryption",
};

/** Undefined represents the `identity` provider. */
type Keys = readonly (EncryptionKey | undefined)[];

interface Rule {
  readonly resources: readonly string[];
  /** All keys can decrypt; the first one encrypts. */
  readonly keys: Keys;
}

/** @returns undefined if `--encryption-provider-config` is not set */
export function readEncryption(
  flags: ReadonlyMap<string, string>,
  files: OwnFiles,
): Result<Pick<Extras, "transformer" | "lacksKms"> | undefined, string> {
  const path = flags.get("encryption-provider-config");
  if (path === undefined) return ok(undefined);
  const text = files.read(path);
  if (text === undefined)
    return err(
      `error opening encryption provider configuration file "${path}": open ${path}: no such file or directory`,
    );
  const rules = rulesOf(files.parse(text));
  if (!rules.ok) return err(`error while parsing file: ${rules.error}`);
  const reloads = /^(?:true|)$/.test(flags.get("encryption-provider-config-automatic-reload") ?? "false");
  let known = { text, rules: rules.value };
  /** Keeps the last valid configuration if the file becomes invalid. */
  const present = (): readonly Rule[] => {
    const now = (reloads ? files.read(path) : undefined) ?? known.text;
    const read = now === known.text ? undefined : rulesOf(files.parse(now));
    if (read !== undefined) known = { text: now, rules: read.ok ? read.value : known.rules };
    return known.rules;
  };
  const keysFor = (key: string, { apiVersion }: ApiObject): Keys => {
    const group = apiVersion.includes("/") ? (apiVersion.split("/")[0] ?? "") : "";
    // Keys look like `/registry/secrets/…`, or `/registry/example.com/pandas/…` for custom resources.
    const [, , first = "", second = ""] = key.split("/");
    const resource = first === group ? second : first;
    const names = new Set([group === "" ? resource : `${resource}.${group}`, `*.${group}`, "*.*"]);
    const matching = present().filter(({ resources }) => resources.some((one) => names.has(one)));
    // Rules with the same resource name are combined; a later wildcard does not apply.
    const name = matching[0]?.resources.find((one) => names.has(one)) ?? "";
    return matching.flatMap(({ resources, keys }) => (resources.includes(name) ? keys : []));
  };
  const transformer: Transformer = {
    writeKey: (key, object) => keysFor(key, object)[0],
    readError(key, object) {
      const keys = keysFor(key, object);
      return keys.length === 0
        ? IDENTITY.readError(key, object)
        : decryptError(keys, encryptionKeyOf(object));
    },
  };
  return ok({ transformer, lacksKms: rules.value.some(({ keys }) => keys.includes(KMS)) });
}

function decryptError(keys: Keys, used: EncryptionKey | undefined): string | undefined {
  if (keys.some((key) => isSameKey(key, used))) return undefined;
  if (used === undefined || !keys.some((key) => key?.provider === used.provider))
    return "no matching prefix found";
  if (keys.some((key) => key?.prefix === used.prefix)) return WRONG_SECRET[used.provider];
  const cipher = used.provider === "secretbox" ? "Secretbox" : "AES";
  return `no matching key was found for the provided ${cipher} transformer`;
}

function rulesOf(config: unknown): Result<readonly Rule[], string> {
  if (!isRecord(config) || config["kind"] !== "EncryptionConfiguration") {
    const kind = textIn(config, "kind");
    return err(`no kind "${kind}" is registered for version "apiserver.config.k8s.io/v1"`);
  }
  const rules: Rule[] = [];
  const entries = listIn(config["resources"]);
  if (entries.length === 0) return err("resources: Required value: at least one resource is required");
  for (const [i, rule] of entries.entries()) {
    const { resources, providers } = isRecord(rule) ? rule : {};
    if (listIn(providers).length === 0)
      return err(`resources[${i}].providers: Required value: at least one provider is required`);
    const keys: Keys[number][] = [];
    for (const [n, provider] of listIn(providers).entries()) {
      const read = keysOf(provider, `resources[${i}].providers[${n}]`);
      if (!read.ok) return read;
      keys.push(...read.value);
    }
    rules.push({ resources: textsIn(resources), keys });
  }
  return ok(rules);
}

function keysOf(provider: unknown, at: string): Result<Keys, string> {
  const [name = "", settings] = Object.entries(isRecord(provider) ? provider : {})[0] ?? [];
  if (name === "identity") return ok([undefined]);
  if (name === "kms") return textIn(settings, "apiVersion") === "v2" ? ok([KMS]) : err(OLD_KMS);
  const sizes = SIZES[name];
  if (sizes === undefined) return err(`strict decoding error: unknown field "${at}.${name}"`);
  const keys = isRecord(settings) ? listIn(settings["keys"]) : [];
  if (keys.length === 0) return err(`${at}.${name}.keys: Required value: at least one key is required`);
  for (const [i, key] of keys.entries()) {
    const secret = decodeBytes(textIn(key, "secret"));
    const wrong = (why: string) => err(`${at}.${name}.keys[${i}].secret: Invalid value: "REDACTED": ${why}`);
    if (secret === undefined) return wrong("secrets must be base64 encoded");
    if (!sizes.includes(secret.length))
      return wrong(
        `secret is not of the expected length, got ${secret.length}, expected one of [${sizes.join(" ")}]`,
      );
  }
  return ok(
    keys.map((key) => ({
      provider: name,
      prefix: `k8s:enc:${name}:v1:${isRecord(key) ? String(key["name"]) : ""}:`,
      secret: textIn(key, "secret"),
    })),
  );
}
