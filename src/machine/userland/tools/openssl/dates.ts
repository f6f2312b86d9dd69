import type { Validity } from "../../../../shared/pki/certificate";

/** Returns OpenSSL's error code and message for an expired or not yet valid certificate. `now` is in Unix seconds. */
export function dateError(
  { notBefore, notAfter }: Validity,
  now: number,
): readonly [number, string] | undefined {
  if (now < notBefore) return [9, "certificate is not yet valid"];
  return notAfter <= now ? [10, "certificate has expired"] : undefined;
}
