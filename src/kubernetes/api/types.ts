/**
 * TypeScript types for the API kinds.
 *
 * They are based on `kubernetes-types`, but make the fields that the server guarantees required on stored objects:
 * kind, identity, `spec` and `status`.
 */
import type * as admissionregistration from "kubernetes-types/admissionregistration/v1";
import type * as apiextensions from "kubernetes-types/apiextensions/v1";
import type * as apps from "kubernetes-types/apps/v1";
import type * as authentication from "kubernetes-types/authentication/v1";
import type * as authorization from "kubernetes-types/authorization/v1";
import type * as autoscaling from "kubernetes-types/autoscaling/v1";
import type * as autoscalingV2 from "kubernetes-types/autoscaling/v2";
import type * as batch from "kubernetes-types/batch/v1";
import type * as certificates from "kubernetes-types/certificates/v1";
import type * as coordination from "kubernetes-types/coordination/v1";
import type * as core from "kubernetes-types/core/v1";
import type * as discovery from "kubernetes-types/discovery/v1";
import type * as events from "kubernetes-types/events/v1";
import type * as flowcontrol from "kubernetes-types/flowcontrol/v1";
import type * as meta from "kubernetes-types/meta/v1";
import type * as networking from "kubernetes-types/networking/v1";
import type * as nodeApi from "kubernetes-types/node/v1";
import type * as policy from "kubernetes-types/policy/v1";
import type * as rbac from "kubernetes-types/rbac/v1";
import type * as scheduling from "kubernetes-types/scheduling/v1";
import type * as storage from "kubernetes-types/storage/v1";

/** Makes server-set fields writable, because this code implements the server. */
export type ObjectMeta = { -readonly [K in keyof meta.ObjectMeta]: meta.ObjectMeta[K] };
export type OwnerReference = meta.OwnerReference;
export type LabelSelector = meta.LabelSelector;
export type DeleteOptions = meta.DeleteOptions;
export type Labels = Readonly<Record<string, string>>;
/** An integer, a percentage such as `25%`, or (for ports) the name of a port. */
export type IntOrString = number | string;

/** Any API object as sent by a client. All metadata fields are optional. */
export interface ApiObject {
  apiVersion: string;
  kind: string;
  metadata: ObjectMeta;
}

/** Metadata of an object that the server has stored. `namespace` is absent on cluster-scoped kinds. */
export interface StoredMeta extends ObjectMeta {
  name: string;
  uid: string;
  resourceVersion: string;
  /** RFC 3339, whole seconds. */
  creationTimestamp: string;
}

/** Metadata of a stored object of a namespaced kind. */
export interface NamespacedMeta extends StoredMeta {
  namespace: string;
}

/** Any stored object. */
export interface StoredObject extends ApiObject {
  metadata: StoredMeta;
}

type Body<T> = Omit<T, "apiVersion" | "kind" | "metadata" | "spec" | "status"> &
  (T extends { spec?: infer S } ? { spec: NonNullable<S> } : unknown) &
  (T extends { status?: infer S } ? { status: NonNullable<S> } : unknown);

/** A stored namespaced object, whose server-guaranteed fields are required. */
export type Stored<T> = Body<T> & { apiVersion: string; kind: string; metadata: NamespacedMeta };

/** A stored object of a cluster-scoped kind. */
export type StoredCluster<T> = Body<T> & { apiVersion: string; kind: string; metadata: StoredMeta };

/** An object to be created, before the server has populated its metadata. */
export type Draft<T> = Omit<T, "apiVersion" | "kind" | "metadata"> & ApiObject;

