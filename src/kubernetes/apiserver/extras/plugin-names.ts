/** All known admission plugins (`pkg/kubeapiserver/options/plugins.go`). */

/** In execution order. `?` marks plugins that are disabled by default. */
const PLUGINS = (
  "?AlwaysAdmit ?NamespaceAutoProvision NamespaceLifecycle ?NamespaceExists ?LimitPodHardAntiAffinityTopology " +
  "LimitRanger ServiceAccount ?NodeRestriction TaintNodesByCondition ?AlwaysPullImages ?ImagePolicyWebhook " +
  "?PodNodeSelector Priority DefaultTolerationSeconds ?PodTolerationRestriction ?EventRateLimit " +
  "?ExtendedResourceToleration DefaultStorageClass StorageObjectInUseProtection " +
  "?OwnerReferencesPermissionEnforcement PersistentVolumeClaimResize RuntimeClass CertificateApproval " +
  "CertificateSigning ClusterTrustBundleAttest CertificateSubjectRestriction DefaultIngressClass " +
  "PodSecurity PodTopologyLabels ?DenyServiceExternalIPs MutatingAdmissionPolicy MutatingAdmissionWebhook " +
  "ValidatingAdmissionPolicy ValidatingAdmissionWebhook ResourceQuota ?AlwaysDeny"
).split(" ");

export const ORDER: readonly string[] = PLUGINS.map((name) => name.replace("?", ""));
export const ON_BY_DEFAULT: readonly string[] = PLUGINS.filter((name) => !name.startsWith("?"));
