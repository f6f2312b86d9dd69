import type { Validity } from "../../../api/pki/certificate";

/** OpenSSL's number and words for a certificate that is out of its time. `now`: seconds since 1970. */
export function dateError(
  { notBefore, notAfter }: Validity,
  now: number,
): readonly [number, string] | undefined {
  if (now < notBefore) return [9, "certificate is not yet valid"];
  return notAfter <= now ? [10, "certificate has expired"] : undefined;
}