export type Pod = Stored<Omit<core.Pod, "spec"> & { spec?: PodSpec }>;
export type Service = Stored<core.Service>;
export type Endpoints = Stored<core.Endpoints>;
export type EndpointSlice = Stored<discovery.EndpointSlice>;
export type ReplicationController = Stored<core.ReplicationController>;
export type ReplicaSet = Stored<apps.ReplicaSet>;
export type Deployment = Stored<apps.Deployment>;
export type StatefulSet = Stored<apps.StatefulSet>;
export type DaemonSet = Stored<apps.DaemonSet>;
export type ControllerRevision = Stored<apps.ControllerRevision>;
export type PodTemplate = Stored<core.PodTemplate>;
export type Job = Stored<batch.Job>;
export type CronJob = Stored<batch.CronJob>;
export type ConfigMap = Stored<core.ConfigMap>;
export type Secret = Stored<core.Secret>;
export type ServiceAccount = Stored<core.ServiceAccount>;
export type Lease = Stored<coordination.Lease>;
export type Event = Stored<core.Event>;
export type EventV1 = Stored<events.Event>;
export type Role = Stored<rbac.Role>;
export type RoleBinding = Stored<rbac.RoleBinding>;
export type HorizontalPodAutoscaler = Omit<Stored<autoscalingV2.HorizontalPodAutoscaler>, "status"> & {
  /** Upstream omits unset fields, and serializes missing metrics as null. */
  status: Partial<Omit<HpaStatus, "currentMetrics">> & { currentMetrics?: HpaMetricStatus[] | null };
};
export type HorizontalPodAutoscalerV1 = Stored<autoscaling.HorizontalPodAutoscaler>;
export type HpaMetric = autoscalingV2.MetricSpec;
export type HpaMetricStatus = autoscalingV2.MetricStatus;
export type HpaMetricTarget = autoscalingV2.MetricTarget;
export type HpaScalingRules = autoscalingV2.HPAScalingRules;
export type HpaCondition = autoscalingV2.HorizontalPodAutoscalerCondition;
type HpaStatus = autoscalingV2.HorizontalPodAutoscalerStatus;
export type PodDisruptionBudget = Stored<policy.PodDisruptionBudget>;
export type PersistentVolumeClaim = Stored<core.PersistentVolumeClaim>;
export type ResourceQuota = Stored<core.ResourceQuota>;
export type LimitRange = Stored<core.LimitRange>;
export type Ingress = Stored<networking.Ingress>;
export type NetworkPolicy = Stored<networking.NetworkPolicy>;

export type Node = StoredCluster<core.Node>;
export type Namespace = StoredCluster<core.Namespace>;
export type ClusterRole = StoredCluster<rbac.ClusterRole>;
export type ClusterRoleBinding = StoredCluster<rbac.ClusterRoleBinding>;
export type FlowSchema = StoredCluster<flowcontrol.FlowSchema>;
export type PriorityLevelConfiguration = StoredCluster<flowcontrol.PriorityLevelConfiguration>;
export type PriorityClass = StoredCluster<scheduling.PriorityClass>;
export type PersistentVolume = StoredCluster<core.PersistentVolume>;
export type StorageClass = StoredCluster<storage.StorageClass>;
export type IngressClass = StoredCluster<networking.IngressClass>;
export type RuntimeClass = StoredCluster<nodeApi.RuntimeClass>;
export type CustomResourceDefinition = StoredCluster<apiextensions.CustomResourceDefinition>;
export type WebhookConfiguration = StoredCluster<
  Omit<admissionregistration.MutatingWebhookConfiguration, "kind" | "apiVersion">
>;
export type ValidatingAdmissionPolicy = StoredCluster<admissionregistration.ValidatingAdmissionPolicy>;
export type ValidatingAdmissionPolicyBinding =
  StoredCluster<admissionregistration.ValidatingAdmissionPolicyBinding>;
