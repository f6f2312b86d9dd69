/** IP addresses and CIDR blocks as bit strings: a block contains an address if its bits are a prefix of it. */

/** Whether a string is a canonical IPv4 address or a plausible IPv6 address. */
export function isIp(text: string): boolean {
  if (text.includes(":")) return isIpv6(text);
  const parts = text.split(".");
  return parts.length === 4 && parts.every((p) => /^(?:0|[1-9]\d*)$/.test(p) && Number(p) <= 255);
}

/** Accepts up to eight groups of one to four hex digits, with at most one `::`. */
function isIpv6(text: string): boolean {
  const halves = text.split("::");
  if (halves.length > 2) return false;
  let groups = 0;
  for (const half of halves) {
    if (half === "") continue;
    for (const group of half.split(":")) {
      if (group === "" || group.length > 4) return false;
      for (const c of group) if (!"0123456789abcdefABCDEF".includes(c)) return false;
      groups++;
    }
  }
  return halves.length === 2 ? groups < 8 : groups === 8;
}

const binary = (value: number, width: number): string => value.toString(2).padStart(width, "0");

/** Returns 32 or 128 bits; undefined for an invalid address. */
export function addressBits(ip: string): string | undefined {
  if (!isIp(ip)) return undefined;
  if (!ip.includes(":")) return ip.split(".", 4).reduce((bits, part) => bits + binary(Number(part), 8), "");
  const [head = [], tail = []] = ip.split("::", 2).map((half) => half.split(":").filter(Boolean));
  const zeros = Array.from({ length: 8 - head.length - tail.length }, () => "0");
  return [...head, ...zeros, ...tail].reduce((bits, group) => bits + binary(parseInt(group, 16), 16), "");
}

export interface Block {
  /** The address length in bits. */
  readonly width: number;
  /** The network prefix bits. */
  readonly prefix: string;
}

/** Parses a CIDR such as `10.9.8.0/24`, ignoring host bits; undefined if invalid. */
export function parseCidr(text: string): Block | undefined {
  const [ip = "", length = ""] = text.split("/", 2);
  const bits = addressBits(ip);
  if (bits === undefined || !/^\d{1,3}$/.test(length) || Number(length) > bits.length) return undefined;
  return text === `${ip}/${length}`
    ? { width: bits.length, prefix: bits.slice(0, Number(length)) }
    : undefined;
}

export const isWithin = (bits: string, { width, prefix }: Block): boolean =>
  bits.length === width && bits.startsWith(prefix);

/** Whether `inner` is a strict subset of `outer`. */
export const isPartOf = (inner: Block, outer: Block): boolean =>
  inner.width === outer.width &&
  inner.prefix.length > outer.prefix.length &&
  inner.prefix.startsWith(outer.prefix);
