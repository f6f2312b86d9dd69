/** Tracks the watch caches that are out of service because one of their objects cannot be decrypted. */
import { klog } from "../../api/klog";
import { joinKey } from "../../api/objects/meta";
import { tooManyRequests } from "../../api/requests/status";
import type { ApiObject, Status } from "../../api/types";
import type { Process } from "../../../machine/kernel/process";
import type { Transformer } from "../storage/transformer";
import type { Cacher } from "./cacher";

/** Resources that the server's own informers must list once before it is ready. */
const INFORMED = new Set(["namespaces", "nodes", "pods", "secrets", "serviceaccounts", "services"]);

export class DecryptFailures {
  readonly #process: Process;
  readonly #transformer: Transformer;
  readonly #failed = new Map<Cacher, { readonly blocksReadiness: boolean }>();

  constructor(process: Process, transformer: Transformer) {
    this.#process = process;
    this.#transformer = transformer;
  }

  /** Whether an object is readable. Call it before the object enters the cache, so that watches end first. */
  check(cacher: Cacher, key: string, object: ApiObject, isFirstList = false): boolean {
    if (this.#transformer.readError(key, object) === undefined) return true;
    if (this.notReady(cacher)) return false;
    const { resource } = cacher.def;
    this.#failed.set(cacher, { blocksReadiness: isFirstList && INFORMED.has(resource) });
    cacher.endWatches();
    const error = `unexpected ListAndWatch error: ${this.#relistError(cacher, [object])}`;
    klog(this.#process, "E", "cacher.go:482", `cacher (${resource}): ${error}; reinitializing...`);
    return false;
  }

  /** The response of a failed cache. It recovers once all its objects are readable or gone. */
  notReady(cacher: Cacher): Status | undefined {
    if (!this.#failed.has(cacher)) return undefined;
    const error = this.#relistError(cacher, cacher.all());
    if (error !== undefined) return tooManyRequests(`storage is (re)initializing: ${error}`, 1);
    this.#failed.delete(cacher);
    return undefined;
  }

  get blocksReadiness(): boolean {
    return [...this.#failed].some(([cacher, failure]) => failure.blocksReadiness && this.notReady(cacher));
  }

  /** The error of a list that reads these objects from etcd. */
  listError({ prefix }: Cacher, objects: readonly ApiObject[]): string | undefined {
    for (const object of objects) {
      const key = prefix + joinKey(object.metadata.namespace, object.metadata.name ?? "");
      const error = this.#transformer.readError(key, object);
      if (error !== undefined) return `unable to transform key "${key}": ${error}`;
    }
    return undefined;
  }

  #relistError(cacher: Cacher, objects: readonly ApiObject[]): string | undefined {
    const error = this.listError(cacher, objects);
    return (
      error && `failed to list *${cacher.def.group.split(".")[0] || "core"}.${cacher.def.kind}: ${error}`
    );
  }
}
