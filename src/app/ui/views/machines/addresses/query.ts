/** The query of the picture of addresses. */
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import { firstPart } from "../../../../../shared/text/path";
import type { RequestOf, Scene } from "../../../../worker/protocol/protocol";
import type { Entity } from "../../../core/navigation/entity-mark";
import { listsOf, sceneOf, type ClusterState } from "../../../core/scene/cluster-store";
import { userServices } from "../../../core/scene/user-services";
import { podHosts } from "../../../core/settings/map-details";
import type { Packet } from "./packet";

const MAX_EXPANDED = 3;

const defaultService = (scene: Scene | null): string =>
  (scene && (scene.services[scene.traffic.service ?? ""] ?? userServices(scene.services)[0])?.id) ??
  "default/kubernetes";

/** The selected Service, or the first backend of a selected route. */
export function selectedService(scene: Scene | null, id: string): string | undefined {
  const view = scene?.services[id];
  return view?.backends ? view.backends[0] : view?.id;
}

/** The request's Service, else the one that was last selected or named, else the one that users call. */
export const serviceOf = (
  scene: Scene | null,
  packet: Packet | undefined,
  selected: string | undefined,
  named: string | null | undefined,
): string => packet?.service ?? selected ?? (named || defaultService(scene));

export function hostOf(entity: Entity | null, scene: Scene | null): string | undefined {
  if (entity?.kind === "pod") return scene?.pods[entity.id]?.node;
  if (entity?.kind === "symbol") return entity.id.split("/")[1];
  return entity?.kind === "host" || entity?.kind === "process" ? firstPart(entity.id) : undefined;
}

/** The machines for the users' pods, and any other Node that has such a pod or is on the request's path. */
export function nodesOf(state: ClusterState, path: readonly string[]): readonly string[] {
  const { masters, podsOf } = listsOf(state);
  const isInvolved = (id: string): boolean =>
    path.includes(id) || (podsOf[id] ?? []).some((pod) => !isInSystemNamespace(pod));
  const others = masters.filter((id) => sceneOf(state)?.hosts[id]?.node && isInvolved(id));
  return [...new Set([...others, ...podHosts(state)])];
}

interface AddressesChoice {
  readonly service: string;
  readonly nodes: readonly string[];
  /** The selection's machine. */
  readonly host: string | undefined;
  readonly packet: Packet | undefined;
}

export function addressesRequest(
  { service, nodes, host, packet }: AddressesChoice,
  at: number | undefined,
): RequestOf<"addresses"> {
  const preferred = [host ?? [], packet?.hosts ?? []].flat();
  const { match, traced } = packet ?? {};
  const options = { maxExpanded: MAX_EXPANDED, isPathOnly: packet !== undefined, match, traced };
  return { t: "addresses", query: { service, nodes, preferred, ...options, at } };
}
