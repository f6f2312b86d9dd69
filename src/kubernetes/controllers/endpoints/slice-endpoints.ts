import { isPodReady } from "../../api/objects/meta";
import type { Pod, Service } from "../../api/types";
import { sameEndpoint, type Endpoint, type EndpointGroup, type DesiredEndpoint } from "./endpointslice-plan";
import { isListed } from "./service-members";
import { endpointPorts, portsKey, type EndpointPort } from "./service-ports";
import { TriggerTime } from "./trigger-time";

interface Group {
  readonly ports: readonly EndpointPort[];
  /** By the pod's uid. */
  readonly endpoints: Map<string, DesiredEndpoint>;
}

/** A pod's zone; undefined while its node is unknown. */
export type ZoneOf = (pod: Pod) => { readonly zone: string | undefined } | undefined;

/** The desired endpoints of one Service, updated incrementally. */
export class SliceEndpoints {
  readonly trigger = new TriggerTime();
  /** The number of ready endpoints in the last plan. Set only while rounds are recorded. */
  planned = 0;
  readonly #groups = new Map<string, Group>();
  readonly #byPod = new Map<string, { readonly uid: string; readonly group: Group }>();

  get size(): number {
    return this.#byPod.size;
  }

  /** Returns the non-empty groups. */
  groups(): EndpointGroup[] {
    return [...this.#groups.values()].filter(({ endpoints }) => endpoints.size > 0);
  }

  clear(): void {
    this.#groups.clear();
    this.#byPod.clear();
  }

  /** Updates a pod's endpoint, or removes it if `pod` is undefined. Returns false if its node is not cached yet. */
  set(key: string, service: Service, pod: Pod | undefined, zoneOf: ZoneOf): boolean {
    const place = pod === undefined || !isListed(pod) ? undefined : zoneOf(pod);
    if (pod === undefined || place === undefined) {
      this.#remove(key);
      return pod === undefined || !isListed(pod);
    }
    const { uid } = pod.metadata;
    const ports = endpointPorts(service, pod);
    const id = portsKey(ports);
    let group = this.#groups.get(id);
    if (group === undefined) this.#groups.set(id, (group = { ports, endpoints: new Map() }));
    const before = this.#byPod.get(key);
    if (before !== undefined && (before.group !== group || before.uid !== uid)) this.#remove(key);
    const endpoint = toEndpoint(service, pod, place.zone);
    const known = group.endpoints.get(uid);
    if (known === undefined) group.endpoints.set(uid, { endpoint, foundBy: 0 });
    else if (!sameEndpoint(known.endpoint, endpoint)) known.endpoint = endpoint;
    this.#byPod.set(key, { uid, group });
    return true;
  }

  #remove(key: string): void {
    const before = this.#byPod.get(key);
    if (before === undefined) return;
    this.#byPod.delete(key);
    before.group.endpoints.delete(before.uid);
  }
}

/** A pod as an endpoint (`podToEndpoint`). */
function toEndpoint(service: Service, pod: Pod, zone: string | undefined): Endpoint {
  const serving = isPodReady(pod);
  const terminating = pod.metadata.deletionTimestamp !== undefined;
  const ready = service.spec.publishNotReadyAddresses === true || (serving && !terminating);
  const { name, namespace, uid } = pod.metadata;
  const endpoint: Endpoint = {
    addresses: [pod.status.podIP ?? ""],
    conditions: { ready, serving, terminating },
    targetRef: { kind: "Pod", namespace, name, uid },
  };
  if (pod.spec.nodeName) endpoint.nodeName = pod.spec.nodeName;
  if (zone !== undefined) endpoint.zone = zone;
  if (pod.spec.hostname && pod.spec.subdomain === service.metadata.name)
    endpoint.hostname = pod.spec.hostname;
  return endpoint;
}
