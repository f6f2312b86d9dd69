/** The stored API kinds that Help lists. They are not translated. */
export const KINDS: readonly string[] = (
  "APIService CSIDriver CSINode CSIStorageCapacity CertificateSigningRequest ClusterRole ClusterRoleBinding " +
  "ConfigMap ControllerRevision CronJob CustomResourceDefinition DaemonSet Deployment DeviceClass " +
  "EndpointSlice Endpoints Event FlowSchema HorizontalPodAutoscaler IPAddress Ingress IngressClass Job " +
  "Lease LimitRange MutatingAdmissionPolicy MutatingAdmissionPolicyBinding MutatingWebhookConfiguration " +
  "Namespace NetworkPolicy Node PersistentVolume PersistentVolumeClaim Pod PodDisruptionBudget PodTemplate " +
  "PriorityClass PriorityLevelConfiguration ReplicaSet ReplicationController ResourceClaim " +
  "ResourceClaimTemplate ResourceQuota ResourceSlice Role RoleBinding RuntimeClass Secret Service " +
  "ServiceAccount ServiceCIDR StatefulSet StorageClass ValidatingAdmissionPolicy " +
  "ValidatingAdmissionPolicyBinding ValidatingWebhookConfiguration VolumeAttachment VolumeAttributesClass"
).split(" ");
