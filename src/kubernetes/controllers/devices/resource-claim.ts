/** Creates pods' ResourceClaims from templates, and releases unused ones (`pkg/controller/resourceclaim`). */
import { resourceClaims, resourceClaimTemplates } from "../../api/kinds/device";
import { pods } from "../../api/kinds/pod";
import {
  claimsDevices,
  DELETE_PROTECTION,
  deviceClaimsOf,
  isReservedFor,
  reservedFor,
} from "../../api/objects/device-claims";
import {
  controllerRef,
  isControlledBy,
  isDeleting,
  isPodTerminal,
  joinKey,
  objectKey,
} from "../../api/objects/meta";
import type { Pod, ResourceClaim, ResourceClaimTemplate } from "../../api/types";
import type { EventRecorder } from "../../client/event-recorder";
import type { Informer } from "../../client/informer";
import type { RestClient } from "../../client/rest-client";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const NAME = "resourceclaim-controller";
const POD_CLAIM_NAME = "resource.kubernetes.io/pod-claim-name";

/** Whether none of the pod's containers will run again. */
const isDone = (pod: Pod): boolean =>
  isPodTerminal(pod) || (isDeleting(pod) && (pod.spec.nodeName ?? "") === "");

export function resourceClaimController(context: ControllerContext): Controller {
  const users = context.informers.informer(pods);
  const claims = context.informers.informer(resourceClaims);
  const templates = context.informers.informer(resourceClaimTemplates);
  const reconciler = new ClaimReconciler(context);
  // Pods and claims share the queue. If their keys collide, both are synced.
  const engine = new Engine(context.process, { name: NAME, workers: 1, sync });
  const podChanged = (pod: Pod): void => {
    if (!claimsDevices(pod)) return;
    engine.enqueue(pod);
    for (const name of deviceClaimsOf(pod).values()) {
      const claim = claims.get(joinKey(pod.metadata.namespace, name ?? ""));
      if (claim !== undefined) engine.enqueue(claim);
    }
  };
  users.addHandler({ onAdd: podChanged, onUpdate: (_old, pod) => podChanged(pod), onDelete: podChanged });
  claims.addHandler({
    onAdd: (claim) => engine.enqueue(claim),
    onUpdate: (_old, claim) => engine.enqueue(claim),
  });

  function* sync(key: string): Task<SyncError> {
    const [pod, claim] = [users.get(key), claims.get(key)];
    const failed = claim === undefined ? undefined : yield* reconciler.free(claim);
    return (
      failed ??
      (pod === undefined || isDeleting(pod) || isDone(pod) ? undefined : yield* reconciler.provide(pod))
    );
  }

  return { engine, start: () => engine.start([users.synced, claims.synced, templates.synced]) };
}

class ClaimReconciler {
  readonly #users: Informer<Pod>;
  readonly #claims: Informer<ResourceClaim>;
  readonly #templates: Informer<ResourceClaimTemplate>;
  readonly #client: RestClient;
  readonly #recorder: EventRecorder;
  /** Created claims that may not be cached yet, keyed by pod UID and pod claim name. */
  readonly #made = new Map<string, string>();

  constructor(context: ControllerContext) {
    this.#users = context.informers.informer(pods);
    this.#claims = context.informers.informer(resourceClaims);
    this.#templates = context.informers.informer(resourceClaimTemplates);
    this.#client = context.client(NAME);
    this.#recorder = context.recorder("resource_claim");
  }

