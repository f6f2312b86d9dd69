import { NO_END } from "./client/wire";
import { assert } from "../../shared/assert";
import type { KeyRange, KeyValue } from "./records";

/** A key and its uncompacted versions. */
export interface KeyRecord {
  readonly key: string;
  /** The newest version; a tombstone when the key is deleted. */
  current: KeyValue;
  /** Older versions, oldest first. */
  older: KeyValue[] | undefined;
}

/** Leaves split above this size, which keeps array insertion cheap. */
const LEAF_SIZE = 128;

/**
 * Indexes keys in a map and in a list of sorted leaves (a two-level B-tree). A range scan costs two binary searches
 * plus its output. Models etcd: mvcc/index.go.
 */
export class KeyIndex {
  readonly #byKey = new Map<string, KeyRecord>();
  readonly #leaves: KeyRecord[][] = [];

  get size(): number {
    return this.#byKey.size;
  }

  get(key: string): KeyRecord | undefined {
    return this.#byKey.get(key);
  }

  /** Inserts a new key. */
  insert(record: KeyRecord): void {
    const { size } = this.#byKey;
    assert(this.#byKey.set(record.key, record).size > size, () => `${record.key} is in the index already`);
    if (this.#leaves.length === 0) {
      this.#leaves.push([record]);
      return;
    }
    const at = this.#leafOf(record.key);
    const leaf = this.#leaves[at] as KeyRecord[];
    leaf.splice(lowerBound(leaf, record.key), 0, record);
    if (leaf.length <= LEAF_SIZE) return;
    this.#leaves.splice(at + 1, 0, leaf.splice(leaf.length >> 1));
  }

  remove(key: string): void {
    if (!this.#byKey.delete(key)) return;
    const at = this.#leafOf(key);
    const leaf = this.#leaves[at] as KeyRecord[];
    leaf.splice(lowerBound(leaf, key), 1);
    if (leaf.length === 0) this.#leaves.splice(at, 1);
  }

  /** The records of a range, in order of their keys. Includes deleted keys. */
  scan(range: KeyRange): KeyRecord[] {
    const out: KeyRecord[] = [];
    if (range.end === "") {
      const record = this.#byKey.get(range.key);
      if (record !== undefined) out.push(record);
      return out;
    }
    if (this.#leaves.length === 0) return out;
    const open = range.end === NO_END;
    let at = this.#leafOf(range.key);
    let i = lowerBound(this.#leaves[at] as KeyRecord[], range.key);
    for (; at < this.#leaves.length; at++, i = 0) {
      const leaf = this.#leaves[at] as KeyRecord[];
      for (; i < leaf.length; i++) {
        const record = leaf[i] as KeyRecord;
        if (!open && record.key >= range.end) return out;
        out.push(record);
      }
    }
    return out;
  }

  /** Returns the index of the leaf where `key` belongs. */
  #leafOf(key: string): number {
    let low = 0;
    let high = this.#leaves.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (((this.#leaves[middle] as KeyRecord[])[0] as KeyRecord).key <= key) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}

/** The first position whose key is not below `key`. */
function lowerBound(leaf: readonly KeyRecord[], key: string): number {
  let low = 0;
  let high = leaf.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((leaf[middle] as KeyRecord).key < key) low = middle + 1;
    else high = middle;
  }
  return low;
}
