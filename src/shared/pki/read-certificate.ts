/** Parses X.509 certificates. */
import { EXTENDED_USAGES, EXTENSIONS, KEY_USAGES, type Certificate } from "./certificate";
import { TAG, type Bytes } from "./der";
import { bitsOf, contentOf, elementsIn, oidOf, partsOf } from "./der-reader";
import { signed } from "./keys";
import { NO_NAMES } from "./names";
import { decodeAltNames, decodeSubject } from "./read-names";
import { findBlock, readBlock } from "./read-pem";
import { fieldsOf, validityIn } from "./validity";

/** Undefined if the text holds no certificate. */
export const readCertificate = (text: string): Certificate | undefined =>
  readBlock(text, ["CERTIFICATE"], (bytes) => {
    const [serial, , issuer, validity, subject, publicKey, ...rest] = fieldsOf(bytes);
    const wrapped = rest.find(({ tag }) => tag === TAG.parts + 3);
    const extensions = new Map<string, Bytes>();
    const critical: string[] = [];
    for (const extension of wrapped === undefined ? [] : partsOf(elementsIn(wrapped.content)[0])) {
      const fields = partsOf(extension);
      if (fields.length > 2) critical.push(oidOf(fields[0]));
      extensions.set(oidOf(fields[0]), contentOf(fields.at(-1), TAG.octets));
    }
    const named = extensions.get(EXTENSIONS.altNames);
    const constraints = extensions.get(EXTENSIONS.constraints);
    return {
      serial: contentOf(serial, TAG.integer)
        .map((byte) => byte.toString(16).padStart(2, "0"))
        .join(""),
      issuer: decodeSubject(issuer),
      subject: decodeSubject(subject),
      ...validityIn(validity),
      publicKey: publicKey?.whole ?? [],
      isAuthority: constraints !== undefined && partsOf(elementsIn(constraints)[0])[0]?.content[0] === 255,
      usages: usagesIn(extensions),
      names: named === undefined ? NO_NAMES : decodeAltNames(named),
      critical,
    };
  });

function usagesIn(extensions: ReadonlyMap<string, Bytes>): string[] {
  const flags = extensions.get(EXTENSIONS.keyUsage);
  const bytes = flags === undefined ? [] : bitsOf(elementsIn(flags)[0]);
  const extended = extensions.get(EXTENSIONS.extendedKeyUsage);
  const ids = extended === undefined ? [] : partsOf(elementsIn(extended)[0]).map(oidOf);
  return [
    ...KEY_USAGES.filter((_, bit) => ((bytes[bit >> 3] ?? 0) & (128 >> (bit & 7))) !== 0),
    ...Object.entries(EXTENDED_USAGES).flatMap(([usage, id]) => (ids.includes(id) ? [usage] : [])),
  ];
}

/** Verifies a certificate's signature against a public key. */
export function isSignedBy(text: string, signer: Bytes): boolean {
  const found = findBlock(text, "CERTIFICATE");
  if (found === undefined) return false;
  const [whole] = elementsIn(found.bytes);
  const [body] = partsOf(whole);
  return body !== undefined && signed(body.whole, signer).join() === whole?.whole.join();
}
