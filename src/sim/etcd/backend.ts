/** The size of a member's database, against its quota. Models etcd: server/storage/quota.go, backend. */
import { isRecord } from "../../shared/data/record";
import { prefixRange } from "./records";
import type { ReplicatedBody } from "./state-machine";
import type { Store } from "./store";

const DEFAULT_QUOTA = 2 * 1024 * 1024 * 1024;
const KEY_OVERHEAD = 256;
const PAGE = 4096;

/** What outlives the process. */
interface DatabaseFile {
  /** Shrinks only on defragmentation. 0 until first needed, and nothing is measured before then. */
  size: number;
  /** Compacted so far when it was defragmented: a member that starts goes through older states again. */
  defragmented: number;
  /** Old versions that are only counted, until this revision is compacted. */
  padding: { readonly bytes: number; readonly revision: number };
  /** The log index at which fullness was last reported. */
  told: number;
}

const files = new WeakMap<object, DatabaseFile>();
const sizes = new WeakMap<object, number>();

/** Whoever reads an object first fills in its version. */
const withoutVersion = (name: string, value: unknown): unknown => (name === "resourceVersion" ? "" : value);

function valueSize(value: unknown): number {
  if (!isRecord(value)) return typeof value === "string" ? value.length : 0;
  const size = sizes.get(value) ?? JSON.stringify(value["object"] ?? value, withoutVersion).length;
  sizes.set(value, size);
  return size;
}

const bytesOf = (all: readonly { readonly key: string; readonly value?: unknown }[]): number =>
  all.reduce((sum, { key, value }) => sum + KEY_OVERHEAD + key.length + valueSize(value), 0);

/** Reads, deletions and compactions need none. */
export const needsSpace = (body: ReplicatedBody): boolean =>
  body.method === "txn"
    ? [...body.success, ...body.failure].some(({ op }) => op === "put")
    : body.method === "leaseGrant";

export class Backend {
  /** Negative: none. */
  readonly quota: number;
  readonly file: DatabaseFile;
  readonly #store: Store;
  #counted = { revision: 0, compactRevision: -1, bytes: 0 };

  /** `data` identifies this member's data by reference. */
  constructor(store: Store, data: object, quota = 0) {
    this.#store = store;
    this.quota = quota || DEFAULT_QUOTA;
    this.file = files.get(data) ?? { size: 0, defragmented: 0, padding: { bytes: 0, revision: 0 }, told: 0 };
    files.set(data, this.file);
  }

  /** As far as it has been measured. */
  get isFull(): boolean {
    return this.quota > 0 && this.file.size >= this.quota;
  }

  /** Would it be full even without any old version? */
  get outgrowsQuota(): boolean {
    const live = this.#store.range(prefixRange(""));
    return live.ok && this.quota > 0 && bytesOf(live.value.kvs) + PAGE >= this.quota;
  }

  /** Lets the file grow to what it holds. @returns the bytes in use */
  measure(): number {
    const { file } = this;
    const { revision, compactRevision } = this.#store;
    const known = this.#counted;
    const news =
      known.compactRevision === compactRevision &&
      this.#store.changesSince(prefixRange(""), known.revision + 1);
    const bytes =
      news && news.ok
        ? known.bytes + bytesOf(news.value.map(({ kv }) => kv))
        : bytesOf(this.#store.image().versions);
    this.#counted = { revision, compactRevision, bytes };
    const padding = compactRevision < file.padding.revision ? file.padding.bytes : 0;
    const inUse = (Math.floor((bytes + padding) / PAGE) + 1) * PAGE;
    if (compactRevision >= file.defragmented) file.size = Math.max(file.size, inUse);
    return Math.min(inUse, file.size);
  }

  fits(body: ReplicatedBody): boolean {
    const { quota, file } = this;
    // A browser tab lacks the memory to approach the default quota through writes.
    if (quota < 0 || (quota >= DEFAULT_QUOTA && 2 * file.size < quota) || !needsSpace(body)) return true;
    this.measure();
    return file.size + (body.method === "txn" ? bytesOf(body.success) : 0) < quota;
  }

  /** As if old versions had piled up to the quota. */
  fill(): void {
    this.measure();
    const bytes = Math.max(0, this.quota - this.#counted.bytes);
    this.file.padding = { bytes, revision: this.#store.revision };
    this.measure();
  }

  defragment(): void {
    this.file.size = 0;
    this.file.defragmented = this.#store.compactRevision;
    this.measure();
  }
}
