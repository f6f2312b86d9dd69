import type { Micros } from "../../machine/kernel/time";
import { validatingAdmissionPolicies } from "../api/kinds/admission-policy";
import { certificateSigningRequests } from "../api/kinds/certificate-signing-request";
import { persistentVolumeClaims } from "../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../api/kinds/persistent-volume";
import { pods } from "../api/kinds/pod";
import { isBootstrapToken, secrets } from "../api/kinds/secret";
import { services } from "../api/kinds/service";
import { DEFAULT_SERVICE_CIDR, serviceCidrs } from "../api/kinds/service-address";
import { resourceClaims } from "../api/kinds/device";
import { claimsDevices } from "../api/objects/device-claims";
import { hasEphemeralVolumes } from "../api/objects/pod-claims";
import type { ControllerContext } from "./framework/context";
import type { ControllerView } from "./framework/engine";
import { clusterRoleAggregation } from "./namespaces/cluster-role-aggregation";
import { cronJobController } from "./cronjob/cronjob-controller";
import { daemonSetController } from "./daemonset/daemonset-controller";
import { deploymentController } from "./deployment/deployment-controller";
import { disruptionController } from "./disruption/disruption";
import { endpointsController, hasManualEndpoints } from "./endpoints/endpoints";
import { endpointSliceController } from "./endpoints/endpointslice";
import { garbageCollector } from "./garbage/garbage-collector";
import { lazyController } from "./lazy";
import { jobController } from "./job/job-controller";
import { horizontalPodAutoscalerController } from "./podautoscaler/horizontal";
import { namespaceController } from "./namespaces/namespace";
import { nodeIpamController } from "./nodes/node-ipam";
import { nodeLifecycleController } from "./nodes/node-lifecycle";
import { podGarbageCollector } from "./nodes/pod-gc";
import { replicaSetController, replicationController } from "./replicaset/replicaset";
import { resourceQuotaController } from "./namespaces/resource-quota";
import { rootCaPublisher } from "./namespaces/root-ca-publisher";
import { serviceAccountController } from "./namespaces/serviceaccount";
import { serviceAccountTokenController } from "./namespaces/serviceaccount-token";
import { statefulSetController } from "./statefulset/statefulset-controller";
import { taintEvictionController } from "./nodes/taint-eviction";
import { ttlAfterFinishedController } from "./garbage/ttl-after-finished";
import { ttlController } from "./ttl/ttl";
import { volumeAttributesClasses } from "../api/kinds/volume-attributes-class";

/** A controller is created when the manager becomes leader, and started once the informers are running. */
export interface Controller {
  /** One view per reconcile loop. */
  readonly engine: ControllerView | readonly ControllerView[];
  start(): void;
  /** For read models: when the node lifecycle controller will mark a node that sends no further heartbeat. */
  silentAt?(node: string): Micros | undefined;
}

/** A controller's `--controllers` name and factory. */
export interface ControllerEntry {
  readonly name: string;
  readonly make: (context: ControllerContext) => Controller;
}

/** The controller registry. Add new controllers here. */
export const CONTROLLERS: readonly ControllerEntry[] = [
  { name: "serviceaccount-token-controller", make: serviceAccountTokenController },
  { name: "serviceaccount-controller", make: serviceAccountController },
  { name: "root-ca-certificate-publisher-controller", make: rootCaPublisher },
  { name: "namespace-controller", make: namespaceController },
  { name: "garbage-collector-controller", make: garbageCollector },
  { name: "replicaset-controller", make: replicaSetController },
  { name: "replicationcontroller-controller", make: replicationController },
  { name: "deployment-controller", make: deploymentController },
  { name: "resourcequota-controller", make: resourceQuotaController },
  { name: "horizontal-pod-autoscaler-controller", make: horizontalPodAutoscalerController },
  { name: "disruption-controller", make: disruptionController },
  { name: "job-controller", make: jobController },
  { name: "cronjob-controller", make: cronJobController },
  { name: "ttl-after-finished-controller", make: ttlAfterFinishedController },
  { name: "daemonset-controller", make: daemonSetController },
  { name: "statefulset-controller", make: statefulSetController },
  { name: "clusterrole-aggregation-controller", make: clusterRoleAggregation },
  { name: "node-ipam-controller", make: nodeIpamController },
  { name: "node-lifecycle-controller", make: nodeLifecycleController },
  { name: "pod-garbage-collector-controller", make: podGarbageCollector },
  { name: "endpoints-controller", make: endpointsController },
  { name: "endpointslice-controller", make: endpointSliceController },
  { name: "taint-eviction-controller", make: taintEvictionController },
  { name: "ttl-controller", make: ttlController },
  lazyController("validatingadmissionpolicy-status-controller", { def: validatingAdmissionPolicies }),
  lazyController("bootstrap-signer-controller", { def: secrets, when: isBootstrapToken }),
  lazyController("token-cleaner-controller", { def: secrets, when: isBootstrapToken }),
  lazyController("certificatesigningrequest-signing-controller", { def: certificateSigningRequests }),
  lazyController("certificatesigningrequest-approving-controller", { def: certificateSigningRequests }),
  lazyController("certificatesigningrequest-cleaner-controller", { def: certificateSigningRequests }),
  lazyController(
    "persistentvolume-binder-controller",
    { def: persistentVolumeClaims },
    { def: persistentVolumes },
  ),
  lazyController("persistentvolume-attach-detach-controller", { def: persistentVolumes }),
  lazyController("persistentvolume-expander-controller", { def: persistentVolumeClaims }),
  lazyController("ephemeral-volume-controller", { def: pods, when: hasEphemeralVolumes }),
  lazyController("persistentvolumeclaim-protection-controller", { def: persistentVolumeClaims }),
  lazyController("persistentvolume-protection-controller", { def: persistentVolumes }),
  lazyController("volumeattributesclass-protection-controller", { def: volumeAttributesClasses }),
  lazyController("resourceclaim-controller", { def: pods, when: claimsDevices }, { def: resourceClaims }),
  lazyController("service-cidr-controller", {
    def: serviceCidrs,
    when: ({ metadata }) =>
      metadata.name !== DEFAULT_SERVICE_CIDR || metadata.deletionTimestamp !== undefined,
  }),
  lazyController("endpointslice-mirroring-controller", { def: services, when: hasManualEndpoints }),
];

/** Provisions volumes backed by node-local directories. */
export const FOLDER_PROVISIONER: ControllerEntry = lazyController(
  "local-path-provisioner",
  { def: persistentVolumeClaims },
  { def: persistentVolumes },
);
