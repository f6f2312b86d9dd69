/** A network plugin's own policies, as programmed into a node's firewall, with selectors resolved to addresses. */
import { addressBits, isWithin, parseCidr } from "../notation/cidr";

/** CIDR blocks or single addresses. */
export interface Addresses {
  readonly within: readonly string[];
  readonly except?: readonly string[];
}

export interface PluginRule {
  readonly allows: boolean;
  /** The matching peers; undefined matches all. */
  readonly peers?: readonly Addresses[] | undefined;
  readonly protocol?: string | undefined;
  /** Inclusive port ranges; undefined matches all. */
  readonly ports?: readonly (readonly [number, number])[] | undefined;
  /** Regular expressions for allowed HTTP requests; undefined allows all. */
  readonly http?: readonly { readonly method: string; readonly path: string }[] | undefined;
}

/** One policy's rules for one pod and direction. The first matching rule wins. */
export interface PluginPolicy {
  /** Both are `namespace/name`. */
  readonly name: string;
  readonly pod: string;
  readonly way: "Ingress" | "Egress";
  /** Whether the policy is evaluated before NetworkPolicies. */
  readonly isEarly: boolean;
  readonly rules: readonly PluginRule[];
}

export interface Attempt {
  /** The peer's address. */
  readonly ip: string;
  readonly protocol: string;
  readonly port: number;
}

export function fitsRule({ peers, protocol, ports }: PluginRule, attempt: Attempt): boolean {
  const isIn = (text: string): boolean => {
    if (!text.includes("/")) return text === attempt.ip;
    const [bits, block] = [addressBits(attempt.ip), parseCidr(text)];
    return bits !== undefined && block !== undefined && isWithin(bits, block);
  };
  return (
    (protocol ?? attempt.protocol) === attempt.protocol &&
    (ports?.some(([first, last]) => first <= attempt.port && attempt.port <= last) ?? true) &&
    (peers?.some(({ within, except = [] }) => within.some(isIn) && !except.some(isIn)) ?? true)
  );
}
