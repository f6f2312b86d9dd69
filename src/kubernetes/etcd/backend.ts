/** The size of a member's database, against its quota. Models etcd: server/storage/quota.go, backend. */
import { isRecord } from "../../shared/data/record";
import { prefixRange } from "./records";
import type { ReplicatedBody } from "./state-machine";
import type { Store } from "./store";

const DEFAULT_QUOTA = 2 * 1024 * 1024 * 1024;
const KEY_OVERHEAD = 256;
const PAGE = 4096;

/** Database state that persists across restarts. */
interface DatabaseFile {
  /** Shrinks only on defragmentation. 0 until first needed, and nothing is measured before then. */
  size: number;
  /** The compact revision at the last defragmentation. Needed because a restart replays older states. */
  defragmented: number;
  /** Synthetic old versions, which count toward the size until this revision is compacted. */
  padding: { readonly bytes: number; readonly revision: number };
  /** The log index at which fullness was last reported. */
  reportedIndex: number;
}

const files = new WeakMap<object, DatabaseFile>();
const sizes = new WeakMap<object, number>();

/** Ignores resourceVersion, which is filled in lazily by the first reader. */
const withoutVersion = (name: string, value: unknown): unknown => (name === "resourceVersion" ? "" : value);

function valueSize(value: unknown): number {
  if (!isRecord(value)) return typeof value === "string" ? value.length : 0;
  const size = sizes.get(value) ?? JSON.stringify(value["object"] ?? value, withoutVersion).length;
  sizes.set(value, size);
  return size;
}

const bytesOf = (all: readonly { readonly key: string; readonly value?: unknown }[]): number =>
  all.reduce((sum, { key, value }) => sum + KEY_OVERHEAD + key.length + valueSize(value), 0);

/** Reads, deletions and compactions need no space. */
export const needsSpace = (body: ReplicatedBody): boolean =>
  body.method === "txn"
    ? [...body.success, ...body.failure].some(({ op }) => op === "put")
    : body.method === "leaseGrant";

export class Backend {
  /** A negative value disables the quota. */
  readonly quota: number;
  readonly file: DatabaseFile;
  readonly #store: Store;
  #counted = { revision: 0, compactRevision: -1, bytes: 0 };

  /** `data` identifies this member's data by reference. */
  constructor(store: Store, data: object, quota = 0) {
    this.#store = store;
    this.quota = quota || DEFAULT_QUOTA;
    this.file = files.get(data) ?? {
      size: 0,
      defragmented: 0,
      padding: { bytes: 0, revision: 0 },
      reportedIndex: 0,
    };
    files.set(data, this.file);
  }

  /** Based on the last measured size. */
  get isFull(): boolean {
    return this.quota > 0 && this.file.size >= this.quota;
  }

  /** Whether the current keys alone would fill the quota. */
  get outgrowsQuota(): boolean {
    const current = this.#store.range(prefixRange(""));
    return current.ok && this.quota > 0 && bytesOf(current.value.kvs) + PAGE >= this.quota;
  }

  /**
   * Grows the file to fit its content.
   * @returns the bytes in use
   */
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

  /** Fills the quota with synthetic old versions. */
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
