/** Writes the status of Gateways and routes. Each function returns whether it succeeded. */
import {
  copyWith,
  deepEqual,
  formatTime,
  gatewayClasses,
  gateways,
  GROUP,
  setCondition,
  type ApiObject,
  type Condition,
  type Gateway,
  type GatewayClass,
  type GrpcRoute,
  type HttpRoute,
  type ParentStatus,
  type ResourceDefinition,
  type Service,
} from "../kit/api";
import type { RestClient } from "../kit/client";
import type { Task } from "../kit/kernel";
import type { GatewayImplementation } from "./implementations";
import type { ListenerResult, RouteResult, Verdict } from "./translate";

type Whole = ApiObject & { readonly status?: unknown };

/** Merges verdicts into the existing conditions. */
function conditions(
  before: readonly Condition[] | undefined,
  verdicts: readonly Verdict[],
  about: ApiObject,
  now: number,
): readonly Condition[] {
  const known = (before ?? []).filter(({ type }) => verdicts.some((verdict) => verdict.type === type));
  return verdicts.reduce<readonly Condition[]>(
    (all, { type, holds, reason, message }) =>
      setCondition(all, {
        type,
        status: holds ? "True" : "False",
        reason,
        message,
        observedGeneration: about.metadata.generation ?? 1,
        lastTransitionTime: formatTime(now),
      }),
    known,
  );
}

/** Applies the implementation's messages to true conditions. */
const worded = (
  { words }: GatewayImplementation,
  of: string,
  verdicts: readonly Verdict[],
): readonly Verdict[] =>
  verdicts.map((one) => ({ ...one, message: (one.holds && words?.[`${of} ${one.type}`]) || one.message }));

function* write<T extends Whole>(
  client: RestClient,
  def: ResourceDefinition<T>,
  obj: T,
  status: object,
): Task<boolean> {
  if (deepEqual(obj.status, status)) return true;
  return (yield* client.update(def, copyWith(obj, { status }), { subresource: "status" })).ok;
}

export function* writeClassStatus(
  client: RestClient,
  maker: GatewayImplementation,
  one: GatewayClass,
): Task<boolean> {
  const valid = { type: "Accepted", holds: true, reason: "Accepted", message: "Valid GatewayClass" };
  const { now } = client.process;
  const next = conditions(one.status?.conditions, worded(maker, "class", [valid]), one, now);
  return yield* write(client, gatewayClasses, one, { ...one.status, conditions: next });
}

const KINDS = ["HTTPRoute", "GRPCRoute"].map((kind) => ({ group: GROUP, kind }));

export function* writeGatewayStatus(
  client: RestClient,
  maker: GatewayImplementation,
  gateway: Gateway,
  results: readonly ListenerResult[],
  service: Service | undefined,
  ready: number,
): Task<boolean> {
  const { now } = client.process;
  const addresses = (service?.status.loadBalancer?.ingress ?? []).map(({ ip, hostname }) =>
    ip === undefined ? { type: "Hostname", value: hostname ?? "" } : { type: "IPAddress", value: ip },
  );
  if (service?.spec.type === "ClusterIP" && maker.ownOf !== undefined)
    addresses.push({
      type: "Hostname",
      value: `${service.metadata.name}.${service.metadata.namespace}.svc.cluster.local`,
    });
  const message = "The Gateway has been scheduled by Envoy Gateway";
  const accepted = { type: "Accepted", holds: true, reason: "Accepted", message };
  const listeners = results.map(({ listener, attached, verdicts }) => {
    const before = gateway.status?.listeners?.find(({ name }) => name === listener.name);
    return {
      name: listener.name,
      attachedRoutes: attached,
      supportedKinds: KINDS,
      conditions: conditions(before?.conditions, worded(maker, "listener", verdicts), gateway, now),
    };
  });
  return yield* write(client, gateways, gateway, {
    ...(addresses.length === 0 ? {} : { addresses }),
    conditions: conditions(
      gateway.status?.conditions,
      worded(maker, "gateway", [
        accepted,
        programmed(addresses.length > 0 || service?.spec.type === "NodePort", ready),
      ]),
      gateway,
      now,
    ),
    listeners,
  });
}

function programmed(isAddressed: boolean, ready: number): Verdict {
  const type = "Programmed";
  if (!isAddressed) {
    const message = "No addresses have been assigned to the Gateway";
    return { type, holds: false, reason: "AddressNotAssigned", message };
  }
  if (ready === 0)
    return { type, holds: false, reason: "NoResources", message: "Envoy replicas unavailable" };
  const message = `Address assigned to the Gateway, ${ready}/${ready} envoy replicas available`;
  return { type, holds: true, reason: type, message };
}

/** Writes a route's status for this controller's Gateways, preserving other controllers' entries. */
export function* writeRouteStatus<T extends HttpRoute | GrpcRoute>(
  client: RestClient,
  def: ResourceDefinition<T>,
  maker: GatewayImplementation,
  route: T,
  results: readonly RouteResult[],
): Task<boolean> {
  const ownName = maker.controllerName;
  const before = route.status?.parents ?? [];
  const ours = results.map(({ parent, verdicts }): ParentStatus => {
    const known = before.find((one) => deepEqual(one.parentRef, parent));
    return {
      parentRef: parent,
      controllerName: ownName,
      conditions: conditions(known?.conditions, worded(maker, "route", verdicts), route, client.process.now),
    };
  });
  const others = before.filter(({ controllerName }) => controllerName !== ownName);
  if (ours.length === 0 && others.length === before.length) return true;
  return yield* write(client, def, route, { parents: [...others, ...ours] });
}
