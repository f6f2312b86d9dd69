/** The key that encrypts the Secret `kubeadm-certs`. A SHA-256 stream cipher stands in for upstream's AES-GCM. */
import { sha256Bytes } from "../../../../shared/encoding/digests";
import { decodeBytes, encodeBytes, fromUtf8, utf8 } from "../../../../shared/encoding/base64";
import type { Kernel } from "../../../../machine/kernel/kernel";

const KEY_BYTES = 32;
const TAG_BYTES = 16;
const BLOCK_BYTES = 32;

type Bytes = readonly number[];

export function newCertificateKey(kernel: Kernel): string {
  const rng = kernel.rng("certificate-keys");
  return Array.from({ length: KEY_BYTES * 2 }, () => rng.below(16).toString(16)).join("");
}

/** Validates `--certificate-key`, which may be absent or empty. */
export function certificateKeyProblem(key: string | undefined, field: string): string | undefined {
  if (!key) return undefined;
  const invalid = `${field}: Invalid value: ${JSON.stringify(key)}:`;
  const notHex = `${invalid} certificate key decoding error: encoding/hex:`;
  const character = /[^0-9a-f]/i.exec(key)?.[0];
  if (character !== undefined) {
    const code = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");
    return `${notHex} invalid byte: U+${code} '${character}'`;
  }
  if (key.length % 2 === 1) return `${notHex} odd length hex string`;
  if (key.length === KEY_BYTES * 2) return undefined;
  return `${invalid} invalid certificate key size ${key.length / 2}, the key must be an AES key of size ${KEY_BYTES}`;
}

const digest = (key: string, bytes: Bytes): Bytes => sha256Bytes([...utf8(key.toLowerCase()), ...bytes]);
const tagOf = (key: string, plain: Bytes): Bytes => digest(key, plain).slice(0, TAG_BYTES);

function applyKeystream(key: string, tag: Bytes, bytes: Bytes): Bytes {
  const length = Math.ceil(bytes.length / BLOCK_BYTES);
  const stream = Array.from({ length }, (_, i) => digest(key, [...tag, ...utf8(String(i))])).flat();
  return bytes.map((byte, i) => byte ^ (stream[i] ?? 0));
}

/** Encrypts the text, and returns the tag and ciphertext as base64. */
export function encrypt(text: string, key: string): string {
  const plain = utf8(text);
  const tag = tagOf(key, plain);
  return encodeBytes([...tag, ...applyKeystream(key, tag, plain)]);
}

/** Returns undefined if the key is wrong or the data was altered. */
export function decrypt(base64: string, key: string): string | undefined {
  const bytes = decodeBytes(base64) ?? [];
  const tag = bytes.slice(0, TAG_BYTES);
  const plain = applyKeystream(key, tag, bytes.slice(TAG_BYTES));
  return tagOf(key, plain).join() === tag.join() ? fromUtf8(plain) : undefined;
}
