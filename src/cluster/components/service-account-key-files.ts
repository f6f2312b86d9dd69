/** Parses ServiceAccount key files that a user has changed (client-go `util/keyutil`). Loaded lazily. */
import { err, ok, type Result } from "../../shared/result";
import type { Bytes } from "../../shared/pki/der";
import { readCertificate } from "../../shared/pki/read-certificate";
import { readKey } from "../../shared/pki/read-key";
import { findBlock } from "../../shared/pki/read-pem";
import { clusterKey, type TokenKeys } from "../../shared/pki/signed-claims";
import type { ContainerContext } from "../../kubernetes/node/runtime/container-context";
import { serviceAccountKey } from "../bootstrap/certificates";
import { flagOf, flagValues } from "./component-flags";

export function readApiServerKeys(context: ContainerContext): Result<TokenKeys, string> {
  const path = flagOf(context, "service-account-signing-key-file");
  if (!path)
    return err(
      "--service-account-signing-key-file, --service-account-issuer, and --api-audiences should be specified together",
    );
  const signing = privateKey(context, path);
  if (!signing.ok) return err(`failed to parse service-account-issuer-key-file: ${signing.error}`);
  const verifying: string[] = [];
  for (const file of flagValues(context, "service-account-key-file")) {
    const keys = publicKeys(context, file);
    if (!keys.ok) return keys;
    verifying.push(...keys.value);
  }
  if (verifying.length === 0)
    return err("either `--service-account-key-file` or `--service-account-signing-endpoint` must be set");
  return ok({ signing: signing.value, verifying });
}

export function readControllerManagerKey(context: ContainerContext): Result<string | undefined, string> {
  const path = flagOf(context, "service-account-private-key-file");
  if (!path) return ok(undefined);
  const key = privateKey(context, path);
  return key.ok ? key : err(`error reading key for service account token controller: ${key.error}`);
}

const missing = (path: string): string => `open ${path}: no such file or directory`;

function privateKey(context: ContainerContext, path: string): Result<string, string> {
  const text = context.files.read(path);
  if (text === undefined) return err(missing(path));
  const key = readKey(text);
  if (key !== undefined) return ok(keyId(context, key.publicKey));
  return err(
    `error reading private key file ${path}: data does not contain a valid RSA or ECDSA private key`,
  );
}

/** A file may hold any number of public keys, private keys and certificates. */
function publicKeys(context: ContainerContext, path: string): Result<readonly string[], string> {
  const text = context.files.read(path);
  if (text === undefined) return err(missing(path));
  const keys = text.split(/(?=-----BEGIN )/).flatMap((block) => {
    const key =
      findBlock(block, "PUBLIC KEY")?.bytes ?? (readKey(block) ?? readCertificate(block))?.publicKey;
    return key === undefined ? [] : [keyId(context, key)];
  });
  if (keys.length > 0) return ok(keys);
  return err(
    `error reading public key file ${path}: data does not contain any valid RSA or ECDSA public keys`,
  );
}

/** Both halves of a pair map to the same string, which `signClaims` takes as its key. */
function keyId({ host }: ContainerContext, publicKey: Bytes): string {
  const id = publicKey.join();
  return id === serviceAccountKey().publicKey.join() ? clusterKey(host.kernel.seed) : id;
}
