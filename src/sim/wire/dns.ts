/** Simulated DNS messages: one question, one answer. */

export type DnsType = "A" | "AAAA" | "CNAME" | "SRV" | "PTR" | "TXT" | "NS" | "MX" | "SOA" | "HINFO" | "ANY";

export interface DnsQuery {
  /** Fully qualified, lower case, without the final dot. */
  readonly name: string;
  /** Default: an address. */
  readonly type?: DnsType;
  /** How many name servers have handed it on. */
  readonly hops?: number;
}

export interface DnsRecord {
  /** Without the final dot, as all names here. */
  readonly name: string;
  readonly type: DnsType;
  /** An address or a name; of SRV priority, weight, port and target. */
  readonly data: string;
  /** Belongs to the additional section. */
  readonly isExtra?: true;
}

export interface DnsAnswer {
  /** SERVFAIL: the server knows nothing yet. NXDOMAIN: there is no such name. */
  readonly code: "NOERROR" | "NXDOMAIN" | "SERVFAIL";
  readonly addresses: readonly string[];
  /** All records, if the answer has more than the queried name's addresses. */
  readonly records?: readonly DnsRecord[];
}

/** An answer as records. */
export function recordsOf({ addresses, records }: DnsAnswer, name: string): readonly DnsRecord[] {
  return records ?? addresses.map((data) => ({ name, type: "A", data }));
}
