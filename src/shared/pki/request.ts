/** Encodes and parses PKCS#10 certificate requests, including those from real tools. */
import { element, integer, octets, oid, sequence, TAG, type Bytes } from "./der";
import { contentOf, elementsIn, oidOf, partsOf } from "./der-reader";
import { EXTENSIONS } from "./certificate";
import { signed, type PrivateKey } from "./keys";
import { encodeAltNames, encodeSubject, NO_NAMES, type AltNames, type Subject } from "./names";
import { pemText } from "./pem";
import { decodeAltNames, decodeSubject } from "./read-names";
import { readBlock } from "./read-pem";

export interface CertificateRequest {
  readonly subject: Subject;
  /** Encoded as SubjectPublicKeyInfo. */
  readonly publicKey: Bytes;
  readonly names: AltNames;
}

const EXTENSION_REQUEST = "1.2.840.113549.1.9.14";
const LABELS = ["CERTIFICATE REQUEST", "NEW CERTIFICATE REQUEST"];

export function requestText(
  { subject, names }: Omit<CertificateRequest, "publicKey">,
  key: PrivateKey,
): string {
  const hasNames = Object.values(names).some((list: readonly string[]) => list.length > 0);
  const extensions = sequence(sequence(oid(EXTENSIONS.altNames), octets(encodeAltNames(names))));
  const attributes = hasNames ? [sequence(oid(EXTENSION_REQUEST), element(TAG.set, extensions))] : [];
  const body = sequence(integer(0), encodeSubject(subject), key.publicKey, element(TAG.parts, ...attributes));
  return pemText("CERTIFICATE REQUEST", signed(body, key.publicKey));
}

/** Undefined if the text holds no request. */
export function readRequest(text: string): CertificateRequest | undefined {
  return readBlock(text, LABELS, (bytes) => {
    const [body] = partsOf(elementsIn(bytes)[0]);
    const [, subject, publicKey, attributes] = partsOf(body);
    const requested = attributes === undefined ? [] : partsOf(attributes, TAG.parts).map((a) => partsOf(a));
    const extensions = requested
      .filter(([id]) => oidOf(id) === EXTENSION_REQUEST)
      .flatMap(([, set]) => partsOf(partsOf(set, TAG.set)[0]).map((extension) => partsOf(extension)));
    const named = extensions.find(([id]) => oidOf(id) === EXTENSIONS.altNames);
    return {
      subject: decodeSubject(subject),
      publicKey: publicKey?.whole ?? [],
      names: named === undefined ? NO_NAMES : decodeAltNames(contentOf(named.at(-1), TAG.octets)),
    };
  });
}
