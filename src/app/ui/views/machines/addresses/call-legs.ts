/** Chooses the legs to draw: those of one call, since the machines show the rules of that call's Service. */
import { NODE_RULES } from "../../../../../shared/contracts/stage-symbols";
import type { RequestPath } from "../../../core/settings/ui-store";
import { BALANCER, portEnd } from "./entrance";
import type { Packet } from "./packet";

export type Leg = RequestPath["legs"][number];

/** A packet leaves a pod, whose end is `host/pod/`, only at the start of a call. */
const startsCall = ({ from }: Leg): boolean => from.split("/").length === 3;

function ownLegs({ legs }: RequestPath, { kind, isProxied }: Packet): readonly Leg[] {
  if (kind === "response") {
    const all = legs.map((leg) => ({ ...leg, from: leg.to, to: leg.from }));
    const starts = all.flatMap((leg, at) => (at > 0 && startsCall(leg) ? at : []));
    return all.slice(0, starts[Number(isProxied)]);
  }
  const made = legs.filter(({ state }) => state !== "next");
  return [
    ...made.slice(isProxied ? 0 : Math.max(0, made.findLastIndex(startsCall))),
    ...legs.filter(({ state }) => state === "next"),
  ];
}

/** Divides the first leg at the load balancer and at the node's port. */
function entering(first: Leg | undefined, client: string, packet: Packet): readonly Leg[] {
  const { balancer, arrival, kind, hasFailed } = packet;
  const from = first?.from ?? client;
  const isAtBalancer = kind === "load-balancer" || kind === "response";
  const own = !isAtBalancer ? "done" : hasFailed ? "failed" : "current";
  const toBalancer: readonly Leg[] = balancer ? [{ from, to: BALANCER, state: own }] : [];
  if (!first || !arrival) return [...toBalancer, ...(first && !balancer ? [first] : [])];
  const port = portEnd(arrival.host);
  const toPort = { from: balancer ? BALANCER : from, to: port };
  // A packet that is lost on its way to the node ends at the port.
  if (first.to === `${arrival.host}//` && packet.match?.host !== arrival.host)
    return [...toBalancer, { ...toPort, state: balancer && isAtBalancer ? own : first.state }];
  const state = balancer ? own : first.state === "failed" ? "done" : first.state;
  return [...toBalancer, { ...toPort, state }, { ...first, from: port }];
}

/** The legs in the request's direction and order. The response takes the client's own call. */
export function callLegs(path: RequestPath, packet: Packet): readonly Leg[] {
  const { balancer, outsider, kind, isFirstCall } = packet;
  const legs = ownLegs(path, packet);
  if (!(balancer || outsider) || kind === "dns" || !isFirstCall) return legs;
  return [...entering(legs[0], `${path.stop?.trace.host}/`, packet), ...legs.slice(1)];
}

const isRules = (end: string): boolean => end.endsWith(`/${NODE_RULES}`);

/** Joins each leg to a node's rules with the leg from them, for a picture that does not draw the rules. */
export const withoutRules = (legs: readonly Leg[]): readonly Leg[] =>
  legs.flatMap((leg, at) => {
    if (isRules(leg.to)) return [];
    const first = legs.slice(0, at + 1).findLast(({ from }) => !isRules(from));
    return first ? { ...leg, from: first.from } : [];
  });
