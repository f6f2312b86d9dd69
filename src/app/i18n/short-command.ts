/** Flags whose values are too long for a caption: credentials and endpoints. */
const LONG_FLAGS =
  /(?: --(?:token|discovery-token-ca-cert-hash|certificate-key|cacert|cert|key|endpoints)[ =][^\s'"]+)+/g;

export const shortCommand = (line: string): string => line.replace(LONG_FLAGS, " …");
