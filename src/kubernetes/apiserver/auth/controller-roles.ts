import { EVENTS, parseRoles } from "./role-notation";

/** Controller roles by ServiceAccount name. Matches 1.34, plus `resourceclaims/binding` from 1.36. */
export const CONTROLLER_ROLES = parseRoles(`
attachdetach-controller
  list,watch core: persistentvolumeclaims persistentvolumes
  read core: nodes
  patch,update core: nodes/status
  list,watch core: pods
  ${EVENTS}
  read,create,delete storage.k8s.io: volumeattachments
  read storage.k8s.io: csidrivers
  read storage.k8s.io: csinodes
certificate-controller
  read,delete certificates.k8s.io: certificatesigningrequests
  update certificates.k8s.io: certificatesigningrequests/approval certificatesigningrequests/status
  approve certificates.k8s.io: signers =kubernetes.io/kube-apiserver-client-kubelet
  sign certificates.k8s.io: signers =kubernetes.io/kube-apiserver-client
    =kubernetes.io/kube-apiserver-client-kubelet =kubernetes.io/kubelet-serving =kubernetes.io/legacy-unknown
  create authorization.k8s.io: subjectaccessreviews
  ${EVENTS}
clusterrole-aggregation-controller
  read,escalate,patch,update rbac.authorization.k8s.io: clusterroles
cronjob-controller
  read,update batch: cronjobs
  read,create,delete,patch,update batch: jobs
  update batch: cronjobs/status
  update batch: cronjobs/finalizers
  delete,list,watch core: pods
  ${EVENTS}
daemon-set-controller
  read apps,extensions: daemonsets
  update apps,extensions: daemonsets/status
  update apps,extensions: daemonsets/finalizers
  list,watch core: nodes
  create,delete,list,patch,watch core: pods
  create core: pods/binding
  read,create,delete,patch,update apps: controllerrevisions
  ${EVENTS}
deployment-controller
  read,update apps,extensions: deployments
  update apps,extensions: deployments/status
  update apps,extensions: deployments/finalizers
  read,create,delete,patch,update apps,extensions: replicasets
  read,update core: pods
  ${EVENTS}
disruption-controller
  read apps,extensions: deployments
  read apps,extensions: replicasets
  read core: replicationcontrollers
  read policy: poddisruptionbudgets
  read apps: statefulsets
  update policy: poddisruptionbudgets/status
  patch,update core: pods/status
  get *: */scale
  ${EVENTS}
endpoint-controller
  read core: pods services
  read,create,delete,update core: endpoints
  create core: endpoints/restricted
  ${EVENTS}
endpointslice-controller
  read core: nodes pods services
  update core: services/finalizers
  read,create,delete,update discovery.k8s.io: endpointslices
  ${EVENTS}
endpointslicemirroring-controller
  read core: endpoints services
  update core: services/finalizers
  update core: endpoints/finalizers
  read,create,delete,update discovery.k8s.io: endpointslices
  ${EVENTS}
ephemeral-volume-controller
  read core: pods
  update core: pods/finalizers
  read,create core: persistentvolumeclaims
  ${EVENTS}
expand-controller
  read,patch,update core: persistentvolumes
  patch,update core: persistentvolumeclaims/status
  read core: persistentvolumeclaims
  ${EVENTS}
  get core: services
generic-garbage-collector
  read,delete,patch,update *: *
  ${EVENTS}
horizontal-pod-autoscaler
  read autoscaling: horizontalpodautoscalers
  update autoscaling: horizontalpodautoscalers/status
  get,update *: */scale
  list,watch core: pods
  list,watch metrics.k8s.io: pods
  read custom.metrics.k8s.io: *
  read external.metrics.k8s.io: *
  ${EVENTS}
job-controller
  read,patch,update batch: jobs
  update batch: jobs/status
  update batch: jobs/finalizers
  create,delete,list,patch,watch core: pods
  ${EVENTS}
legacy-service-account-token-cleaner
  get core: configmaps =kube-apiserver-legacy-service-account-token-tracking
  delete,patch core: secrets
namespace-controller
  read,delete core: namespaces
  update core: namespaces/finalize namespaces/status
  read,delete,deletecollection *: *
node-controller
  read,delete,patch,update core: nodes
  patch,update core: nodes/status
  patch,update core: pods/status
  read,delete core: pods
  ${EVENTS}
persistent-volume-binder
  read,create,delete,update core: persistentvolumes
  update core: persistentvolumes/status
  read,update core: persistentvolumeclaims
  update core: persistentvolumeclaims/status
  read,create,delete core: pods
  read storage.k8s.io: storageclasses
  list,watch core: nodes
  ${EVENTS}
  watch core: events
  get core: services
pod-garbage-collector
  delete,list,watch core: pods
  read core: nodes
  patch core: pods/status
pv-protection-controller
  read,update core: persistentvolumes
  ${EVENTS}
pvc-protection-controller
  read,update core: persistentvolumeclaims
  read core: pods
  ${EVENTS}
replicaset-controller
  read,update apps,extensions: replicasets
  update apps,extensions: replicasets/status
  update apps,extensions: replicasets/finalizers
  create,delete,list,patch,watch core: pods
  ${EVENTS}
replication-controller
  read,update core: replicationcontrollers
  update core: replicationcontrollers/status
  update core: replicationcontrollers/finalizers
  create,delete,list,patch,watch core: pods
  ${EVENTS}
resource-claim-controller
  read core: pods
  update core: pods/finalizers
  read,create,delete resource.k8s.io: resourceclaims
  patch,update resource.k8s.io: resourceclaims resourceclaims/status
  patch,update core: pods/status
  ${EVENTS}
  patch,update resource.k8s.io: resourceclaims/binding
resourcequota-controller
  list,watch *: *
  update core: resourcequotas/status
  ${EVENTS}
root-ca-cert-publisher
  create,update core: configmaps
  ${EVENTS}
route-controller
  list,watch core: nodes
  patch core: nodes/status
  ${EVENTS}
selinux-warning-controller
  ${EVENTS}
  read core: persistentvolumes
  read core: persistentvolumeclaims
  read core: pods
  read storage.k8s.io: csidrivers
service-account-controller
  create core: serviceaccounts
  ${EVENTS}
service-cidrs-controller
  read,patch,update networking.k8s.io: servicecidrs
  patch,update networking.k8s.io: servicecidrs/finalizers
  patch,update networking.k8s.io: servicecidrs/status
  read networking.k8s.io: ipaddresses
  ${EVENTS}
service-controller
  read core: services
  patch,update core: services/status
  list,watch core: nodes
  ${EVENTS}
statefulset-controller
  list,watch core: pods
  read apps: statefulsets
  update apps: statefulsets/status
  update apps: statefulsets/finalizers
  create,delete,get,patch,update core: pods
  read,create,delete,patch,update apps: controllerrevisions
  read,create core: persistentvolumeclaims
  ${EVENTS}
  delete,update core: persistentvolumeclaims
  update core: pods/finalizers
ttl-after-finished-controller
  read,delete batch: jobs
  ${EVENTS}
ttl-controller
  list,patch,update,watch core: nodes
  ${EVENTS}
validatingadmissionpolicy-status-controller
  read admissionregistration.k8s.io: validatingadmissionpolicies
  get,patch,update admissionregistration.k8s.io: validatingadmissionpolicies/status
  ${EVENTS}
volumeattributesclass-protection-controller
  read core: persistentvolumeclaims
  read core: persistentvolumes
  read,update storage.k8s.io: volumeattributesclasses
  ${EVENTS}
kube-public/bootstrap-signer
  read core: configmaps
  update core: configmaps =cluster-info
  ${EVENTS}
kube-system/bootstrap-signer
  read core: secrets
kube-system/cloud-provider
  read,create core: configmaps
kube-system/token-cleaner
  read,delete core: secrets
  ${EVENTS}
`);
