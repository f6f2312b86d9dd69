/** Simulated DNS messages: one question, one answer. */

export type DnsType = "A" | "AAAA" | "CNAME" | "SRV" | "PTR" | "TXT" | "NS" | "MX" | "SOA" | "HINFO" | "ANY";

export interface DnsQuery {
  /** Fully qualified, lower case, without the final dot. */
  readonly name: string;
  /** Defaults to A. */
  readonly type?: DnsType;
  /** The number of times the query has been forwarded. */
  readonly hops?: number;
}

export interface DnsRecord {
  /** Like all names in this module, it has no trailing dot. */
  readonly name: string;
  readonly type: DnsType;
  /** An address or a name. For SRV: priority, weight, port and target. */
  readonly data: string;
  /** Belongs to the additional section. */
  readonly isExtra?: true;
}

export interface DnsAnswer {
  /** SERVFAIL: the server has not synced yet. NXDOMAIN: the name does not exist. */
  readonly code: "NOERROR" | "NXDOMAIN" | "SERVFAIL";
  readonly addresses: readonly string[];
  /** All records, if the answer has more than the queried name's addresses. */
  readonly records?: readonly DnsRecord[];
}

/** Returns the resource records of an answer. */
export function recordsOf({ addresses, records }: DnsAnswer, name: string): readonly DnsRecord[] {
  return records ?? addresses.map((data) => ({ name, type: "A", data }));
}
