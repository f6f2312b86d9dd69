/** Go type names of fields, for type mismatch errors. */
import { namedString } from "./named-strings";
import { goType, type Shape } from "./shape";

/** Named string types not covered by `named-strings`. Each line lists a type, then the fields that use it. */
const NAMED = `
v1.AddressType EndpointSlice.addressType
v1.AppArmorProfileType AppArmorProfile.type
v1.Capability Capabilities.add Capabilities.drop
v1.ConditionStatus PodFailurePolicyOnPodConditionsPattern.status
v1.ContainerRestartPolicy Container.restartPolicy
v1.FSGroupPolicy CSIDriverSpec.fsGroupPolicy
v1.FailurePolicyType ValidatingAdmissionPolicySpec.failurePolicy ValidatingWebhook.failurePolicy
v1.FinalizerName NamespaceSpec.finalizers
v1.FlowDistinguisherMethodType FlowDistinguisherMethod.type
v1.HostPathType HostPathVolumeSource.type
v1.IPFamily ServiceSpec.ipFamilies
v1.IPFamilyPolicy ServiceSpec.ipFamilyPolicy
v1.KeyUsage CertificateSigningRequestSpec.usages
v1.LabelSelectorOperator LabelSelectorRequirement.operator
v1.LimitResponseType LimitResponse.type
v1.LimitType LimitRangeItem.type
v1.MatchPolicyType ValidatingWebhook.matchPolicy
v1.OSName PodOS.name
v1.OperationType NamedRuleWithOperations.operations RuleWithOperations.operations
v1.PersistentVolumeAccessMode PersistentVolumeClaimSpec.accessModes PersistentVolumeSpec.accessModes
v1.PersistentVolumeClaimRetentionPolicyType StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted
  StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled
v1.PodConditionType PodFailurePolicyOnPodConditionsPattern.type PodReadinessGate.conditionType
v1.PodFailurePolicyOnExitCodesOperator PodFailurePolicyOnExitCodesRequirement.operator
v1.PolicyType NetworkPolicySpec.policyTypes
v1.PriorityLevelEnablement PriorityLevelConfigurationSpec.type
v1.ReinvocationPolicyType MutatingWebhook.reinvocationPolicy
v1.ResourceName ContainerResizePolicy.resourceName ResourceMetricSource.name
v1.ResourceQuotaScope ResourceQuotaSpec.scopes ScopedResourceSelectorRequirement.scopeName
v1.ResourceResizeRestartPolicy ContainerResizePolicy.restartPolicy
v1.ResourceScope CustomResourceDefinitionSpec.scope
v1.ScopeSelectorOperator ScopedResourceSelectorRequirement.operator
v1.ScopeType NamedRuleWithOperations.scope RuleWithOperations.scope
v1.SecretType Secret.type
v1.SideEffectClass MutatingWebhook.sideEffects ValidatingWebhook.sideEffects
v1.StatusReason Validation.reason
v1.StorageMedium EmptyDirVolumeSource.medium
v1.SubjectKind Subject.kind
v1.TolerationOperator Toleration.operator
v1.ValidationAction ValidatingAdmissionPolicyBindingSpec.validationActions
v1.VolumeLifecycleMode CSIDriverSpec.volumeLifecycleModes
v2.HPAScalingPolicyType HPAScalingPolicy.type
v2.MetricSourceType MetricSpec.type
v2.MetricTargetType MetricTarget.type
v2.ScalingPolicySelect HPAScalingRules.selectPolicy
`;

/** @param shape the shape of the field or of its items */
export function goTypeOfField(struct: string, field: string, shape: Shape): string {
  if (typeof shape === "object") {
    if ("list" in shape) return `[]${goTypeOfField(struct, field, shape.list)}`;
    if ("map" in shape && shape.map === "quantity") return "v1.ResourceList";
  }
  if (shape !== "string") return goType(shape);
  const named = namedString(struct, field);
  if (named !== undefined) return `v1.${named.name}`;
  const rows = NAMED.split(/\n(?! )/).map((row) => row.split(/\s+/));
  return rows.find((row) => row.includes(`${struct}.${field}`))?.[0] ?? shape;
}