/** This type and those that follow, up to but excluding ComponentStatus, are newer than `kubernetes-types`. */
export type MutatingAdmissionPolicy = StoredCluster<{
  spec?: Pick<
    ValidatingAdmissionPolicy["spec"],
    "failurePolicy" | "matchConditions" | "matchConstraints" | "paramKind" | "variables"
  > & {
    mutations?: {
      patchType?: string;
      applyConfiguration?: { expression?: string };
      jsonPatch?: { expression?: string };
    }[];
    reinvocationPolicy?: string;
  };
}>;
export type MutatingAdmissionPolicyBinding = StoredCluster<{
  spec?: Omit<ValidatingAdmissionPolicyBinding["spec"], "validationActions">;
}>;
export type ServiceCidr = StoredCluster<{
  spec?: { cidrs?: readonly string[] };
  status?: { conditions?: meta.Condition[] };
}>;
export type IpAddress = StoredCluster<{
  spec?: { parentRef?: { group?: string; resource?: string; namespace?: string; name?: string } };
}>;
/** A ResourceClaim's spec; rarely used fields exist only in the schema. */
export interface DeviceClaimSpec {
  devices?: { requests?: DeviceRequest[]; constraints?: { requests?: string[]; matchAttribute?: string }[] };
}
interface DeviceRequest {
  name?: string;
  exactly?: DeviceSubRequest;
  firstAvailable?: DeviceSubRequest[];
}
export interface DeviceSubRequest {
  name?: string;
  deviceClassName?: string;
  allocationMode?: string;
  count?: number;
  selectors?: DeviceSelector[];
}
export interface DeviceSelector {
  cel?: { expression?: string };
}
export interface Device {
  name: string;
  attributes?: Record<string, { string?: string; int?: number; bool?: boolean; version?: string }>;
  capacity?: Record<string, { value?: string }>;
}
/** A device allocated to a request. */
export type DeviceResult = Record<"request" | "driver" | "pool" | "device", string>;
export type DeviceClass = StoredCluster<{ spec?: { selectors?: DeviceSelector[] } }>;
export type ResourceClaim = Stored<{
  spec?: DeviceClaimSpec;
  status?: {
    allocation?: { devices?: { results?: DeviceResult[] }; nodeSelector?: core.NodeSelector };
    reservedFor?: Record<"resource" | "name" | "uid", string>[];
  };
}>;
export type ResourceClaimTemplate = Stored<{ spec?: { metadata?: meta.ObjectMeta; spec?: DeviceClaimSpec } }>;
export type ResourceSlice = StoredCluster<{
  spec?: {
    nodeName?: string;
    allNodes?: boolean;
    driver?: string;
    pool?: { name?: string };
    devices?: Device[];
  };
}>;
export interface ComponentStatus extends ApiObject {
  conditions?: { type: string; status: string; message?: string; error?: string }[];
}
export type CsiDriver = StoredCluster<storage.CSIDriver>;
export type CsiNode = StoredCluster<storage.CSINode>;
export type CsiStorageCapacity = Stored<storage.CSIStorageCapacity>;
export type VolumeAttachment = StoredCluster<storage.VolumeAttachment>;
/** Missing from `kubernetes-types`. */
export type VolumeAttributesClass = StoredCluster<{
  driverName: string;
  parameters?: Readonly<Record<string, string>>;
}>;
/** From `k8s.io/kube-aggregator`, which `kubernetes-types` does not include. */
export type ApiService = StoredCluster<{
  spec?: {
    group?: string;
    version?: string;
    service?: { namespace?: string; name?: string; port?: number };
    insecureSkipTLSVerify?: boolean;
    caBundle?: string;
    groupPriorityMinimum?: number;
    versionPriority?: number;
  };
  status?: { conditions?: { type: string; status: string; reason?: string; message?: string }[] };
}>;
export type CertificateSigningRequest = StoredCluster<certificates.CertificateSigningRequest>;

export type Binding = Draft<core.Binding>;
export type Eviction = Draft<policy.Eviction>;
export type Scale = Draft<autoscaling.Scale>;
export type TokenRequest = Draft<authentication.TokenRequest>;
export type TokenReview = Draft<authentication.TokenReview>;
export type SubjectAccessReview = Draft<authorization.SubjectAccessReview>;
export type SelfSubjectAccessReview = Draft<authorization.SelfSubjectAccessReview>;
export type LocalSubjectAccessReview = Draft<authorization.LocalSubjectAccessReview>;
export type SelfSubjectRulesReview = Draft<authorization.SelfSubjectRulesReview>;
export type SelfSubjectReview = Draft<authentication.SelfSubjectReview>;

