import { DEFAULT_STORAGE_CLASS, DISK_DRIVER, FOLDERS } from "../api/kinds/storage-class";
import type { HttpRequestSpec } from "./commands";

/**
 * The class for claims that name none: disks of the cloud, or folders on nodes where there is none. Folders are also
 * had by the name that their provisioner gives its class.
 */
export function storage(cloud: boolean): readonly HttpRequestSpec[] {
  const common = {
    apiVersion: "storage.k8s.io/v1",
    kind: "StorageClass",
    reclaimPolicy: "Delete",
    volumeBindingMode: "WaitForFirstConsumer",
  };
  const usual = {
    ...common,
    metadata: { name: "standard", annotations: { [DEFAULT_STORAGE_CLASS]: "true" } },
    provisioner: cloud ? DISK_DRIVER : FOLDERS,
    // Its disks can follow their pods to machines of other zones.
    ...(cloud && { parameters: { replication: "regional" }, allowVolumeExpansion: true }),
  };
  const headers = { "content-type": "application/json" };
  const path = "/apis/storage.k8s.io/v1/storageclasses";
  const folders = { ...common, metadata: { name: "local-path" }, provisioner: FOLDERS };
  return [usual, folders].map((body) => ({ method: "POST", path, headers, body }));
}
