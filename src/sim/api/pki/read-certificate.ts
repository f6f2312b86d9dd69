/** What a certificate says. */
import { fromUtf8 } from "../notation/base64";
import { daysFromCivil } from "../notation/civil";
import { EXTENDED_USAGES, EXTENSIONS, KEY_USAGES, type Certificate } from "./certificate";
import { TAG, type Bytes } from "./der";
import { bitsOf, contentOf, elementsIn, Malformed, oidOf, partsOf, type Element } from "./der-reader";
import { signed } from "./keys";
import { NO_NAMES } from "./names";
import { decodeAltNames, decodeSubject } from "./read-names";
import { findBlock, readBlock } from "./read-pem";

/** Undefined if the text holds no certificate. */
export const readCertificate = (text: string): Certificate | undefined =>
  readBlock(text, ["CERTIFICATE"], (bytes) => {
    const [body] = partsOf(elementsIn(bytes)[0]);
    const parts = partsOf(body);
    // Certificates of the first version do not say so.
    if (parts[0]?.tag === TAG.parts) parts.shift();
    const [serial, , issuer, validity, subject, publicKey, ...rest] = parts;
    const [notBefore, notAfter] = partsOf(validity).map(secondsOf);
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
      notBefore: notBefore ?? 0,
      notAfter: notAfter ?? 0,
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

function secondsOf({ tag, content }: Element): number {
  const text = fromUtf8(content) ?? "";
  const digits = tag === TAG.utcTime ? `${text < "5" ? "20" : "19"}${text}` : text;
  const [, year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] =
    /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)/.exec(digits)?.map(Number) ?? [];
  if (year === 0) throw new Malformed(`${text} is no time`);
  return daysFromCivil(year, month, day) * 86_400 + hour * 3600 + minute * 60 + second;
}

/** Whether the certificate bears the signature of whoever has this public key. */
export function isSignedBy(text: string, signer: Bytes): boolean {
  const found = findBlock(text, "CERTIFICATE");
  if (found === undefined) return false;
  const [whole] = elementsIn(found.bytes);
  const [body] = partsOf(whole);
  return body !== undefined && signed(body.whole, signer).join() === whole?.whole.join();
}
