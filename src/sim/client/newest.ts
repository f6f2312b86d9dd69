import { objectKey } from "../api/objects/meta";
import type { ApiObject } from "../api/types";
import type { Informer } from "./informer";

/**
 * Overlays an informer's cache with a component's own completed or intended writes until the informer catches up, so
 * that the component does not repeat them.
 */
export class Newest<T extends ApiObject> {
  readonly #informer: Informer<T>;
  readonly #own = new Map<string, T>();

  constructor(informer: Informer<T>) {
    this.#informer = informer;
    const told = (obj: T): void => {
      const key = objectKey(obj);
      const own = this.#own.get(key);
      if (own !== undefined && versionOf(obj) >= versionOf(own)) this.#own.delete(key);
    };
    informer.addHandler({
      onUpdate: (_old, obj) => told(obj),
      onDelete: (obj) => this.#own.delete(objectKey(obj)),
    });
  }

  get(key: string): T | undefined {
    return this.#own.get(key) ?? this.#informer.get(key);
  }

  *values(): Generator<T> {
    for (const obj of this.#informer.values()) yield this.#own.get(objectKey(obj)) ?? obj;
  }

  /** Returns the informer's version, ignoring the overlay. */
  told(key: string): T | undefined {
    return this.#informer.get(key);
  }

  /** Records the server's response to a write. */
  wrote(obj: T): T {
    const known = this.#informer.get(objectKey(obj));
    // Do not resurrect an object that is already deleted.
    if (known !== undefined && versionOf(obj) > versionOf(known)) this.#own.set(objectKey(obj), obj);
    return obj;
  }

  /** Records an intended write. */
  assume(obj: T): void {
    this.#own.set(objectKey(obj), obj);
  }

  /** Discards an assumed write. */
  forget(key: string): void {
    this.#own.delete(key);
  }
}

/** Returns the resourceVersion as a number. Revisions increase monotonically. */
export function versionOf(obj: ApiObject): number {
  return Number(obj.metadata.resourceVersion ?? 0);
}
