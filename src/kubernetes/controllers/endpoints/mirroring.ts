/**
 * Mirrors the Endpoints of selectorless Services to EndpointSlices, because kube-proxy and DNS read only slices
 * (`pkg/controller/endpointslicemirroring`).
 */
import { longHash } from "../../../shared/encoding/hash";
import { deepEqual } from "../../../shared/data/deep-equal";
import { endpointSlices, SERVICE_NAME_LABEL } from "../../api/kinds/endpoint-slice";
import { endpoints, SKIP_MIRROR } from "../../api/kinds/endpoints";
import { services } from "../../api/kinds/service";
import { controllerRef, isDeleting, objectKey, splitKey } from "../../api/objects/meta";
import type { ApiObject, Draft, Endpoints, EndpointSlice } from "../../api/types";
import { isNotFound } from "../../client/transport-error";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import type { SyncError } from "../framework/engine";
import { ensureCreated } from "../framework/ensure";
import type { Controller } from "../table";
import { MANAGED_BY_LABEL } from "./endpointslice";
import { serviceEngine } from "./service-engine";

const NAME = "endpointslice-mirroring-controller";
const MANAGER = "endpointslicemirroring-controller.k8s.io";
const BY_ENDPOINTS = "mirrored";
/** `--mirroring-max-endpoints-per-subset` */
const MAX_ENDPOINTS_PER_SUBSET = 1000;

/** The key of the Endpoints that a slice mirrors, if this controller manages it. */
function sourceOf({ metadata: { labels, namespace } }: EndpointSlice): string | undefined {
  return labels?.[MANAGED_BY_LABEL] === MANAGER ? `${namespace}/${labels[SERVICE_NAME_LABEL]}` : undefined;
}

/** Builds one slice per subset and address family. Deterministic names prevent duplicates. */
function slicesOf(source: Endpoints): readonly Draft<EndpointSlice>[] {
  const { name, namespace, uid } = source.metadata;
  const labels = { ...source.metadata.labels, [SERVICE_NAME_LABEL]: name, [MANAGED_BY_LABEL]: MANAGER };
  const ownerReferences = [controllerRef(source)];
  return (source.subsets ?? []).flatMap(({ addresses = [], notReadyAddresses = [], ports = [] }, at) => {
    const all = [...addresses, ...notReadyAddresses]
      .slice(0, MAX_ENDPOINTS_PER_SUBSET)
      .map(({ ip, ...more }, i) => ({
        addresses: [ip],
        conditions: { ready: i < addresses.length },
        ...more,
      }));
    return (["IPv4", "IPv6"] as const).flatMap((addressType) => {
      const own = all.filter((one) => one.addresses[0]?.includes(":") === (addressType === "IPv6"));
      if (own.length === 0) return [];
      const end = longHash(`${uid} ${at} ${addressType}`, 1).slice(0, 5);
      return {
        apiVersion: "discovery.k8s.io/v1",
        kind: "EndpointSlice",
        metadata: { name: `${name}-${end}`, generateName: `${name}-`, namespace, labels, ownerReferences },
        addressType,
        ports: ports.map((port) => ({ name: "", ...port })),
        endpoints: own,
      };
    });
  });
}

export function mirroringController(context: ControllerContext): Controller {
  const client = context.client(NAME);
  const sources = context.informers.informer(endpoints);
  const owners = context.informers.informer(services);
  const slices = context.informers.informer(endpointSlices);
  slices.index(BY_ENDPOINTS, sourceOf);

  function wantedOf(key: string): readonly Draft<EndpointSlice>[] {
    const [source, service] = [sources.get(key), owners.get(key)];
    if (source === undefined || service === undefined) return [];
    const selects = Object.keys(service.spec.selector ?? {}).length > 0;
    return selects || source.metadata.labels?.[SKIP_MIRROR] === "true" ? [] : slicesOf(source);
  }

  function* write(draft: Draft<EndpointSlice>, namespace: string, known?: EndpointSlice): Task<SyncError> {
    if (known === undefined) return yield* ensureCreated(client, endpointSlices, namespace, draft);
    const metadata = { ...known.metadata, labels: { ...draft.metadata.labels } };
    const next = { ...known, metadata, ports: draft.ports ?? [], endpoints: draft.endpoints };
    if (deepEqual(next, known)) return undefined;
    const written = yield* client.update(endpointSlices, next);
    return written.ok ? undefined : written.error;
  }

  function* sync(key: string): Task<SyncError> {
    const there = new Map(slices.byIndex(BY_ENDPOINTS, key).map((one) => [one.metadata.name, one]));
    const { namespace } = splitKey(key);
    const source = sources.get(key);
    for (const draft of wantedOf(key)) {
      const { name = "" } = draft.metadata;
      // Do not recreate a slice: the garbage collector may be waiting for the last one to be deleted.
      if (source !== undefined && isDeleting(source) && !there.has(name)) continue;
      const failed = yield* write(draft, namespace, there.get(name));
      if (failed !== undefined) return failed;
      there.delete(name);
    }
    for (const name of there.keys()) {
      const gone = yield* client.delete(endpointSlices, namespace, name);
      if (!gone.ok && !isNotFound(gone.error)) return gone.error;
    }
    return undefined;
  }

  const engine = serviceEngine(context.process, NAME, sync);
  const waking = <T extends ApiObject>(keyOf: (obj: T) => string | undefined) => {
    const wake = (obj: T): void => {
      const key = keyOf(obj);
      if (key !== undefined) engine.queue.add(key);
    };
    return { onAdd: wake, onUpdate: (_old: T, obj: T) => wake(obj), onDelete: wake };
  };
  sources.addHandler(waking(objectKey));
  owners.addHandler(waking(objectKey));
  slices.addHandler(waking(sourceOf));
  return { engine, start: () => engine.start([sources.synced, owners.synced, slices.synced]) };
}
