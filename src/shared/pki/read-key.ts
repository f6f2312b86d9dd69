/** Parses PEM private keys in openssl's current and legacy formats. */
import { bits, element, integer, NULL, oid, sequence, TAG, type Bytes } from "./der";
import { bitsOf, contentOf, elementsIn, Malformed, oidOf, partsOf } from "./der-reader";
import { CURVES, EC, RSA, type Curve, type PrivateKey } from "./keys";
import { readBlock } from "./read-pem";

/** Undefined if the text holds no private key, or one of a kind that is not simulated. */
export const readKey = (text: string): PrivateKey | undefined =>
  readBlock(text, ["PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY"], (bytes, label) => {
    if (label !== "PRIVATE KEY") return label.startsWith("RSA") ? rsaKey(bytes) : ecKey(bytes, undefined);
    const [, algorithm, held] = partsOf(elementsIn(bytes)[0]);
    const [id, curve] = partsOf(algorithm);
    const secret = contentOf(held, TAG.octets);
    if (oidOf(id) === RSA) return rsaKey(secret);
    if (oidOf(id) !== EC) throw new Malformed("an algorithm that is not simulated");
    return ecKey(secret, oidOf(curve));
  });

function rsaKey(secret: Bytes): PrivateKey {
  const [, modulus, exponent] = partsOf(elementsIn(secret)[0]);
  const number = contentOf(modulus, TAG.integer);
  const size = 8 * (number[0] === 0 ? number.length - 1 : number.length);
  const point = sequence(element(TAG.integer, number), integer(...contentOf(exponent, TAG.integer)));
  return { kind: `rsa:${size}`, publicKey: sequence(sequence(oid(RSA), NULL), bits(point)), secret };
}

function ecKey(secret: Bytes, named: string | undefined): PrivateKey {
  const parts = partsOf(elementsIn(secret)[0]);
  const inside = (tag: number): Bytes | undefined => parts.find((part) => part.tag === tag)?.content;
  const curve = named ?? oidOf(elementsIn(inside(TAG.parts) ?? [])[0]);
  const point = bitsOf(elementsIn(inside(TAG.parts + 1) ?? [])[0]);
  const name = (Object.keys(CURVES) as Curve[]).find((known) => CURVES[known].id === curve);
  if (name === undefined) throw new Malformed("a curve that is not simulated");
  return {
    kind: `ec:${name}`,
    publicKey: sequence(sequence(oid(EC), oid(curve)), bits(point)),
    secret,
  };
}