  *#make(pod: Pod, called: string, templateName: string): Task<string | NonNullable<SyncError>> {
    const { namespace, name, uid } = pod.metadata;
    const known =
      this.#made.get(`${uid}/${called}`) ??
      this.#claims
        .list()
        .find((one) => isControlledBy(one, pod) && one.metadata.annotations?.[POD_CLAIM_NAME] === called)
        ?.metadata.name;
    if (known !== undefined) return known;
    const template = this.#templates.get(joinKey(namespace, templateName));
    if (template === undefined) {
      const missing = `resourceclaimtemplate.resource.k8s.io "${templateName}" not found`;
      return {
        apiVersion: "v1",
        kind: "Status",
        metadata: {},
        status: "Failure",
        code: 404,
        message: `resource claim template "${templateName}": ${missing}`,
      };
    }
    const { labels, annotations } = template.spec.metadata ?? {};
    const metadata = {
      generateName: `${name}-${called}-`,
      ownerReferences: [controllerRef(pod)],
      annotations: { ...annotations, [POD_CLAIM_NAME]: called },
      ...(labels && { labels }),
    };
    const { apiVersion, kind } = resourceClaims;
    const body = { apiVersion, kind, metadata, spec: template.spec.spec };
    const created = yield* this.#client.create(resourceClaims, namespace, body);
    if (!created.ok) return created.error;
    this.#made.set(`${uid}/${called}`, created.value.metadata.name);
    return created.value.metadata.name;
  }

  *provide(pod: Pod): Task<SyncError> {
    const { namespace, name, uid } = pod.metadata;
    const known = deviceClaimsOf(pod);
    for (const { name: called, resourceClaimTemplateName = "" } of pod.spec.resourceClaims ?? []) {
      const claim = this.#claims.get(joinKey(namespace, known.get(called) ?? ""));
      // A pod that bypassed the scheduler has no reservation yet.
      if (claim?.status.allocation !== undefined && pod.spec.nodeName && !isReservedFor(claim, pod)) {
        const written = yield* this.#client.update(resourceClaims, reservedFor(claim, pod), {
          subresource: "status",
        });
        if (!written.ok) return written.error;
      }
      if (known.get(called) !== undefined) {
        this.#made.delete(`${uid}/${called}`);
        continue;
      }
      const resourceClaimName = yield* this.#make(pod, called, resourceClaimTemplateName);
      if (typeof resourceClaimName !== "string") {
        this.#recorder.event(
          pod,
          "Warning",
          "FailedResourceClaimCreation",
          `PodResourceClaim ${called}: ${resourceClaimName.message}`,
        );
        return resourceClaimName;
      }
      const body = {
        metadata: { uid },
        status: { resourceClaimStatuses: [{ name: called, resourceClaimName }] },
      };
      const written = yield* this.#client.patch(pods, namespace, name, {
        type: "strategic",
        body,
        subresource: "status",
      });
      if (!written.ok) return written.error;
    }
    return undefined;
  }

  /** Whether a pod is deleted or finished. A cache miss is inconclusive, because the pod may be new. */
  *#hasLeft(namespace: string, { name, uid }: { name: string; uid: string }): Task<boolean> {
    const known = this.#users.get(joinKey(namespace, name));
    if (known?.metadata.uid === uid) return isDone(known);
    const found = yield* this.#client.get(pods, namespace, name);
    return found.ok ? found.value.metadata.uid !== uid : found.error.code === 404;
  }

  *free(claim: ResourceClaim): Task<SyncError> {
    const { namespace, name, finalizers = [], ownerReferences = [] } = claim.metadata;
    const { allocation, reservedFor: before = [] } = claim.status;
    const left = [];
    for (const one of before)
      if (one.resource !== "pods" || !(yield* this.#hasLeft(namespace, one))) left.push(one);
    if (left.length < before.length || (left.length === 0 && allocation !== undefined && isDeleting(claim))) {
      const status = left.length === 0 ? {} : { ...claim.status, reservedFor: left };
      const written = yield* this.#client.update(
        resourceClaims,
        { ...claim, status },
        { subresource: "status" },
      );
      if (!written.ok) return written.error;
      claim = written.value;
    }
    // The scheduler adds the finalizer just before allocating.
    const isFreed = claim.status.allocation === undefined && (allocation !== undefined || isDeleting(claim));
    if (isFreed && finalizers.includes(DELETE_PROTECTION)) {
      const metadata = {
        ...claim.metadata,
        finalizers: finalizers.filter((one) => one !== DELETE_PROTECTION),
      };
      const written = yield* this.#client.update(resourceClaims, { ...claim, metadata });
      if (!written.ok) return written.error;
    }
    // The garbage collector handles the claims of deleted pods.
    const owner = this.#users.get(
      objectKey({ ...claim, metadata: { namespace, name: ownerReferences[0]?.name ?? "" } }),
    );
    if (left.length > 0 || owner === undefined || !isControlledBy(claim, owner) || !isDone(owner))
      return undefined;
    const deleted = yield* this.#client.delete(resourceClaims, namespace, name);
    return deleted.ok || deleted.error.code === 404 ? undefined : deleted.error;
  }
}
