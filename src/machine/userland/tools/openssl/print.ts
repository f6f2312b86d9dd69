/** Formats keys, CSRs and certificates for `-text`. */
import { civilFromDays } from "../../../../shared/time/civil";
import { CRITICAL, EXTENSIONS, type Certificate } from "../../../../shared/pki/certificate";
import { TAG, type Bytes } from "../../../../shared/pki/der";
import { bitsOf, contentOf, elementsIn, oidOf, partsOf } from "../../../../shared/pki/der-reader";
import { RSA } from "../../../../shared/pki/keys";
import type { AltNames, Subject } from "../../../../shared/pki/names";
import { subjectText } from "../../../../shared/pki/read-names";

const DAY = 86_400;
const MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/** Formats a time such as `Dec 20 03:04:05 2026 GMT`. */
export function timeText(seconds: number): string {
  const { year, month, day } = civilFromDays(Math.floor(seconds / DAY));
  const rest = seconds % DAY;
  const clock = [rest / 3600, (rest / 60) % 60, rest % 60].map((n) => String(Math.floor(n)).padStart(2, "0"));
  return `${MONTHS[month - 1]} ${String(day).padStart(2)} ${clock.join(":")} ${year} GMT`;
}

const hex = (byte: number): string => byte.toString(16).padStart(2, "0");

/** Formats colon-separated hex, with `width` bytes per line. */
function dump(bytes: Bytes, indent: string, width: number): string {
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += width)
    lines.push(
      bytes
        .slice(at, at + width)
        .map(hex)
        .join(":"),
    );
  return lines.map((line, i) => `${indent}${line}${i < lines.length - 1 ? ":" : ""}\n`).join("");
}

export function publicKeyText(publicKey: Bytes, indent: string): string {
  const [algorithm, held] = partsOf(elementsIn(publicKey)[0]);
  const [id, curve] = partsOf(algorithm);
  const bits = bitsOf(held);
  if (oidOf(id) !== RSA) {
    const size = bits.length > 65 ? ((bits.length - 1) / 2) * 8 : 256;
    const names: Readonly<Record<string, readonly [string, string]>> = {
      "1.2.840.10045.3.1.7": ["prime256v1", "P-256"],
      "1.3.132.0.34": ["secp384r1", "P-384"],
      "1.3.132.0.35": ["secp521r1", "P-521"],
    };
    const [name = "", nist = ""] = names[oidOf(curve)] ?? [];
    return (
      `${indent}Public Key Algorithm: id-ecPublicKey\n${indent}    Public-Key: (${size} bit)\n${indent}    pub:\n` +
      `${dump(bits, `${indent}        `, 15)}${indent}    ASN1 OID: ${name}\n${indent}    NIST CURVE: ${nist}\n`
    );
  }
  const [modulus, exponent] = partsOf(elementsIn(bits)[0]).map((n) => contentOf(n, TAG.integer));
  const size = (modulus ?? []).filter((byte, i) => i > 0 || byte !== 0).length * 8;
  const e = (exponent ?? []).reduce((sum, byte) => sum * 256 + byte, 0);
  return (
    `${indent}Public Key Algorithm: rsaEncryption\n${indent}    Public-Key: (${size} bit)\n${indent}    Modulus:\n` +
    `${dump(modulus ?? [], `${indent}        `, 15)}${indent}    Exponent: ${e} (0x${e.toString(16)})\n`
  );
}

const isRsa = (publicKey: Bytes): boolean => {
  const [algorithm] = partsOf(elementsIn(publicKey)[0]);
  return oidOf(partsOf(algorithm)[0]) === RSA;
};

export function namesText({ dns, ips, emails, uris }: AltNames): string {
  return [
    ...dns.map((name) => `DNS:${name}`),
    ...ips.map((ip) => `IP Address:${ip}`),
    ...emails.map((email) => `email:${email}`),
    ...uris.map((uri) => `URI:${uri}`),
  ].join(", ");
}

