/**
 * Simulated keys, with real encodings but random numbers. Nothing is encrypted, and a signature is a digest of the
 * payload and the signer's public key. This distinguishes signers but does not prevent forgery.
 */
import { twoHashes } from "../encoding/hash";
import { bits, element, integer, NULL, octets, oid, sequence, TAG, type Bytes } from "./der";
import { pemText } from "./pem";

/** An algorithm with its size or curve, e.g. `rsa:2048`. */
export type KeyKind = `rsa:${number}` | `ec:${Curve}`;
export type Curve = keyof typeof CURVES;

export interface PrivateKey {
  readonly kind: KeyKind;
  /** The public key as SubjectPublicKeyInfo. */
  readonly publicKey: Bytes;
  /** The private key as RSAPrivateKey or ECPrivateKey. */
  readonly secret: Bytes;
}

export const CURVES = {
  prime256v1: { id: "1.2.840.10045.3.1.7", bytes: 32 },
  secp384r1: { id: "1.3.132.0.34", bytes: 48 },
  secp521r1: { id: "1.3.132.0.35", bytes: 66 },
} as const;

export const RSA = "1.2.840.113549.1.1.1";
export const EC = "1.2.840.10045.2.1";
const SHA256_WITH_RSA = "1.2.840.113549.1.1.11";
const ECDSA_WITH_SHA256 = "1.2.840.10045.4.3.2";
const EXPONENT = integer(1, 0, 1);

/** Generates a key deterministically from a seed. */
export function newKey(kind: KeyKind, seed: string): PrivateKey {
  const [, size = ""] = kind.split(":");
  return kind.startsWith("rsa") ? newRsa(Number(size), seed) : newEc(size as Curve, seed);
}

function newRsa(size: number, seed: string): PrivateKey {
  const number = (name: string, length: number): Bytes => {
    const [first = 0, ...rest] = noise(`${seed}/${name}`, length);
    return integer(first | 128, ...rest.slice(0, -1), (rest.at(-1) ?? 0) | 1);
  };
  const modulus = number("n", size / 8);
  const halves = ["p", "q", "dp", "dq", "qi"].map((name) => number(name, size / 16));
  const secret = sequence(integer(0), modulus, EXPONENT, number("d", size / 8), ...halves);
  return {
    kind: `rsa:${size}`,
    publicKey: sequence(sequence(oid(RSA), NULL), bits(sequence(modulus, EXPONENT))),
    secret,
  };
}

function newEc(curve: Curve, seed: string): PrivateKey {
  const { id, bytes } = CURVES[curve];
  // An uncompressed point.
  const point = [4, ...noise(`${seed}/point`, 2 * bytes)];
  const secret = sequence(
    integer(1),
    octets(noise(`${seed}/d`, bytes)),
    element(TAG.parts, oid(id)),
    element(TAG.parts + 1, bits(point)),
  );
  return { kind: `ec:${curve}`, publicKey: sequence(sequence(oid(EC), oid(id)), bits(point)), secret };
}

/** Encodes a key as PEM, in the format of `openssl genrsa` or `openssl ecparam -genkey`. */
export function keyText({ kind, secret }: PrivateKey): string {
  if (kind.startsWith("ec")) return pemText("EC PRIVATE KEY", secret);
  return pemText("PRIVATE KEY", sequence(integer(0), sequence(oid(RSA), NULL), octets(secret)));
}

/** The signature algorithm for a signer's key type. */
export const signatureAlgorithm = (signer: Bytes): Bytes =>
  isRsa(signer) ? sequence(oid(SHA256_WITH_RSA), NULL) : sequence(oid(ECDSA_WITH_SHA256));

const isRsa = (publicKey: Bytes): boolean => publicKey.join().includes(oid(RSA).join());

/** Appends a signature to `body`. `signer` is the signer's public key. */
export function signed(body: Bytes, signer: Bytes): Bytes {
  const mark = noise(`${signer.join()} ${body.join()}`, 256);
  const half = (from: number): Bytes => integer(1, ...mark.slice(from, from + 31));
  return sequence(body, signatureAlgorithm(signer), bits(isRsa(signer) ? mark : sequence(half(0), half(31))));
}

/** Generates pseudorandom bytes from a seed. */
function noise(seed: string, length: number): number[] {
  const [a, b] = twoHashes(seed);
  return Array.from({ length }, (_, i) => {
    let x = a + Math.imul(i + 1, 0x9e3779b9);
    x = Math.imul(x ^ (x >>> 16) ^ b, 0x21f0aaad);
    x = Math.imul(x ^ (x >>> 15), 0x735a2d97);
    return (x >>> 15) & 255;
  });
}
