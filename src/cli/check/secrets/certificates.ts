/** Reissues keys and certificates, preserving names, validity periods, key pairs and chains. */
import { utf8 } from "../../../shared/encoding/base64";
import { writeCertificate } from "../../../shared/pki/certificate";
import { keyText, newKey, type PrivateKey } from "../../../shared/pki/keys";
import { pemText } from "../../../shared/pki/pem";
import { isSignedBy, readCertificate } from "../../../shared/pki/read-certificate";
import { readKey } from "../../../shared/pki/read-key";

/** Captures a PEM block, so that `split` returns the blocks at odd indices. */
export const PEM_BLOCK = /(-----BEGIN [A-Z\d ]+-----[^-]*(?:-[^-]+)*-----END [A-Z\d ]+-----)/;

export const blocksIn = (text: string): readonly string[] =>
  text.split(PEM_BLOCK).filter((_, i) => i % 2 === 1);

/** Inside JSON, line breaks are escaped. */
const unescaped = (block: string): string => block.replaceAll(/\\[rn]/g, "\n");

/** @param blocks all PEM blocks of the manifests @returns a function that maps a block to its replacement */
export function reissuer(blocks: readonly string[]): (block: string) => string {
  const certificates = blocks.flatMap((block) => readCertificate(unescaped(block)) ?? []);
  const keys = new Map<string, PrivateKey>();
  function keyFor(old: unknown): PrivateKey {
    const key = keys.get(String(old)) ?? newKey("rsa:2048", `replaced/${keys.size}`);
    keys.set(String(old), key);
    return key;
  }
  function reissue(block: string): string {
    const key = readKey(block);
    if (key !== undefined) return keyText(keyFor(key.publicKey));
    const old = readCertificate(block);
    if (old === undefined) return pemText(/BEGIN ([^-]+)/.exec(block)?.[1] ?? "", utf8("replaced"));
    const named = [old, ...certificates].filter(({ subject }) => subject.join() === old.issuer.join());
    const signer = named.find(({ publicKey }) => isSignedBy(block, publicKey)) ?? named[0];
    const { publicKey } = keyFor(old.publicKey);
    return writeCertificate({ ...old, publicKey }, keyFor(signer?.publicKey ?? old.issuer).publicKey);
  }
  return (block) => {
    // Preserve the original indentation.
    const [, lineEnd = "\n"] = /-----((?:\s|\\[rn])+)/.exec(block) ?? [];
    return reissue(unescaped(block)).trimEnd().replaceAll("\n", lineEnd);
  };
}
