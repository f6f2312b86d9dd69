/** Logs failed syncs with the messages of upstream's controllers. */
import { klogS, type LogTarget, type Severity } from "../../api/klog";

/**
 * Upstream's source location and message: `%k` is the key, `%e` the error. If `key` names a field, the key and error
 * are logged as structured values.
 */
type LogFormat = readonly [where: string, text: string, key?: string, severity?: Severity];

/** Log formats by engine name. */
const WORDS = {
  "bootstrap-signer-controller": ["bootstrapsigner.go:182", "Unable to sign %k: %e"],
  "certificatesigningrequest-approving-controller": [
    "certificate_controller.go:148",
    "Sync %k failed with : %e",
  ],
  "certificatesigningrequest-cleaner-controller": [
    "cleaner.go:116",
    "Error while attempting to clean CSR",
    "csr",
  ],
  "certificatesigningrequest-signing-controller": [
    "certificate_controller.go:148",
    "Sync %k failed with : %e",
  ],
  "clusterrole-aggregation-controller": ["clusterroleaggregation_controller.go:202", "%k failed with : %e"],
  "cronjob-controller": ["cronjob_controllerv2.go:174", "error syncing CronJobController %k, requeuing: %e"],
  "daemonset-controller": ["daemon_controller.go:346", "%k failed with : %e"],
  "deployment-controller": ["deployment_controller.go:515", "Error syncing deployment", "deployment", "I"],
  "disruption-controller": ["disruption.go:647", "Error syncing PodDisruptionBudget %k, requeuing: %e"],
  "endpoints-controller": [
    "endpoints_controller.go:370",
    "Error syncing endpoints, retrying",
    "service",
    "I",
  ],
  "endpointslice-controller": [
    "endpointslice_controller.go:344",
    "Error syncing endpoint slices for service, retrying",
    "key",
    "I",
  ],
  "endpointslice-mirroring-controller": [
    "endpointslicemirroring_controller.go:273",
    "Error mirroring EndpointSlices for Endpoints, retrying",
    "key",
    "I",
  ],
  "resourceclaim-controller": ["controller.go:434", "%k: %e"],
  "ephemeral-volume-controller": ["controller.go:173", "%k failed with: %e"],
  "garbage-collector-controller": ["garbagecollector.go:360", "error syncing item %k: %e"],
  "garbage-collector-controller/orphan": [
    "garbagecollector.go:696",
    "orphanDependents for %k failed with %e",
  ],
  "horizontal-pod-autoscaler-controller": ["horizontal.go:275", "%e"],
  "job-controller": ["job_controller.go:631", "syncing job: %e"],
  "job-controller-orphans": ["job_controller.go:659", "syncing orphan pod: %e"],
  "namespace-controller": ["namespace_controller.go:164", "deletion of namespace %k failed: %e"],
  "node-ipam-controller": ["range_allocator.go:196", "error syncing '%k': %e, requeuing"],
  "node-lifecycle-controller": [
    "node_lifecycle_controller.go:543",
    "Failed to taint NoSchedule on node, requeue it",
    "node",
  ],
  "node-lifecycle-controller-pods": ["node_lifecycle_controller.go:1127", "%e"],
  "persistentvolume-attach-detach-controller": ["attach_detach_controller.go:560", "%e"],
  "persistentvolume-binder-controller": ["pv_controller_base.go:284", "Could not sync claim", "PVC"],
  "persistentvolume-binder-controller/volumes": [
    "pv_controller_base.go:231",
    "Could not sync volume",
    "volumeName",
  ],
  "persistentvolume-expander-controller": ["expand_controller.go:161", "%k failed with : %e"],
  "persistentvolume-protection-controller": ["pv_protection_controller.go:114", "PV %k failed with : %e"],
  "persistentvolumeclaim-protection-controller": [
    "pvc_protection_controller.go:258",
    "PVC %k failed with : %e",
  ],
  "pod-garbage-collector-controller": ["gc_controller.go:242", "%e"],
  "replicaset-controller": ["replica_set.go:610", 'sync "%k" failed with %e'],
  "replicationcontroller-controller": ["replica_set.go:610", 'sync "%k" failed with %e'],
  "resourcequota-controller": ["resource_quota_controller.go:269", "%e"],
  "root-ca-certificate-publisher-controller": ["publisher.go:165", 'syncing "%k" failed: %e'],
  "service-cidr-controller": ["servicecidrs_controller.go:224", "Unhandled Error: %e"],
  "serviceaccount-controller": ["serviceaccounts_controller.go:184", "%k failed with : %e"],
  "serviceaccount-token-controller": [
    "tokens_controller.go:299",
    "Populating serviceaccount token",
    "secret",
  ],
  "statefulset-controller": ["stateful_set.go:429", "error syncing StatefulSet %k, requeuing: %e"],
  "taint-eviction-controller": ["taint_eviction.go:131", "%e"],
  "taint-eviction-controller-pods": ["taint_eviction.go:131", "%e"],
  "token-cleaner-controller": ["tokencleaner.go:155", "Syncing %k failed: %e"],
  "ttl-after-finished-controller": [
    "ttlafterfinished_controller.go:217",
    "error cleaning up Job %k, will retry: %e",
  ],
  "ttl-controller": ["ttl_controller.go:228", "%e"],
  "validatingadmissionpolicy-status-controller": ["controller.go:136", "%e"],
  "volumeattributesclass-protection-controller": [
    "vac_protection_controller.go:234",
    "VAC %k failed with : %e",
  ],
} satisfies Readonly<Record<string, LogFormat>>;

export type EngineName = keyof typeof WORDS;

export function logFailure(to: LogTarget, name: EngineName, key: string, error: string): void {
  const [where, text, keyName, severity = "E"]: LogFormat = WORDS[name];
  if (keyName !== undefined) klogS(to, severity, where, text, { [keyName]: key, err: error });
  else {
    const err = text.replace("%k", () => key).replace("%e", () => error);
    klogS(to, severity, where, "Unhandled Error", { err, logger: "UnhandledError" });
  }
}
