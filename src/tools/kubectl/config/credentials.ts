/** Loads the identity of a kubeconfig user (client-go `clientcmd/validation.go`, Go's `tls.X509KeyPair`). */
import { decodeBase64 } from "../../../shared/encoding/base64";
import type { ClientCertificate } from "../../../shared/http/http";
import { holderOf } from "../../../shared/pki/holder";
import { readCertificate } from "../../../shared/pki/read-certificate";
import { readKey } from "../../../shared/pki/read-key";
import type { ProgramIo } from "../../../machine/userland/io";
import { fail } from "../cli/failure";
import type { UserEntry } from "./kubeconfig";
import { resolvePath } from "./paths";

/**
 * Loads the user's client certificate, if any, and appends validation errors to `wrong`.
 * @throws Failure if the certificate or key is invalid, or if they do not match
 */
export function identityOf(
  io: ProgramIo,
  name: string,
  user: UserEntry,
  wrong: string[],
): ClientCertificate | undefined {
  if (!user["client-certificate"] && !user["client-certificate-data"]) return undefined;
  if (!user["client-key"] && !user["client-key-data"]) {
    wrong.push(
      `client-key-data or client-key must be specified for ${name} to use the clientCert authentication method.`,
    );
  }
  const textOf = (part: "client-certificate" | "client-key", short: string): string | undefined => {
    const data = user[`${part}-data`];
    if (data) return decodeBase64(data.replaceAll(/\s/g, "")) ?? "";
    const path = user[part] ?? "";
    const text = path === "" ? undefined : io.files.read(resolvePath(io, path));
    if (text === undefined && path !== "") {
      const why = `open ${path}: no such file or directory`;
      wrong.push(`unable to read ${short} ${path} for ${name} due to ${why}`);
    }
    return text;
  };
  const certificate = textOf("client-certificate", "client-cert");
  const key = textOf("client-key", "client-key");
  if (certificate === undefined || key === undefined) return undefined;
  checkPair(certificate, key);
  return holderOf(certificate);
}

function checkPair(certificate: string, key: string): void {
  const held = readCertificate(certificate);
  if (held === undefined) throw fail("tls: failed to find any PEM data in certificate input");
  const secret = readKey(key);
  if (secret === undefined) throw fail("tls: failed to find any PEM data in key input");
  if (secret.publicKey.join() !== held.publicKey.join())
    throw fail("tls: private key does not match public key");
}
