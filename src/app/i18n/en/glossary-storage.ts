/** The English glossary's terms for storage and configuration. */
export const storageTerms = {
  accessMode: {
    name: "access mode",
    as: "",
    also: "ReadWriteOnce|ReadWriteMany|ReadOnlyMany|RWO|RWX",
    text:
      "How a volume can be mounted: ReadWriteOnce by one node, ReadWriteOncePod by one pod, and " +
      "ReadOnlyMany or ReadWriteMany by several nodes.",
  },
  claim: {
    name: "PersistentVolumeClaim",
    as: "PersistentVolumeClaim|claim",
    also: "PVC",
    text: "A request for storage of a given size and class. A pod that references the claim mounts its volume.",
  },
  configMap: {
    name: "ConfigMap",
    also: "cm",
    text: "Stores configuration separately from the image. Pods read it as environment variables or as files.",
  },
  csi: {
    name: "CSI",
    also: "Container Storage Interface",
    text:
      "Container Storage Interface: the standard through which Kubernetes provisions volumes and attaches them " +
      "to nodes.",
  },
  emptyDir: {
    name: "emptyDir",
    text: "A volume that starts empty and exists as long as its pod does.",
  },
  reclaimPolicy: {
    name: "reclaim policy",
    as: "",
    also: "reclaimPolicy|Retain",
    text: "Decides what happens to a PersistentVolume after its claim is deleted. It is either Delete or Retain.",
  },
  secret: {
    name: "Secret",
    text: "Stores sensitive data, such as a password, for pods. By default, etcd stores it unencrypted.",
  },
  storageClass: {
    name: "StorageClass",
    text: "Describes a type of storage, and names the provisioner that creates volumes for its claims.",
  },
  volume: {
    name: "volume",
    as: "volume|PersistentVolume",
    also: "PV",
    text:
      "A directory that the containers of a pod can mount. A PersistentVolume is backed by separate storage, " +
      "such as a cloud disk.",
  },
  volumeAttachment: {
    name: "VolumeAttachment",
    text: "An API object that asks a CSI driver to attach a volume to a node, and records whether it has.",
  },
} as const;
