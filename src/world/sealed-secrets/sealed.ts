/** kubeseal's sealed values, bound to one key and one name. Realistic in format only, like all simulated keys. */
import { decodeBytes, encodeBytes } from "../kit/api";
import { bytesOfText, sha256, textIn, textOfBytes } from "../kit/shared";

export const SEALED = "sealedsecrets.bitnami.com";
/** Zero padding that gives a realistic length and verifies unsealing. */
const HEAD = 96;

/** Derives a value's sealing scope from its object's metadata. */
function labelOf(metadata: {
  readonly name?: string;
  readonly namespace?: string;
  readonly annotations?: unknown;
}): string {
  const isWide = (scope: string): boolean =>
    textIn(metadata.annotations, `${SEALED}/${scope}-wide`) === "true";
  if (isWide("cluster")) return "";
  return isWide("namespace") ? `${metadata.namespace}` : `${metadata.namespace}/${metadata.name}`;
}

function mixed(bytes: Uint8Array, certificate: string, metadata: Parameters<typeof labelOf>[0]): Uint8Array {
  let block = sha256(bytesOfText(certificate.trim() + labelOf(metadata)));
  return bytes.map((byte, i) => {
    if (i % 32 === 0) block = sha256(bytesOfText(block));
    return byte ^ Number.parseInt(block.slice((i % 32) * 2, (i % 32) * 2 + 2), 16);
  });
}

export const seal = (text: string, certificate: string, metadata: Parameters<typeof labelOf>[0]): string =>
  `AgBy${encodeBytes([...mixed(bytesOfText("\0".repeat(HEAD) + text), certificate, metadata)])}`;

/** @returns undefined if the value was sealed for a different key or name */
export function unseal(
  sealed: string,
  certificate: string,
  metadata: Parameters<typeof labelOf>[0],
): string | undefined {
  const bytes = mixed(Uint8Array.from(decodeBytes(sealed.slice(4)) ?? []), certificate, metadata);
  return bytes.length >= HEAD && bytes.subarray(0, HEAD).every((byte) => byte === 0)
    ? textOfBytes(bytes.subarray(HEAD))
    : undefined;
}
