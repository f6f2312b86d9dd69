/** Checks certificate validity periods, with Go's error messages (`crypto/x509/verify.go`). */
import { X509_ERROR } from "../kubernetes/messages";
import { decodeBase64, fromUtf8 } from "../encoding/base64";
import { daysFromCivil } from "../time/civil";
import { formatTime } from "../time/time";
import { certificateFor } from "../http/http";
import { BACKDATE, EPOCH_SECONDS, YEAR } from "./authorities";
import type { Validity } from "./certificate";
import { TAG, type Bytes } from "./der";
import { elementsIn, Malformed, partsOf, type Element } from "./der-reader";
import { readBlock } from "./read-pem";

/** The validity period of kubeadm's initial certificates. */
export const FIRST_YEAR: Validity = { notBefore: EPOCH_SECONDS - BACKDATE, notAfter: EPOCH_SECONDS + YEAR };

/** The TBSCertificate fields, starting at the serial number. */
export function fieldsOf(bytes: Bytes): Element[] {
  const parts = partsOf(partsOf(elementsIn(bytes)[0])[0]);
  // Version 1 certificates omit the version field.
  return parts[0]?.tag === TAG.parts ? parts.slice(1) : parts;
}

export function validityIn(field: Element | undefined): Validity {
  const [notBefore = 0, notAfter = 0] = partsOf(field).map(secondsOf);
  return { notBefore, notAfter };
}

function secondsOf({ tag, content }: Element): number {
  const text = fromUtf8(content) ?? "";
  const digits = tag === TAG.utcTime ? `${text < "5" ? "20" : "19"}${text}` : text;
  const [, year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] =
    /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)/.exec(digits)?.map(Number) ?? [];
  if (year === 0) throw new Malformed(`${text} is no time`);
  return daysFromCivil(year, month, day) * 86_400 + hour * 3600 + minute * 60 + second;
}

/** Undefined if the text holds no certificate. */
export const readValidity = (text: string): Validity | undefined =>
  readBlock(text, ["CERTIFICATE"], (bytes) => validityIn(fieldsOf(bytes)[3]));

/** The validity of a kubeconfig's client certificate. The file is a string only if it has been rewritten. */
export function clientValidity(kubeconfig: unknown): Validity {
  const data = typeof kubeconfig === "string" && /client-certificate-data: (\S+)/.exec(kubeconfig)?.[1];
  return readValidity(decodeBase64(data || "") ?? "") ?? FIRST_YEAR;
}

/** Converts Unix seconds to virtual microseconds. */
export const fromUnix = (seconds: number): number => (seconds - EPOCH_SECONDS) * 1_000_000;

/** Returns an error if the time is outside the validity period. */
export function validityError(
  { notBefore = -Infinity, notAfter = Infinity }: Partial<Validity>,
  now: number,
): string | undefined {
  const isEarly = now < fromUnix(notBefore);
  if (!isEarly && now <= fromUnix(notAfter)) return undefined;
  const limit = `${isEarly ? "before" : "after"} ${formatTime(fromUnix(isEarly ? notBefore : notAfter))}`;
  return `${X509_ERROR}certificate has expired or is not yet valid: current time ${formatTime(now)} is ${limit}`;
}

/** Verifies a server certificate's validity period against the client's clock. */
export function verifyDates(certificate: unknown, client: { readonly wallTime: number }): string | undefined {
  if (certificate === undefined) return undefined;
  const why = validityError(certificateFor(certificate), client.wallTime);
  return why && `tls: failed to verify certificate: ${why}`;
}