/** Adds fields missing from `kubernetes-types`. */
export type PodSpec = Omit<core.PodSpec, "resourceClaims"> & {
  securityContext?: core.PodSecurityContext & { readonly supplementalGroupsPolicy?: string };
  readonly hostnameOverride?: string;
  resources?: core.ResourceRequirements;
  readonly resourceClaims?: PodResourceClaim[];
};
interface PodResourceClaim {
  name: string;
  resourceClaimName?: string;
  resourceClaimTemplateName?: string;
}
/** Since 1.34 a pod's status and conditions record the generation that they describe. */
interface Observed {
  observedGeneration?: number;
}
export type PodStatus = Omit<core.PodStatus, "conditions"> & Observed & { conditions?: PodCondition[] };
export type PodTemplateSpec = core.PodTemplateSpec;
export type JobSpec = batch.JobSpec;
export type JobStatus = batch.JobStatus;
export type JobCondition = batch.JobCondition;
export type PodCondition = core.PodCondition & Observed;
/** Adds fields missing from `kubernetes-types`. */
export type Container = Omit<core.Container, "env"> & {
  env?: EnvVar[];
  readonly restartPolicyRules?: readonly RestartRule[];
};
export type EnvVar = Omit<core.EnvVar, "valueFrom"> & {
  valueFrom?: core.EnvVarSource & {
    readonly fileKeyRef?: FileKeySelector;
  };
};
export interface FileKeySelector {
  readonly key?: string;
  readonly path?: string;
  readonly volumeName?: string;
  readonly optional?: boolean;
}
export interface RestartRule {
  readonly action?: string;
  readonly exitCodes?: { readonly operator?: string; readonly values?: readonly number[] };
}
/** Adds fields missing from `kubernetes-types`. */
export type ContainerStatus = core.ContainerStatus & {
  volumeMounts?: readonly {
    readonly name: string;
    readonly mountPath: string;
    readonly readOnly?: boolean;
    readonly recursiveReadOnly?: string;
  }[];
  user?: {
    readonly linux: {
      readonly uid: number;
      readonly gid: number;
      readonly supplementalGroups: readonly number[];
    };
  };
};
export type ContainerPort = core.ContainerPort;
export type Probe = core.Probe;
/** Adds the image source, which is missing from `kubernetes-types`. */
export type Volume = core.Volume & {
  readonly image?: { readonly reference?: string; readonly pullPolicy?: string };
};
export type Taint = core.Taint;
export type Toleration = core.Toleration;
export type NodeCondition = core.NodeCondition;
export type NodeSelectorTerm = core.NodeSelectorTerm;
export type Affinity = core.Affinity;
export type ServicePort = core.ServicePort;
export type Subject = rbac.Subject;
export type PolicyRule = rbac.PolicyRule;
export type FlowRule = flowcontrol.PolicyRulesWithSubjects;
export type FlowSubject = flowcontrol.Subject;
export type FlowResourceRule = flowcontrol.ResourcePolicyRule;
export type FlowPathRule = flowcontrol.NonResourcePolicyRule;
export type QueuingConfiguration = flowcontrol.QueuingConfiguration;
export type RoleRef = rbac.RoleRef;
export type LimitRangeItem = core.LimitRangeItem;
export type IngressBackend = networking.IngressBackend;
export type NetworkPolicyPeer = networking.NetworkPolicyPeer;
export type NetworkPolicyPort = networking.NetworkPolicyPort;

/** Machine-readable cause of a failure that concerns one field. */
export interface StatusCause {
  reason?: string;
  message?: string;
  field?: string;
}

export interface StatusDetails {
  name?: string;
  group?: string;
  /** The plural resource for most reasons, the Kind for Invalid. */
  kind?: string;
  uid?: string;
  causes?: StatusCause[];
  retryAfterSeconds?: number;
}

/** A response body that carries no object: an error, or a bare success. */
export interface Status {
  kind: "Status";
  apiVersion: "v1";
  metadata: { resourceVersion?: string; continue?: string };
  status: "Success" | "Failure";
  message?: string;
  reason?: string;
  details?: StatusDetails;
  /** HTTP status code. */
  code: number;
}

/** The body of a list response. */
export interface ApiList<T = ApiObject> {
  kind: string;
  apiVersion: string;
  metadata: { resourceVersion?: string; continue?: string; remainingItemCount?: number };
  items: T[];
}
