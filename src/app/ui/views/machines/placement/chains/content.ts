/** Decides which chains are drawn, and what the step has changed about their parts. */
import type { Chain } from "../../../../../../scene/disks/types";
import { displayName, namespacedKey } from "../../../../../../shared/kubernetes/namespaced-name";

type Part = "claim" | "volume" | "storage";

export interface DrawnChain {
  readonly id: string;
  /** It includes the parts that the step has removed. */
  readonly chain: Chain;
  readonly was: Chain | undefined;
  /** The pods that named the claim in the step before, and no longer do. */
  readonly formerPods: readonly string[];
  readonly changes: Readonly<Record<Part, "new" | "gone" | undefined>>;
}

const PARTS = ["claim", "volume", "storage"] as const;

function idOf({ claim, volume, storage }: Chain, part: Part): string | undefined {
  const id = { claim: claim?.uid, volume: volume?.name, storage: storage?.id }[part];
  return id && `${part} ${id}`;
}

const idsOf = (chain: Chain): string[] => PARTS.flatMap((part) => idOf(chain, part) ?? []);

const byId = (chains: readonly Chain[]): ReadonlyMap<string, Chain> =>
  new Map(chains.flatMap((chain) => idsOf(chain).map((id) => [id, chain])));

const nameOf = ({ chain: { claim, volume, storage } }: DrawnChain): string =>
  claim ? `0 ${namespacedKey(claim)}` : `1 ${volume?.name ?? storage?.name}`;

const EMPTY: Chain = { pods: [], claim: undefined, volume: undefined, storage: undefined, isBound: false };

/** A part can join another chain, as a volume does when it is bound. It is gone only if no chain has it. */
export function compareChains(now: readonly Chain[], before: readonly Chain[] | undefined): DrawnChain[] {
  const [current, earlier] = [byId(now), byId(before ?? [])];
  const compare = (is: Chain, was: Chain | undefined): DrawnChain => {
    const changeOf = (part: Part): "new" | "gone" | undefined => {
      const [id, former] = [idOf(is, part), was && idOf(was, part)];
      if (id) return before && !earlier.has(id) ? "new" : undefined;
      return former && !current.has(former) ? "gone" : undefined;
    };
    const changes = { claim: changeOf("claim"), volume: changeOf("volume"), storage: changeOf("storage") };
    const partOf = <P extends Part>(part: P): Chain[P] => (changes[part] === "gone" && was ? was : is)[part];
    const chain = { ...is, claim: partOf("claim"), volume: partOf("volume"), storage: partOf("storage") };
    const pods = new Set(is.pods);
    return {
      id: idsOf(chain)[0] ?? "",
      chain,
      was,
      formerPods: was?.pods.filter((uid) => !pods.has(uid)) ?? [],
      changes: { ...changes, ...(chain.claim && !chain.claim.status && { claim: "gone" }) },
    };
  };
  const ended = before?.filter((was) => idsOf(was).every((id) => !current.has(id))) ?? [];
  return [
    ...ended.map((was) => compare(EMPTY, was)),
    ...now.map((is) => compare(is, idsOf(is).flatMap((id) => earlier.get(id) ?? [])[0])),
  ].toSorted((a, b) => nameOf(a).localeCompare(nameOf(b), "en", { numeric: true }));
}

/**
 * At most `max` in their order. The first to be only counted are those that are in use and unchanged.
 * @param pointed the names of the claims and disks that the step points at
 */
export function listedChains(
  all: readonly DrawnChain[],
  max: number,
  pointed: readonly string[],
): readonly DrawnChain[] {
  const rank = ({ chain: { claim, storage, pods }, was, formerPods, changes }: DrawnChain): number => {
    const names = [...(claim ? [displayName(claim), namespacedKey(claim)] : []), ...(storage?.names ?? [])];
    if (names.some((name) => pointed.includes(name))) return 0;
    const isChanged = was && (was.claim?.status !== claim?.status || was.pods.length !== pods.length);
    if (isChanged || formerPods.length > 0 || PARTS.some((part) => changes[part])) return 1;
    return storage?.mounts.length ? 3 : 2;
  };
  const kept = new Set(all.toSorted((a, b) => rank(a) - rank(b)).slice(0, max));
  return all.filter((one) => kept.has(one));
}
