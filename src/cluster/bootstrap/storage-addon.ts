import { DEFAULT_STORAGE_CLASS, DISK_DRIVER, FOLDERS } from "../../kubernetes/api/kinds/storage-class";
import type { HttpRequestSpec } from "../commands";

/**
 * Requests that create the default StorageClass (cloud disks, or node directories without a cloud) and the
 * `local-path` class.
 */
export function storageClassRequests(cloud: boolean): readonly HttpRequestSpec[] {
  const common = {
    apiVersion: "storage.k8s.io/v1",
    kind: "StorageClass",
    reclaimPolicy: "Delete",
    volumeBindingMode: "WaitForFirstConsumer",
  };
  const defaultClass = {
    ...common,
    metadata: { name: "standard", annotations: { [DEFAULT_STORAGE_CLASS]: "true" } },
    provisioner: cloud ? DISK_DRIVER : FOLDERS,
    // Regional disks can follow their pods to other zones.
    ...(cloud && { parameters: { replication: "regional" }, allowVolumeExpansion: true }),
  };
  const headers = { "content-type": "application/json" };
  const path = "/apis/storage.k8s.io/v1/storageclasses";
  const folders = { ...common, metadata: { name: "local-path" }, provisioner: FOLDERS };
  return [defaultClass, folders].map((body) => ({ method: "POST", path, headers, body }));
}
