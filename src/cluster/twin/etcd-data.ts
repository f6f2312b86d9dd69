/** Builds the data that etcd holds before its members first start. */
import { compareText } from "../../shared/text/compare";
import { formatTime } from "../../shared/time/time";
import { findKind, hubOf, storageKey } from "../../kubernetes/api/registry";
import { decodeObject } from "../../kubernetes/api/schema/decode";
import type { ApiObject } from "../../kubernetes/api/types";
import { encode, type Write } from "../../kubernetes/apiserver/storage/stored-value";
import type { StateImage } from "../../kubernetes/etcd/state-machine";

const write = (subject: string): Write => ({
  verb: "create",
  type: "create",
  subject,
  user: "",
  host: "",
  process: "",
  quiet: true,
  story: 0,
  prev: undefined,
  next: undefined,
  fact: 0,
});

/** An object as an API server would have written it. */
export function asStored(object: ApiObject, uid: string): ApiObject {
  const { apiVersion, kind } = object;
  const decoded = decodeObject(apiVersion, kind, object).object;
  const defaulted = findKind(apiVersion, kind)?.applyDefaults(decoded) ?? decoded;
  return { ...defaulted, metadata: { creationTimestamp: formatTime(0), uid, ...defaulted.metadata } };
}

/** Gives each object its own revision. Earlier revisions count as compacted. */
export function etcdData(objects: readonly ApiObject[]): StateImage {
  let revision = 1;
  const versions = objects.flatMap((object) => {
    // Drop the fields that an API server omits, or it would detect spurious changes.
    const decoded = decodeObject(object.apiVersion, object.kind, object).object;
    // An object with a spec always has a status, even an empty one.
    const plain = "spec" in decoded && !("status" in decoded) ? { ...decoded, status: {} } : decoded;
    const { namespace, name = "" } = plain.metadata;
    const kind = findKind(object.apiVersion, object.kind);
    if (kind === undefined) return [];
    const hub = hubOf(kind);
    const key = storageKey(hub, namespace, name);
    const value = encode(
      plain,
      write(`${hub.resource}/${namespace === undefined ? "" : `${namespace}/`}${name}`),
    );
    revision++;
    return [{ key, value, createRevision: revision, modRevision: revision, version: 1, lease: 0 }];
  });
  versions.sort((a, b) => compareText(a.key, b.key));
  return {
    store: { revision, compactRevision: revision, versions, history: [] },
    lessor: { lastId: 0, leases: [] },
    members: [],
  };
}
