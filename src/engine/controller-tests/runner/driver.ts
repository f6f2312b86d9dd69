/** Advances a cluster and changes its objects. It uses only commands, so the history replays. */
import { assert } from "../../../shared/assert";
import { applyMergePatch } from "../../../shared/data/merge-patch";
import { at, recordsIn, textIn } from "../../../shared/data/record";
import { isApiObject } from "../../../kubernetes/api/objects/meta";
import type { ApiObject } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import type { HttpRequestSpec } from "../../../cluster/commands";
import { memberOf } from "../../../cluster/components/member-of";
import type { WorkstationResponse } from "../../../cluster/machines/workstation";
import { MINUTE, MS, SECOND, type Micros } from "../../../machine/kernel/time";
import type { InputError } from "../results";
import { describeObject, objectId, StoreLog, type StoredChange } from "./store-log";

/** Yields regularly, so that the caller can interleave other work. */
export type Steps<Result = void> = Generator<void, Result, undefined>;

export class InvalidInput extends Error {
  readonly reason: InputError;

  constructor(reason: InputError) {
    super(JSON.stringify(reason));
    this.reason = reason;
  }
}

interface Listener {
  readonly onChange: (change: StoredChange) => void;
  /** Called once per `TICK` while waiting. Throws to end the run. */
  readonly onTick: () => void;
}

const TICK: Micros = 250 * MS;
/** A new CustomResourceDefinition takes a moment to appear in discovery. */
const DISCOVERY_ATTEMPTS = 3;

export class Driver {
  readonly cluster: Cluster;
  readonly store: StoreLog;
  /** The samples as the test last wrote them, by `objectId`. Goals use these, since the controller can edit etcd. */
  readonly declared = new Map<string, ApiObject>();
  readonly deletedUids = new Set<string | undefined>();
  readonly #listener: Listener;
  readonly #discovery = new Map<string, readonly Record<string, unknown>[]>();

  constructor(cluster: Cluster, listener: Listener) {
    const [etcd] = cluster.machines.masters.map(memberOf);
    assert(etcd !== undefined, "etcd runs after the boot");
    this.cluster = cluster;
    this.store = new StoreLog(etcd);
    this.#listener = listener;
  }

  get now(): Micros {
    return this.cluster.kernel.now;
  }

  /** Runs until `isDone`, which is called after each instant and so must be cheap. False on timeout. */
  *wait(timeout: Micros, isDone: () => boolean = () => false): Steps<boolean> {
    const { kernel } = this.cluster;
    const deadline = kernel.now + timeout;
    while (kernel.now < deadline && !isDone()) {
      const end = Math.min(deadline, kernel.now + TICK);
      do {
        kernel.runUntil(Math.min(kernel.nextTime() ?? end, end));
        this.store.catchUp(kernel.now, this.#listener.onChange);
      } while (kernel.now < end && !isDone());
      this.#listener.onTick();
      yield;
    }
    return isDone();
  }

  /** Creates objects, or patches those that exist. */
  *apply(manifests: readonly ApiObject[]): Steps {
    for (const body of manifests) {
      let response = yield* this.#request({ method: "POST", path: yield* this.collectionPath(body), body });
      if (response.status === 409) response = yield* this.patch(body, body);
      if (response.status >= 200 && response.status < 300) continue;
      const message = response.error || textIn(response.body, "message");
      throw new InvalidInput({ key: "rejected", values: { object: describeObject(body), message } });
    }
  }

  /** Like `apply`, for objects that the goal refers to. */
  *declare(manifests: readonly ApiObject[]): Steps {
    for (const manifest of manifests) {
      this.declared.set(objectId(manifest), manifest);
      yield* this.apply([manifest]);
    }
  }

  *patch(object: ApiObject, body: object): Steps<WorkstationResponse> {
    const id = objectId(object);
    const patched = this.declared.has(id) && applyMergePatch(this.declared.get(id), body);
    if (isApiObject(patched)) this.declared.set(id, patched);
    const headers = { "content-type": "application/merge-patch+json" };
    return yield* this.#request({ method: "PATCH", path: yield* this.#path(object), headers, body });
  }

  /** Changes single items of a list, such as conditions or finalizers. `declared` stays as it is. */
  *strategicPatch(object: ApiObject, body: object, subresource?: "status"): Steps {
    const path = `${yield* this.#path(object)}${subresource ? `/${subresource}` : ""}`;
    const headers = { "content-type": "application/strategic-merge-patch+json" };
    yield* this.#request({ method: "PATCH", path, headers, body });
  }

  *delete(object: ApiObject, propagationPolicy?: "Foreground"): Steps {
    this.declared.delete(objectId(object));
    this.deletedUids.add(this.store.get(object)?.metadata.uid ?? "");
    const query = propagationPolicy ? `?propagationPolicy=${propagationPolicy}` : "";
    yield* this.#request({ method: "DELETE", path: `${yield* this.#path(object)}${query}` });
  }

  *#path(object: ApiObject): Steps<string> {
    return `${yield* this.collectionPath(object)}/${encodeURIComponent(object.metadata.name ?? "")}`;
  }

  /** Throws `InvalidInput` if the API server does not serve the kind. */
  *collectionPath({ apiVersion, kind, metadata }: ApiObject): Steps<string> {
    const path = `/${apiVersion.includes("/") ? "apis" : "api"}/${apiVersion}`;
    for (let attempt = 0; ; attempt++) {
      const resource = this.#discovery
        .get(path)
        ?.find((entry) => entry["kind"] === kind && !textIn(entry, "name").includes("/"));
      const scope = `/namespaces/${encodeURIComponent(metadata.namespace || "default")}`;
      if (resource)
        return `${path}${resource["namespaced"] === true ? scope : ""}/${textIn(resource, "name")}`;
      if (attempt === DISCOVERY_ATTEMPTS)
        throw new InvalidInput({ key: "unknown-kind", values: { kind, apiVersion } });
      yield* this.wait(attempt * SECOND);
      const { body } = yield* this.#request({ method: "GET", path });
      this.#discovery.set(path, recordsIn(at(body, "resources")));
    }
  }

  *#request(request: HttpRequestSpec): Steps<WorkstationResponse> {
    const id = `controller-test-${this.cluster.history.entries.length + 1}`;
    const responses: WorkstationResponse[] = [];
    this.cluster.onResponse(id, (response) => void responses.push(response));
    this.cluster.apply({ type: "http", id, request });
    yield* this.wait(MINUTE, () => responses.length > 0);
    return responses[0] ?? { status: 0, headers: {}, body: undefined, error: "the request timed out" };
  }
}
