/** Finds devices for claims among those that a node can reach (`k8s.io/dynamic-resource-allocation/structured`). */
import { cel } from "../../api/cel/slot";
import { Quantity } from "../../api/cel/values";
import { milliValue } from "../../api/notation/quantity";
import type { Device, DeviceClass, DeviceResult, DeviceSubRequest, ResourceClaim } from "../../api/types";

/** A device with its driver and pool. */
export interface Offer {
  readonly driver: string;
  readonly pool: string;
  readonly device: Device;
}

/** Bounds the search per node, in place of upstream's ten-second timeout. */
const MAX_ATTEMPTS = 20_000;

export const keyOf = ({ driver, pool, device }: Omit<DeviceResult, "request">): string =>
  `${driver}/${pool}/${device}`;

/** Groups values by domain. Unqualified names use the driver's domain. */
function byDomain<T>(driver: string, values: Readonly<Record<string, T>>, read: (one: T) => unknown): object {
  const found = new Map<string, object>([[driver, {}]]);
  for (const [key, one] of Object.entries(values)) {
    const [domain = "", name = ""] = key.includes("/") ? key.split("/") : [driver, key];
    found.set(domain, { ...found.get(domain), [name]: read(one) });
  }
  return Object.fromEntries(found);
}

function fits({ driver, device }: Offer, request: DeviceSubRequest, of: DeviceClass | undefined): boolean {
  const seen = {
    driver,
    attributes: byDomain(
      driver,
      device.attributes ?? {},
      (one) => one.string ?? one.int ?? one.bool ?? one.version,
    ),
    capacity: byDomain(driver, device.capacity ?? {}, ({ value = "0" }) => new Quantity(milliValue(value))),
  };
  return [...(of?.spec.selectors ?? []), ...(request.selectors ?? [])].every((selector) => {
    const result = cel
      .get()
      .value(selector.cel?.expression ?? "true", (name) => (name === "device" ? seen : undefined));
    return result.ok && result.value === true;
  });
}

/** Lists each request's alternatives in priority order, with their result names. */
export function choicesOf({ spec }: ResourceClaim): (readonly (readonly [string, DeviceSubRequest])[])[] {
  return (spec.devices?.requests ?? []).map(({ name = "", exactly, firstAvailable = [] }) =>
    exactly === undefined ? firstAvailable.map((one) => [`${name}/${one.name}`, one]) : [[name, exactly]],
  );
}

interface Pick {
  readonly claim: ResourceClaim;
  readonly request: string;
  readonly offer: Offer;
}

/** Whether the picked devices satisfy the claim's `matchAttribute` constraints. */
function agree(claim: ResourceClaim, picks: readonly Pick[]): boolean {
  return (claim.spec.devices?.constraints ?? []).every(({ requests = [], matchAttribute: name }) => {
    if (name === undefined) return true;
    const values = picks
      .filter((one) => one.claim === claim)
      .filter(
        ({ request }) => requests.length === 0 || requests.some((one) => `${request}/`.startsWith(`${one}/`)),
      )
      .map(
        ({ offer: { driver, device } }) =>
          device.attributes?.[name] ?? device.attributes?.[name.replace(`${driver}/`, "")],
      );
    return values.every(
      (value) => value !== undefined && JSON.stringify(value) === JSON.stringify(values[0]),
    );
  });
}

/**
 * @param taken the keys of already allocated devices
 * @returns undefined if any claim cannot be satisfied
 */
export function allocate(
  claims: readonly ResourceClaim[],
  offers: readonly Offer[],
  taken: ReadonlySet<string>,
  classOf: (name: string) => DeviceClass | undefined,
): ReadonlyMap<ResourceClaim, DeviceResult[]> | undefined {
  const requests = claims.flatMap((claim) =>
    choicesOf(claim).map((choices) =>
      choices.map(([request, wanted]) => {
        const fitting = offers.filter((offer) => fits(offer, wanted, classOf(wanted.deviceClassName ?? "")));
        const count = wanted.allocationMode === "All" ? Math.max(1, fitting.length) : (wanted.count ?? 1);
        const free = fitting.filter((offer) => !taken.has(keyOf({ ...offer, device: offer.device.name })));
        return { count, candidates: free.map((offer): Pick => ({ claim, request, offer })) };
      }),
    ),
  );
  let tries = 0;
  const meet = (i: number, picks: readonly Pick[]): readonly Pick[] | undefined => {
    if (i === requests.length) return picks;
    for (const { count, candidates } of requests[i] ?? []) {
      const found = choose(i, picks, candidates, count);
      if (found !== undefined) return found;
    }
    return undefined;
  };
  const choose = (
    i: number,
    picks: readonly Pick[],
    from: readonly Pick[],
    count: number,
  ): readonly Pick[] | undefined => {
    if (count <= 0) return meet(i + 1, picks);
    for (const [at, pick] of from.slice(0, Math.max(0, from.length - count + 1)).entries()) {
      if (++tries > MAX_ATTEMPTS) return undefined;
      const more = [...picks, pick];
      if (picks.some(({ offer }) => offer === pick.offer) || !agree(pick.claim, more)) continue;
      const found = choose(i, more, from.slice(at + 1), count - 1);
      if (found !== undefined) return found;
    }
    return undefined;
  };
  const picks = meet(0, []);
  const resultOf = ({ request, offer }: Pick): DeviceResult => ({
    ...offer,
    request,
    device: offer.device.name,
  });
  return (
    picks && new Map(claims.map((claim) => [claim, picks.filter((one) => one.claim === claim).map(resultOf)]))
  );
}
