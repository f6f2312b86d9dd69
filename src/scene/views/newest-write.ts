/** Finds the newest notable write in an etcd member's store. It depends only on that store, so a replay agrees. */
import { StoredValue } from "../../kubernetes/apiserver/storage/stored-value";
import type { KeyValue, WatchEvent } from "../../kubernetes/etcd/records";
import type { EtcdView as Member } from "../../kubernetes/etcd/view";
import { isInSystemNamespace } from "../../shared/kubernetes/system-namespace";
import type { EtcdView } from "../model/hosts";
import { shortPodName } from "../pod-name";

export const HOUSEKEEPING_KEYS = /^\/registry\/(?:events|leases|masterleases)\/|^compact_rev_key$/;

type Newest = EtcdView["newest"];

/** The result for each member, with the revisions that it holds for. */
const results = new WeakMap<
  Member,
  Pick<Member, "revision" | "compactRevision"> & { readonly newest: Newest }
>();

/** Undefined for a heartbeat or an Event. A deletion has no value, so it is named by the previous one. */
function subjectOf({ kv, prevKv }: Pick<WatchEvent, "kv" | "prevKv">): Newest {
  const value = kv.value ?? prevKv?.value;
  if (!(value instanceof StoredValue) || HOUSEKEEPING_KEYS.test(kv.key)) return undefined;
  if (value === kv.value && value.write.quiet) return undefined;
  const { kind, metadata } = value.object;
  // The map hides the system pods and their workloads, too.
  if (isInSystemNamespace({ namespace: metadata.namespace ?? "" })) return undefined;
  const { name = "" } = metadata;
  return { kind, name: kind === "Pod" ? shortPodName(name) : name };
}

function newestOf(changes: readonly Pick<WatchEvent, "kv" | "prevKv">[] = []): Newest {
  const last = changes.findLast(subjectOf);
  return last && subjectOf(last);
}

/** After compaction, only the current version of each key is left to choose from. */
const newestStored = (stored: readonly KeyValue[]): Newest =>
  newestOf(stored.toSorted((a, b) => a.modRevision - b.modRevision).map((kv) => ({ kv, prevKv: undefined })));

export function newestWrite(member: Member): Newest {
  const { revision, compactRevision } = member;
  const known = results.get(member);
  const isKnown = known?.compactRevision === compactRevision && known.revision <= revision;
  if (isKnown && known.revision === revision) return known.newest;
  const newest = isKnown
    ? (newestOf(member.changesSince(known.revision + 1)) ?? known.newest)
    : (newestOf(member.changesSince(compactRevision)) ?? newestStored(member.list("/")));
  results.set(member, { revision, compactRevision, newest });
  return newest;
}
