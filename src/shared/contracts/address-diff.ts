/** The ready addresses of a Service, compared with those in its endpoints. */
export interface AddressDiff {
  readonly want: number;
  readonly have: number;
  /** Number of addresses on either side. */
  readonly total: number;
  /** The first few addresses, changed ones first. */
  readonly sample: readonly { readonly ip: string; readonly change: "added" | "removed" | "kept" }[];
}

const SAMPLE_SIZE = 4;

export function diffAddresses(want: readonly string[], have: readonly string[]): AddressDiff {
  const [wanted, listed] = [new Set(want), new Set(have)];
  const added = [...wanted].filter((ip) => !listed.has(ip));
  const ordered = new Set([...added, ...have.filter((ip) => !wanted.has(ip)), ...have]);
  return {
    want: want.length,
    have: have.length,
    total: ordered.size,
    sample: [...ordered]
      .slice(0, SAMPLE_SIZE)
      .map((ip) => ({ ip, change: !listed.has(ip) ? "added" : wanted.has(ip) ? "kept" : "removed" })),
  };
}
