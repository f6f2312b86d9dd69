/** The English glossary's terms for API access, admission and API clients. */
export const apiTerms = {
  admission: {
    name: "admission control",
    as: "admission control|admission",
    also: "admission controller",
    text: "Plugins in the API server that can change or reject a write, after authorization and before it is stored.",
  },
  admissionPolicy: {
    name: "admission policy",
    as: "",
    also: "ValidatingAdmissionPolicy|MutatingAdmissionPolicy|CEL",
    text:
      "A rule, written in the expression language CEL, with which the API server itself checks or changes " +
      "objects during admission.",
  },
  annotation: {
    name: "annotation",
    text:
      "A key and a value on an object that hold information for tools or people. Unlike labels, " +
      "annotations cannot be used to select objects.",
  },
  authentication: {
    name: "authentication",
    also: "authn|Unauthorized",
    text: "The API server identifies the sender of a request, using a certificate or a token.",
  },
  authorization: {
    name: "authorization",
    also: "authz|Forbidden",
    text: "The API server checks whether the sender of a request has permission for it, usually based on roles.",
  },
  certificate: {
    name: "certificate",
    as: "",
    also: "TLS|CA|CSR|CertificateSigningRequest",
    text:
      "A signed document that proves the identity of a user or a component until it expires. The cluster's " +
      "certificate authority signs it.",
  },
  clusterRole: {
    name: "ClusterRole",
    text:
      "A set of permissions that belongs to no namespace. Unlike a Role, it can also cover cluster-wide " +
      "objects such as nodes.",
  },
  customResource: {
    name: "CustomResourceDefinition",
    also: "CRD|custom resource",
    text: "Adds a new kind of object to the API. The objects of that kind are called custom resources.",
  },
  declarative: {
    name: "declarative",
    as: "",
    also: "imperative",
    text:
      "You describe the result in a manifest, and apply it. An imperative command, such as kubectl scale, " +
      "names an operation instead.",
  },
  finalizer: {
    name: "finalizer",
    text: "An entry in an object's metadata. It names cleanup work that a controller must do on deletion.",
  },
  garbageCollection: {
    name: "garbage collection",
    as: "",
    also: "garbage collector|cascading deletion",
    text: "The automatic removal of what is no longer needed, such as objects whose owner is gone, or unused images.",
  },
  informer: {
    name: "informer",
    text: "The part of a controller that follows one kind of object, caches it in memory, and reports its changes.",
  },
  limitRange: {
    name: "LimitRange",
    text: "Sets defaults and bounds for the resources of each container, pod or claim in a namespace.",
  },
  object: {
    name: "object",
    as: "",
    also: "spec|API resource",
    text:
      "A record in the Kubernetes API, such as a pod or a Service. In most objects, spec holds the desired " +
      "state, and status the observed state.",
  },
  operator: {
    name: "operator",
    as: "",
    text:
      "A controller that manages a particular application, such as a database, and is configured through " +
      "custom resources.",
  },
  owner: {
    name: "owner",
    also: "ownerReference|owner reference",
    text: "The object that another one belongs to. A Deployment owns its ReplicaSets, and they own their pods.",
  },
  rbac: {
    name: "RBAC",
    also: "role-based access control",
    text:
      "Role-based access control: roles list permissions, and bindings grant them to users, groups or " +
      "ServiceAccounts.",
  },
  reconcile: {
    name: "reconcile",
    as: "",
    also: "reconciliation|reconcile loop|control loop",
    text:
      "One pass of a controller: it reads an object, compares the desired state with the observed state, " +
      "and acts on the difference.",
  },
  resourceQuota: {
    name: "ResourceQuota",
    as: "ResourceQuota|quota",
    text: "Limits the total resources of a namespace, for example its pods, CPU or memory.",
  },
  resourceVersion: {
    name: "resourceVersion",
    also: "conflict|optimistic concurrency",
    text:
      "A field that changes whenever an object is written. The API server uses it to detect concurrent " +
      "updates, and to resume watches.",
  },
  role: {
    name: "Role",
    text: "A set of permissions within a namespace. A RoleBinding grants it to users or ServiceAccounts.",
  },
  roleBinding: {
    name: "RoleBinding",
    as: "RoleBinding|ClusterRoleBinding",
    text:
      "Grants the permissions of a Role or ClusterRole within one namespace. A ClusterRoleBinding grants " +
      "those of a ClusterRole in the whole cluster.",
  },
  serviceAccount: {
    name: "ServiceAccount",
    also: "sa",
    text: "The identity that a pod uses to authenticate to the API server.",
  },
  watch: {
    name: "watch",
    // Avoids matching the verb, as in "Watch the pods".
    as: "watches",
    text: "A long-running request on which the API server streams changes, so that clients do not have to poll.",
  },
  webhook: {
    name: "admission webhook",
    as: "admission webhook|webhook",
    also: "mutating webhook|validating webhook",
    text: "An HTTP service that the API server calls during admission, to change or to check an object.",
  },
  workQueue: {
    name: "work queue",
    text: "Holds the names of the objects that a controller still has to reconcile.",
  },
} as const;
