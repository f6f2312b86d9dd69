/** A machine's chain that hides pods behind its own address, but from those in some ranges. It goes with the power. */
import { addressBits, isWithin, parseCidr } from "../../../api/notation/cidr";
import type { Host } from "../../../kernel/host";

/** As kube-proxy's are, beside which it is listed. */
interface Rule {
  readonly chain: string;
  readonly destination?: string;
  readonly comment: string;
  readonly when?: string;
  readonly jump: string;
}

const listed = new WeakMap<NonNullable<Host["masks"]>, readonly Rule[]>();

/** As iptables lists it. */
export const masqueradeOn = ({ masks }: Host): readonly Rule[] => (masks && listed.get(masks)) ?? [];

/** From now on new connections go by this chain. */
export function masquerade(host: Host, chain: string, spared: readonly string[]): void {
  const blocks = spared.flatMap((cidr) => parseCidr(cidr) ?? []);
  host.masks = (ip) => !blocks.some((block) => isWithin(addressBits(ip) ?? "", block));
  const rule = (comment: string, jump: string): Rule => ({
    chain,
    comment: `ip-masq-agent: ${comment}`,
    jump,
  });
  listed.set(host.masks, [
    {
      ...rule(
        `ensure nat POSTROUTING directs all non-LOCAL destination traffic to our custom ${chain} chain`,
        chain,
      ),
      chain: "POSTROUTING",
      when: "-m addrtype ! --dst-type LOCAL",
    },
    ...spared.map((destination) => ({
      ...rule("local traffic is not subject to MASQUERADE", "RETURN"),
      destination,
    })),
    rule("outbound traffic is subject to MASQUERADE (must be last in chain)", "MASQUERADE --random-fully"),
  ]);
}
