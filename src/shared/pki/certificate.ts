/** Encodes X.509 certificates as PEM. */
import { utf8 } from "../encoding/base64";
import { civilFromDays } from "../time/civil";
import { element, integer, octets, oid, sequence, TAG, type Bytes } from "./der";
import { signatureAlgorithm, signed } from "./keys";
import { encodeAltNames, encodeSubject, type AltNames, type Subject } from "./names";
import { pemText } from "./pem";

/** Seconds since 1970. */
export interface Validity {
  readonly notBefore: number;
  readonly notAfter: number;
}

export interface Certificate extends Validity {
  /** Hexadecimal, two digits a byte. */
  readonly serial: string;
  readonly issuer: Subject;
  readonly subject: Subject;
  readonly publicKey: Bytes;
  /** True for a CA certificate. */
  readonly isAuthority: boolean;
  /** Key usages by their CSR names, such as `digital signature` and `client auth`. */
  readonly usages: readonly string[];
  readonly names: AltNames;
  /** The `EXTENSIONS` to mark as critical. Defaults to `CRITICAL`. */
  readonly critical?: readonly string[];
}

/** Key usages, indexed by bit number. */
export const KEY_USAGES: readonly string[] = [
  "digital signature",
  "content commitment",
  "key encipherment",
  "data encipherment",
  "key agreement",
  "cert sign",
  "crl sign",
  "encipher only",
  "decipher only",
];
export const EXTENDED_USAGES: Readonly<Record<string, string>> = {
  any: "2.5.29.37.0",
  "server auth": "1.3.6.1.5.5.7.3.1",
  "client auth": "1.3.6.1.5.5.7.3.2",
  "code signing": "1.3.6.1.5.5.7.3.3",
  "email protection": "1.3.6.1.5.5.7.3.4",
  timestamping: "1.3.6.1.5.5.7.3.8",
  "ocsp signing": "1.3.6.1.5.5.7.3.9",
};
export const EXTENSIONS = {
  keyUsage: "2.5.29.15",
  altNames: "2.5.29.17",
  constraints: "2.5.29.19",
  extendedKeyUsage: "2.5.29.37",
} as const;

/** The extensions that Go marks as critical. */
export const CRITICAL: readonly string[] = [EXTENSIONS.keyUsage, EXTENSIONS.constraints];

const YES: Bytes = [1, 1, 255];
const DAY = 86_400;
/** From this year on, times are encoded with a four-digit year. */
const LONG_YEARS = 2050;

/** Encodes a signed certificate as PEM. `signer` is the issuer's public key. */
export const writeCertificate = (certificate: Certificate, signer: Bytes): string =>
  pemText("CERTIFICATE", signed(certificateBody(certificate, signer), signer));

/** Encodes the TBSCertificate, the part that is signed. */
export function certificateBody(certificate: Certificate, signer: Bytes): Bytes {
  const { serial, issuer, subject, notBefore, notAfter, publicKey } = certificate;
  const number = (serial.match(/../g) ?? []).map((digits) => parseInt(digits, 16));
  return sequence(
    element(TAG.parts, integer(2)),
    integer(...number),
    signatureAlgorithm(signer),
    encodeSubject(issuer),
    sequence(encodeTime(notBefore), encodeTime(notAfter)),
    encodeSubject(subject),
    publicKey,
    element(TAG.parts + 3, sequence(...extensionsOf(certificate))),
  );
}

function extensionsOf({ usages, isAuthority, names, critical = CRITICAL }: Certificate): Bytes[] {
  const made: Bytes[] = [];
  const add = (id: string, value: Bytes): number =>
    made.push(sequence(oid(id), critical.includes(id) ? YES : [], octets(value)));
  const flags = KEY_USAGES.map((usage) => usages.includes(usage));
  const last = flags.lastIndexOf(true);
  if (last >= 0) {
    const bytes = Array.from({ length: (last >> 3) + 1 }, (_, i) =>
      flags.slice(8 * i, 8 * i + 8).reduce((sum, flag, bit) => (flag ? sum | (128 >> bit) : sum), 0),
    );
    add(EXTENSIONS.keyUsage, element(TAG.bits, [7 - (last & 7)], bytes));
  }
  const extended = usages.flatMap((usage) => {
    const id = EXTENDED_USAGES[usage];
    return id === undefined ? [] : [oid(id)];
  });
  if (extended.length > 0) add(EXTENSIONS.extendedKeyUsage, sequence(...extended));
  add(EXTENSIONS.constraints, isAuthority ? sequence(YES) : sequence());
  if (Object.values(names).some((list: readonly string[]) => list.length > 0))
    add(EXTENSIONS.altNames, encodeAltNames(names));
  return made;
}

function encodeTime(seconds: number): Bytes {
  const { year, month, day } = civilFromDays(Math.floor(seconds / DAY));
  const rest = seconds % DAY;
  const numbers = [month, day, Math.floor(rest / 3600), Math.floor(rest / 60) % 60, rest % 60];
  const digits = numbers.map((n) => String(n).padStart(2, "0")).join("");
  return year < LONG_YEARS
    ? element(TAG.utcTime, utf8(`${String(year % 100).padStart(2, "0")}${digits}Z`))
    : element(TAG.time, utf8(`${year}${digits}Z`));
}