const USAGES: Readonly<Record<string, string>> = {
  "digital signature": "Digital Signature",
  "content commitment": "Non Repudiation",
  "key encipherment": "Key Encipherment",
  "data encipherment": "Data Encipherment",
  "key agreement": "Key Agreement",
  "cert sign": "Certificate Sign",
  "crl sign": "CRL Sign",
};
const EXTENDED: Readonly<Record<string, string>> = {
  "server auth": "TLS Web Server Authentication",
  "client auth": "TLS Web Client Authentication",
  "code signing": "Code Signing",
  "email protection": "E-mail Protection",
  timestamping: "Time Stamping",
};

export function extensionsText(
  { usages, isAuthority, names, critical = CRITICAL }: Certificate,
  indent: string,
): string {
  const list = (table: Readonly<Record<string, string>>): string =>
    usages.flatMap((usage) => table[usage] ?? []).join(", ");
  const parts = [
    ["Key Usage", EXTENSIONS.keyUsage, list(USAGES)],
    ["Extended Key Usage", EXTENSIONS.extendedKeyUsage, list(EXTENDED)],
    ["Basic Constraints", EXTENSIONS.constraints, `CA:${isAuthority ? "TRUE" : "FALSE"}`],
    ["Subject Alternative Name", EXTENSIONS.altNames, namesText(names)],
  ] as const;
  return parts
    .filter(([, , text]) => text !== "")
    .map(
      ([title, id, text]) =>
        `${indent}X509v3 ${title}: ${critical.includes(id) ? "critical" : ""}\n${indent}    ${text}\n`,
    )
    .join("");
}

/** Formats a short serial as a number, and a long one as colon-separated hex. */
function serialText(serial: string): string {
  const digits = serial.replace(/^(?:00)+(?=..)/, "");
  if (digits.length > 16) return `\n            ${digits.match(/../g)?.join(":") ?? ""}`;
  return ` ${BigInt(`0x${digits}`)} (0x${BigInt(`0x${digits}`).toString(16)})`;
}

export function certificateText(certificate: Certificate, whole: Bytes): string {
  const { serial, issuer, subject, notBefore, notAfter, publicKey } = certificate;
  const [, algorithm, signature] = partsOf(elementsIn(whole)[0]);
  const name =
    oidOf(partsOf(algorithm)[0]) === "1.2.840.113549.1.1.11"
      ? "sha256WithRSAEncryption"
      : "ecdsa-with-SHA256";
  return `Certificate:
    Data:
        Version: 3 (0x2)
        Serial Number:${serialText(serial)}
        Signature Algorithm: ${name}
        Issuer: ${subjectText(issuer)}
        Validity
            Not Before: ${timeText(notBefore)}
            Not After : ${timeText(notAfter)}
        Subject: ${subjectText(subject)}
        Subject Public Key Info:
${publicKeyText(publicKey, "            ")}        X509v3 extensions:
${extensionsText(certificate, "            ")}    Signature Algorithm: ${name}
    Signature Value:
${dump(bitsOf(signature), "        ", 18)}`;
}

export function requestText(subject: Subject, publicKey: Bytes, names: AltNames): string {
  const requestedNames = namesText(names);
  const algorithm = isRsa(publicKey) ? "sha256WithRSAEncryption" : "ecdsa-with-SHA256";
  const attributes =
    requestedNames === ""
      ? "        Attributes:\n            (none)\n            Requested Extensions:\n"
      : `        Attributes:\n            Requested Extensions:\n                X509v3 Subject ` +
        `Alternative Name: \n                    ${requestedNames}\n`;
  return `Certificate Request:
    Data:
        Version: 1 (0x0)
        Subject: ${subjectText(subject)}
        Subject Public Key Info:
${publicKeyText(publicKey, "            ")}${attributes}    Signature Algorithm: ${algorithm}
`;
}
