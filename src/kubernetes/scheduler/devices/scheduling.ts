/** Schedules pods that claim devices (`plugins/dynamicresources`). Loaded lazily. */
import { deviceClasses, resourceClaims, resourceSlices } from "../../api/kinds/device";
import {
  DELETE_PROTECTION,
  deviceClaimsOf,
  isReservedFor,
  reservedFor,
} from "../../api/objects/device-claims";
import { isDeleting, joinKey, objectKey } from "../../api/objects/meta";
import { matchesNodeSelectorTerm } from "../../api/objects/node-affinity";
import type { DeviceClass, DeviceResult, Node, Pod, ResourceClaim, ResourceSlice } from "../../api/types";
import type { Informer } from "../../client/informer";
import { AssumeCache } from "../../client/assume-cache";
import type { RestClient } from "../../client/rest-client";
import type { Task } from "../../../machine/kernel/task";
import { STORAGE } from "../framework/events";
import { Rejection, type NodeFilter } from "../framework/plugin";
import type { PodInfo } from "../pod-info";
import { DEVICES, type Reservation, type VolumeScheduling, type VolumeTools } from "../volumes/pod-volumes";
import { allocate, choicesOf, keyOf, type Offer } from "./allocator";

const no = (why: string): Rejection => new Rejection(DEVICES, "UnschedulableAndUnresolvable", why);
const ELSEWHERE = no("resourceclaim not available on the node");
const TOO_FEW = no("cannot allocate all claims");

export class DeviceScheduling implements VolumeScheduling {
  readonly #client: RestClient;
  readonly #claims: AssumeCache<ResourceClaim>;
  readonly #slices: Informer<ResourceSlice>;
  readonly #classes: Informer<DeviceClass>;

  constructor({ client, informers, queue }: VolumeTools) {
    const claimInformer = informers.informer(resourceClaims);
    this.#client = client;
    this.#claims = new AssumeCache(claimInformer);
    this.#slices = informers.informer(resourceSlices);
    this.#classes = informers.informer(deviceClasses);
    const event = { kind: STORAGE, what: "storage" } as const;
    const changed = (): void => queue.moveAll(event);
    for (const informer of [claimInformer, this.#slices, this.#classes])
      informer.addHandler({ onAdd: changed, onUpdate: changed, onDelete: changed });
  }

  #claimsOf(pod: Pod): readonly ResourceClaim[] | Rejection {
    const found: ResourceClaim[] = [];
    for (const name of new Set(deviceClaimsOf(pod).values())) {
      const key = joinKey(pod.metadata.namespace, name ?? "");
      const claim = this.#claims.get(key);
      if (claim === undefined) return no(`could not find ResourceClaim "${key}"`);
      if (isDeleting(claim)) return no(`resourceclaim "${name}" is being deleted`);
      const requests = claim.status.allocation === undefined ? choicesOf(claim).flat() : [];
      const odd = requests.find(([, one]) => this.#classes.get(one.deviceClassName ?? "") === undefined);
      if (odd !== undefined)
        return no(`request ${odd[0]}: device class ${odd[1].deviceClassName} does not exist`);
      found.push(claim);
    }
    return found;
  }

  /** Plans allocations on a node for the unallocated claims. */
  #planned(
    own: readonly ResourceClaim[],
    node: Node,
  ): ReadonlyMap<ResourceClaim, DeviceResult[]> | Rejection {
    const terms = own.map(({ status }) => status.allocation?.nodeSelector?.nodeSelectorTerms);
    if (terms.some((any) => any?.every((term) => !matchesNodeSelectorTerm(term, node)))) return ELSEWHERE;
    const offers = this.#slices
      .list()
      .filter(({ spec }) => spec.allNodes === true || spec.nodeName === node.metadata.name)
      .flatMap(({ spec: { driver = "", pool, devices = [] } }) =>
        devices.map((device): Offer => ({ driver, pool: pool?.name ?? "", device })),
      );
    const taken = [...this.#claims.values()]
      .flatMap(({ status }) => status.allocation?.devices?.results ?? [])
      .map(keyOf);
    const open = own.filter(({ status }) => status.allocation === undefined);
    return allocate(open, offers, new Set(taken), (name) => this.#classes.get(name)) ?? TOO_FEW;
  }

  #allocated(claim: ResourceClaim, results: DeviceResult[] | undefined, node: Node): ResourceClaim {
    if (results === undefined) return claim;
    const { name } = node.metadata;
    const isLocal = this.#slices
      .list()
      .some(({ spec }) => spec.nodeName === name && results.some(({ pool }) => pool === spec.pool?.name));
    const nodeSelector = {
      nodeSelectorTerms: [{ matchFields: [{ key: "metadata.name", operator: "In", values: [name] }] }],
    };
    return { ...claim, status: { allocation: { devices: { results }, ...(isLocal && { nodeSelector }) } } };
  }

  /** Writes an assumed allocation to the latest version of the claim. */
  *#write(
    { metadata: { namespace, name }, status: { allocation } }: ResourceClaim,
    pod: Pod,
  ): Task<string | undefined> {
    for (let tries = 5; ; tries--) {
      let claim = yield* this.#client.get(resourceClaims, namespace, name);
      if (claim.ok && claim.value.status.allocation === undefined) {
        const { metadata } = claim.value;
        const finalizers = [...new Set([...(metadata.finalizers ?? []), DELETE_PROTECTION])];
        claim = yield* this.#client.update(resourceClaims, {
          ...claim.value,
          metadata: { ...metadata, finalizers },
        });
      }
      if (claim.ok) {
        const next = reservedFor(
          { ...claim.value, status: { ...(allocation && { allocation }), ...claim.value.status } },
          pod,
        );
        claim = yield* this.#client.update(resourceClaims, next, { subresource: "status" });
      }
      if (claim.ok) {
        this.#claims.forget(objectKey(claim.value));
        this.#claims.recordWrite(claim.value);
        return undefined;
      }
      if (claim.error.code !== 409 || tries === 0) return claim.error.message ?? "";
    }
  }

  prepareFilter(_plugin: string, { pod }: PodInfo): NodeFilter | Rejection {
    const own = this.#claimsOf(pod);
    if (own instanceof Rejection) return own;
    return {
      check: ({ node }) => {
        const plan = node === undefined ? TOO_FEW : this.#planned(own, node);
        return plan instanceof Rejection ? plan : undefined;
      },
    };
  }

  reserve(pod: Pod, node: Node): Reservation | undefined {
    const own = this.#claimsOf(pod);
    const plan = own instanceof Rejection ? own : this.#planned(own, node);
    if (own instanceof Rejection || plan instanceof Rejection) return undefined;
    const open = own
      .filter((claim) => !isReservedFor(claim, pod))
      .map((claim) => this.#allocated(claim, plan.get(claim), node));
    // Assume the allocation immediately. The assumption must outlast the finalizer write.
    for (const claim of open)
      this.#claims.assume({
        ...claim,
        metadata: { ...claim.metadata, resourceVersion: String(Number.MAX_SAFE_INTEGER) },
      });
    return {
      bind: () => this.#bind(open, pod),
      cancel: () => undefined,
      release: () => open.forEach((claim) => this.#claims.forget(objectKey(claim))),
    };
  }

  *#bind(open: readonly ResourceClaim[], pod: Pod): Task<string | undefined> {
    for (const claim of open) {
      const problem = yield* this.#write(claim, pod);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }
}
