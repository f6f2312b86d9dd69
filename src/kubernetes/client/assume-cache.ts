import { objectKey } from "../api/objects/meta";
import type { ApiObject } from "../api/types";
import type { Informer } from "./informer";

/**
 * Overlays an informer's cache with a component's own completed or intended writes until the informer catches up, so
 * that the component does not repeat them.
 */
export class AssumeCache<T extends ApiObject> {
  readonly #informer: Informer<T>;
  readonly #overlay = new Map<string, T>();

  constructor(informer: Informer<T>) {
    this.#informer = informer;
    const onObserved = (obj: T): void => {
      const key = objectKey(obj);
      const own = this.#overlay.get(key);
      if (own !== undefined && versionOf(obj) >= versionOf(own)) this.#overlay.delete(key);
    };
    informer.addHandler({
      onUpdate: (_old, obj) => onObserved(obj),
      onDelete: (obj) => this.#overlay.delete(objectKey(obj)),
    });
  }

  get(key: string): T | undefined {
    return this.#overlay.get(key) ?? this.#informer.get(key);
  }

  *values(): Generator<T> {
    for (const obj of this.#informer.values()) yield this.#overlay.get(objectKey(obj)) ?? obj;
  }

  /** Returns the informer's version, ignoring the overlay. */
  getObserved(key: string): T | undefined {
    return this.#informer.get(key);
  }

  /** Records the server's response to a write. */
  recordWrite(obj: T): T {
    const known = this.#informer.get(objectKey(obj));
    // Do not resurrect an object that is already deleted.
    if (known !== undefined && versionOf(obj) > versionOf(known)) this.#overlay.set(objectKey(obj), obj);
    return obj;
  }

  /** Records an intended write. */
  assume(obj: T): void {
    this.#overlay.set(objectKey(obj), obj);
  }

  /** Discards an assumed write. */
  forget(key: string): void {
    this.#overlay.delete(key);
  }
}

/** Returns the resourceVersion as a number. Revisions increase monotonically. */
export function versionOf(obj: ApiObject): number {
  return Number(obj.metadata.resourceVersion ?? 0);
}
