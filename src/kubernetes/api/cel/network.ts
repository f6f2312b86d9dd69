/** The CEL IP and CIDR libraries (apiserver `pkg/cel/library/{ip,cidr}.go`). */
import { addressBits, isWithin, parseCidr, type Block } from "../notation/cidr";
import { CelError, noOverload, text } from "./values";

/** An IP address with its original spelling. */
class Ip {
  readonly text: string;
  readonly bits: string;

  constructor(text: string, bits: string) {
    this.text = text;
    this.bits = bits;
  }
}

class Cidr {
  readonly text: string;
  readonly block: Block;

  constructor(text: string, block: Block) {
    this.text = text;
    this.block = block;
  }
}

function ipOf(value: unknown): Ip {
  if (value instanceof Ip) return value;
  const bits = addressBits(text(value));
  if (bits === undefined)
    throw new CelError(`IP Address ${JSON.stringify(value)} parse error during conversion from string`);
  return new Ip(text(value), bits);
}

function cidrOf(value: unknown): Cidr {
  if (value instanceof Cidr) return value;
  const block = parseCidr(text(value));
  if (block === undefined)
    throw new CelError(`network address parse error during conversion from string: ${text(value)}`);
  return new Cidr(text(value), block);
}

const cidr = (value: unknown): Cidr => (value instanceof Cidr ? value : noOverload());
const within =
  (...blocks: readonly string[]) =>
  (value: unknown): boolean =>
    value instanceof Ip ? blocks.some((one) => isWithin(value.bits, cidrOf(one).block)) : noOverload();

const isLocal = within("127.0.0.0/8", "::1/128");
const isLinkLocal = within("169.254.0.0/16", "fe80::/10");

/** Implements `string(…)` for IPs and CIDRs; undefined for other values. */
export const addressText = (value: unknown): string | undefined =>
  value instanceof Ip || value instanceof Cidr ? value.text : undefined;

export const NETWORK_FUNCTIONS = {
  ip: ipOf,
  isIP: (value: unknown) => addressBits(text(value)) !== undefined,
  cidr: cidrOf,
  isCIDR: (value: unknown) => parseCidr(text(value)) !== undefined,
};

export const NETWORK_METHODS = {
  containsIP: (of: unknown, ip: unknown) => isWithin(ipOf(ip).bits, cidr(of).block),
  containsCIDR(of: unknown, other: unknown) {
    const [outer, inner] = [cidr(of).block, cidrOf(other).block];
    return inner.width === outer.width && inner.prefix.startsWith(outer.prefix);
  },
  ip: (of: unknown) => ipOf(cidr(of).text.replace(/\/.*/, "")),
  prefixLength: (of: unknown) => cidr(of).block.prefix.length,
  family: (of: unknown) => ((of instanceof Ip ? of : noOverload()).bits.length === 32 ? 4 : 6),
  isUnspecified: within("0.0.0.0/32", "::/128"),
  isLoopback: isLocal,
  isLinkLocalMulticast: within("224.0.0.0/24", "ff02::/16"),
  isLinkLocalUnicast: isLinkLocal,
  isGlobalUnicast: (of: unknown) =>
    !isLocal(of) && !isLinkLocal(of) && !within("0.0.0.0/32", "::/128", "224.0.0.0/4", "ff00::/8")(of),
};
