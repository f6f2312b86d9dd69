/** Maps kinds to describers; other kinds are described field by field. */
import type { ApiObject } from "../../../kubernetes/api/types";
import type { Task } from "../../../machine/kernel/task";
import { describeAutoscaler } from "./autoscaler";
import { describeCronJob, describeJob } from "./batch";
import { describeCertificateRequest } from "./certificates";
import {
  describeConfigMap,
  describeRole,
  describeRoleBinding,
  describeSecret,
  describeServiceAccount,
} from "./config";
import { describeAnything } from "./generic";
import {
  describeBudget,
  describeLimitRange,
  describeNamespace,
  describePriorityClass,
  describeQuota,
} from "./limits";
import {
  describeEndpoints,
  describeEndpointSlice,
  describeIngress,
  describeIngressClass,
  describeNetworkPolicy,
  describeService,
} from "./network";
import { describeNode } from "./node";
import { describePod } from "./pod";
import type { Describer, Related } from "./related";
import { describeIpAddress, describeServiceCidr } from "./service-address";
import {
  describeClaim,
  describeCsiNode,
  describePersistentVolume,
  describeStorageClass,
  describeVolumeAttributesClass,
} from "./storage";
import {
  describeDaemonSet,
  describeDeployment,
  describeReplicaSet,
  describeReplicationController,
  describeStatefulSet,
} from "./workloads";

/** Describers keyed by `Kind.group`. The core group is empty. */
const DESCRIBERS: Readonly<Record<string, Describer<never>>> = {
  "ConfigMap.": describeConfigMap,
  "Endpoints.": describeEndpoints,
  "LimitRange.": describeLimitRange,
  "Namespace.": describeNamespace,
  "Node.": describeNode,
  "PersistentVolume.": describePersistentVolume,
  "PersistentVolumeClaim.": describeClaim,
  "Pod.": describePod,
  "ReplicationController.": describeReplicationController,
  "ResourceQuota.": describeQuota,
  "Secret.": describeSecret,
  "Service.": describeService,
  "ServiceAccount.": describeServiceAccount,
  "DaemonSet.apps": describeDaemonSet,
  "Deployment.apps": describeDeployment,
  "ReplicaSet.apps": describeReplicaSet,
  "StatefulSet.apps": describeStatefulSet,
  "HorizontalPodAutoscaler.autoscaling": describeAutoscaler,
  "CronJob.batch": describeCronJob,
  "Job.batch": describeJob,
  "CertificateSigningRequest.certificates.k8s.io": describeCertificateRequest,
  "EndpointSlice.discovery.k8s.io": describeEndpointSlice,
  "Ingress.networking.k8s.io": describeIngress,
  "IngressClass.networking.k8s.io": describeIngressClass,
  "IPAddress.networking.k8s.io": describeIpAddress,
  "NetworkPolicy.networking.k8s.io": describeNetworkPolicy,
  "ServiceCIDR.networking.k8s.io": describeServiceCidr,
  "PodDisruptionBudget.policy": describeBudget,
  "ClusterRole.rbac.authorization.k8s.io": describeRole,
  "ClusterRoleBinding.rbac.authorization.k8s.io": describeRoleBinding,
  "Role.rbac.authorization.k8s.io": describeRole,
  "RoleBinding.rbac.authorization.k8s.io": describeRoleBinding,
  "PriorityClass.scheduling.k8s.io": describePriorityClass,
  "CSINode.storage.k8s.io": describeCsiNode,
  "StorageClass.storage.k8s.io": describeStorageClass,
  "VolumeAttributesClass.storage.k8s.io": describeVolumeAttributesClass,
};

/** Returns the describer for a kind, or undefined if the kind uses the generic describer. */
export function describerOf(apiVersion: string, kind: string): Describer | undefined {
  const slash = apiVersion.indexOf("/");
  const group = slash < 0 ? "" : apiVersion.slice(0, slash);
  return DESCRIBERS[`${kind}.${group}`] as Describer | undefined;
}

/** Returns the `kubectl describe` output for an object. */
export function* describe(object: ApiObject, related: Related): Task<string> {
  return yield* (describerOf(object.apiVersion, object.kind) ?? describeAnything)(object, related);
}
