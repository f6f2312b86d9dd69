/** Stories about PersistentVolumes and their claims. */
import { hostTerm, object, onNode, pod, statefulSet } from "./manifests";
import type { Stories } from "./story-runner";
import { includeObjects, apply, patch, ready, snapshot } from "./steps";

const accessModes = ["ReadWriteOnce"];
const STATIC_VOLUME = { storageClassName: "hand", hostPath: { path: "/data" } };
const LOCAL = {
  storageClassName: "late-local",
  local: { path: "/tmp" },
  nodeAffinity: { required: { nodeSelectorTerms: [hostTerm("worker-2")] } },
};

const storageRequest = (storage: string): object => ({ resources: { requests: { storage } } });
const volume = (name: string, storage: string, more: object): object =>
  object("v1", "PersistentVolume", name, { spec: { capacity: { storage }, accessModes, ...more } });
const claim = (name: string, size: string, storageClassName: string, more = {}): object =>
  object("v1", "PersistentVolumeClaim", name, {
    spec: { accessModes, storageClassName, ...storageRequest(size), ...more },
  });
const storageClass = (name: string, provisioner: string, volumeBindingMode: string): object =>
  object("storage.k8s.io/v1", "StorageClass", name, { provisioner, volumeBindingMode });
const uses = (claimName: string): object => ({
  volumes: [{ name: "v", persistentVolumeClaim: { claimName } }],
});

export const STORAGE: Stories = {
  "stateful-claims": [
    apply(
      statefulSet("db", {
        replicas: 2,
        serviceName: "db",
        podManagementPolicy: "Parallel",
        persistentVolumeClaimRetentionPolicy: { whenScaled: "Delete", whenDeleted: "Delete" },
        volumeClaimTemplates: [claim("data", "1Gi", "")],
      }),
    ),
    4,
    snapshot("first"),
    "scale sts db --replicas 1",
    5,
    "get pvc,pods",
    "delete sts db",
    5,
    "get pvc,pods",
  ],
  volumes: [
    includeObjects(/^vol-/),
    apply(
      volume("vol-small", "1Gi", STATIC_VOLUME),
      volume("vol-fit", "5Gi", STATIC_VOLUME),
      volume("vol-large", "9Gi", STATIC_VOLUME),
    ),
    2,
    apply(
      claim("mid", "3Gi", "hand"),
      claim("huge", "50Gi", "hand"),
      claim("classless", "50Gi", ""),
      claim("named", "5Gi", "hand", { volumeName: "vol-small" }),
    ),
    3,
    apply(pod("user", uses("mid")), pod("waits", uses("huge")), pod("lacks", uses("absent"))),
    ready(1),
    "get pvc",
    snapshot("bound"),
    patch("pvc mid", { spec: storageRequest("4Gi") }),
    "delete pvc mid --wait=false",
    2,
    "get pvc mid",
    "delete pod user",
    3,
    "get pv vol-fit",
    snapshot("released"),
    "delete pvc named",
    "delete pv vol-small vol-fit vol-large",
  ],
  late: [
    includeObjects(/^late-/),
    apply(
      storageClass("late-local", "kubernetes.io/no-provisioner", "WaitForFirstConsumer"),
      storageClass("late-other", "example.com/none", "Immediate"),
      volume("late-one", "1Gi", LOCAL),
    ),
    1,
    apply(
      claim("a", "1Gi", "late-local"),
      claim("b", "1Gi", "late-local"),
      claim("other", "1Gi", "late-other"),
    ),
    3,
    apply(pod("first", uses("a"))),
    ready(1),
    apply(pod("second", uses("b")), pod("far", { ...uses("a"), ...onNode("worker-1") })),
    4,
    snapshot("bound"),
    "delete pod --all",
    "delete pvc --all",
    2,
    "delete pv/late-one sc/late-local sc/late-other",
  ],
};
