/** The types of a diagnosis: why a pod, a workload or a call fails. */
import type { PlacementRule } from "../../kubernetes/api/requests/failure-reasons";
import type { PolicyDenial } from "../../shared/contracts/policy-denial";
import type { Rejection } from "../../shared/contracts/rejection";
import type { FieldToCheck } from "../../shared/contracts/request-trace";
import type { ComponentDiagnosis } from "./component-values";
import type { ContainerValues } from "./container-values";
import type { Similar } from "./link";

export type { FatalProbe, ProbeType } from "./container-values";

type Named = Readonly<{ name: string }>;
type OfResource = Named & Readonly<{ resource: string }>;
/** `resource` has its group and subresource, as in `deployments.apps/scale`. */
export type RefusedRequest = Readonly<{ verb: string; resource: string }>;

/** In millicores or bytes. `node` has the most free capacity. */
export type Shortage = Readonly<{ resource: "cpu" | "memory"; needs: number; free: number; node: string }>;

/** `name` is that of the LimitRange or ResourceQuota. */
export interface RejectionValues {
  "limit-range-default": OfResource & Readonly<{ field: "limit" | "request"; value: string }>;
  /** `type` is Container, Pod or PersistentVolumeClaim. */
  "limit-range-bound": OfResource &
    Readonly<{ bound: "min" | "max" | "maxLimitRequestRatio"; value: string; type: string }>;
  "quota-exceeded": OfResource & Readonly<{ hard: string; used: string }>;
  "quota-requires": Named & Readonly<{ resources: readonly string[] }>;
}

export interface DiagnosisValues extends ContainerValues, RejectionValues {
  // A pod has no node.
  "no-node-label": Readonly<{ labels: readonly string[] }>;
  "node-cordoned": Readonly<{ node: string }>;
  "node-tainted": Readonly<{ node: string; taint: string }>;
  /** With `isLimit`, the template has only a limit, which became the request. */
  "too-big": Shortage & Readonly<{ isLimit?: true }>;
  /** The pod would fit without those of the workload `name`. */
  "higher-priority": OfResource;
  "placement-rule": Readonly<{ rule: PlacementRule }>;
  "other-scheduler": Named;

  // The API server rejects a pod, or its request.
  "pod-security": Readonly<{ namespace: string; level: string }>;
  "no-priority-class": Named;
  /**
   * `name` is that of the role for the gap `rule`, and otherwise that of the binding. With `mismatch`, a rule has the
   * verb and the resource, but this field of it does not match.
   */
  "grant-gap": Named &
    RefusedRequest &
    Readonly<{
      kind: string;
      gap: "rule" | "role" | "account" | "scope";
      account: string;
      mismatch?: "resourceNames" | "apiGroups";
    }>;
  "no-binding": RefusedRequest & Readonly<{ account: string }>;

  // etcd's data was lost or replaced.
  "etcd-empty": Readonly<{ dataDir: string }>;
  /** `ip` is the address that the member should have. */
  "etcd-peer-url": Readonly<{ host: string; ip: string }>;
  /** `host` is the master whose data was replaced last. */
  "etcd-split": Readonly<{ host?: string }>;
  "stale-cache": Named & Readonly<{ host: string }>;

  // A call fails.
  "policy-denies": PolicyDenial;
  "no-replicas": Named & Readonly<{ kind: string }>;
  "no-service-port": Named & Readonly<{ port: number }>;
  /** The caller takes `variable`, which the kubelet sets to a URL for the Service `name`, for a port's number. */
  "injected-port": Named & Readonly<{ variable: string; value: string; replacement: string }>;
  /** `name` is the server's, as the client calls it. */
  "login-rejected": Named & Rejection;
  "no-cluster-dns": Readonly<{ policy: string }>;
  /** The Service has the type ClusterIP. */
  "not-published": Named;
  /** The Ingress has no rule for the host that users call. */
  "unlisted-host": Named & Readonly<{ host: string }>;

  /** `binding`, `subject` and `role` are each a kind and a name, such as `RoleBinding reader`. */
  "other-subject": Readonly<{ binding: string; subject: string; account: string }>;
  "missing-role": Readonly<{ binding: string; role: string }>;

  component: ComponentDiagnosis;

  /** Kubernetes' own message, which may be empty, says all that is known. */
  reported: Readonly<{ message: string }>;
}

export type DiagnosisKey = keyof DiagnosisValues;

export type Cause<Key extends DiagnosisKey = DiagnosisKey> = {
  [K in Key]: { readonly key: K; readonly values: DiagnosisValues[K] };
}[Key];

export interface Location {
  /** The field to change. Absent if the cluster cannot know which one is wrong. */
  readonly check?: FieldToCheck;
  /** The part of the failing workload that shows the symptom, if `check` is absent or in another object. */
  readonly observedAt?: FieldToCheck;
  readonly similar?: Similar;
}

export type Diagnosis<Key extends DiagnosisKey = DiagnosisKey> = Cause<Key> & Location;
