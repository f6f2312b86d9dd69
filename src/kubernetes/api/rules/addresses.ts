/**
 * Validation of IP addresses and CIDRs (apimachinery `pkg/util/validation/ip.go`). Ambiguous forms are rejected:
 * `010.0.0.1`, `::ffff:10.0.0.1`, `10.0.0.1/24`.
 */
import type { FieldError } from "../field-error";
import { addressBits } from "../notation/cidr";

/** The prefix bits of an IPv4-mapped IPv6 address. */
const MAPPED = "0".repeat(80) + "1".repeat(16);

/** Fast path for canonical IPv4 addresses. */
const PLAIN_IPV4 = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?!$)|$)){4}$/;

interface Reading {
  /** 32 or 128 bits. */
  readonly bits: string;
  readonly leadingZeros: boolean;
}

/** Parses an address leniently; undefined if invalid. */
function read(text: string): Reading | undefined {
  const start = text.lastIndexOf(":") + 1;
  const last = text.slice(start);
  if (!last.includes(".")) {
    const bits = addressBits(text);
    return bits === undefined ? undefined : { bits, leadingZeros: false };
  }
  const plain = last.replace(/(?<!\d)0+(?=\d)/g, "");
  const leadingZeros = plain !== last;
  let bits = addressBits(plain);
  if (bits !== undefined && start > 0) {
    const groups = [bits.slice(0, 16), bits.slice(16)].map((half) => parseInt(half, 2).toString(16));
    bits = addressBits(text.slice(0, start) + groups.join(":"));
  }
  return bits === undefined ? undefined : { bits, leadingZeros };
}

export function isIpv6(text: string): boolean {
  const bits = read(text)?.bits ?? "";
  return bits.length === 128 && !bits.startsWith(MAPPED);
}

export function ipErrors(text: string): readonly string[] {
  if (PLAIN_IPV4.test(text)) return [];
  const found = read(text);
  if (found === undefined) return ["must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"];
  if (found.leadingZeros) return ["must not have leading 0s"];
  return found.bits.startsWith(MAPPED) ? ["must not be an IPv4-mapped IPv6 address"] : [];
}

/** Formats an address per RFC 5952: lowercase, with `::` for the longest run of zeros. */
function canonical(bits: string): string {
  if (bits.length === 32) return bits.replace(/.{8}/g, (byte) => `.${parseInt(byte, 2)}`).slice(1);
  const groups = bits.replace(/.{16}/g, (group) => `:${parseInt(group, 2).toString(16)}`);
  const runs = [...groups.matchAll(/(?::0(?![^:])){2,}/g)].map(([run]) => run);
  const longest = runs.reduce((best, run) => (run.length > best.length ? run : best), "");
  if (longest === "") return groups.slice(1);
  const at = groups.indexOf(longest);
  return `${groups.slice(1, at)}::${groups.slice(at + longest.length + 1)}`;
}

/** Validates an IP or CIDR in a newer field, which accepts only the canonical form. */
export function strictAddressErrors(text: string): readonly string[] {
  const [ip = "", length] = text.split("/", 2);
  const messages = length === undefined ? ipErrors(text) : cidrErrors(text);
  const form = [canonical(read(ip)?.bits ?? ""), ...(length === undefined ? [] : [length])].join("/");
  return messages.length > 0 || form === text ? messages : [`must be in canonical form ("${form}")`];
}

export function cidrErrors(text: string): readonly string[] {
  const slash = text.indexOf("/");
  const length = text.slice(slash + 1);
  const found = slash < 0 || !/^\d+$/.test(length) ? undefined : read(text.slice(0, slash));
  if (found === undefined || Number(length) > found.bits.length) {
    return ["must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"];
  }
  if (found.leadingZeros || /^0\d/.test(length)) return ["must not have leading 0s in IP or prefix length"];
  if (found.bits.startsWith(MAPPED)) return ["must not have an IPv4-mapped IPv6 address"];
  if (found.bits.slice(Number(length)).includes("1"))
    return ["must not have bits set beyond the prefix length"];
  return [];
}

/** Validates an IP that is used as a traffic destination. */
export function destinationIpErrors(text: string): readonly string[] {
  const { bits } = read(text) ?? { bits: "" };
  const begins = (v4: string, v6: string): boolean => bits.startsWith(bits.length === 32 ? v4 : v6);
  const messages: string[] = [];
  if (!bits.includes("1")) messages.push(`may not be unspecified (${text})`);
  if (begins("01111111", `${"0".repeat(127)}1`)) {
    messages.push("may not be in the loopback range (127.0.0.0/8, ::1/128)");
  }
  if (begins("1010100111111110", "1111111010")) {
    messages.push("may not be in the link-local range (169.254.0.0/16, fe80::/10)");
  }
  if (begins("111000000000000000000000", "1111111100000010")) {
    messages.push("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)");
  }
  return messages;
}

const ABOUT_NOTATION = /: must (?:be a valid (?:IP|CIDR)|not (?:have (?:leading|an IPv4|bits)|be an IPv4))/;

/**
 * Ratchets validation: drops errors for unchanged addresses, which older versions accepted.
 *
 * @param before returns the old object's errors
 */
export function withoutKeptAddresses(
  errors: FieldError[],
  before: () => readonly FieldError[],
): FieldError[] {
  if (!errors.some(({ message }) => ABOUT_NOTATION.test(message))) return errors;
  const known = new Set(before().map(({ message }) => message));
  return errors.filter(({ message }) => !ABOUT_NOTATION.test(message) || !known.has(message));
}
