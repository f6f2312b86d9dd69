/** Signs `cluster-info` with a bootstrap token. */
import { sha256Bytes } from "../encoding/digests";
import { encodeBase64Url, utf8 } from "../encoding/base64";

/** The signature's ConfigMap key is this prefix plus the token ID. */
export const SIGNATURE_PREFIX = "jws-kubeconfig-";

/** Computes a JWS with a detached payload (RFC 7515, HS256). */
export function detachedSignature(content: string, id: string, secret: string): string {
  const header = encodeBase64Url(JSON.stringify({ alg: "HS256", kid: id }));
  const signed = `${header}.${encodeBase64Url(utf8(content))}`;
  return `${header}..${encodeBase64Url(hmac(utf8(secret), utf8(signed)))}`;
}

/** HMAC-SHA-256 (RFC 2104), with a key of at most 64 bytes. */
function hmac(key: readonly number[], message: readonly number[]): number[] {
  const padded = (by: number): number[] => Array.from({ length: 64 }, (_, i) => (key[i] ?? 0) ^ by);
  return sha256Bytes([...padded(0x5c), ...sha256Bytes([...padded(0x36), ...message])]);
}
