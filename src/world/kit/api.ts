/** Re-exports from the core: Kubernetes API types and helpers. */
export { celValue } from "../../sim/api/cel/cel";
export { failuresOf, scopeOf, type CelPolicy } from "../../sim/api/cel/policy-evaluation";
export { copyWith } from "../../sim/api/copy";
export type { Schema } from "../../sim/api/custom/schema";
export { validateSchema } from "../../sim/api/custom/structural";
export { deepEqual } from "../../sim/api/deep-equal";
export { required } from "../../sim/api/field-error";
export {
  gatewayClasses,
  gateways,
  GROUP,
  grpcRoutes,
  httpRoutes,
  referenceGrants,
  type Condition,
  type Filter,
  type Gateway,
  type GatewayClass,
  type GrpcMatch,
  type GrpcRoute,
  type HttpRoute,
  type Listener,
  type ParentReference,
  type ParentStatus,
  type Reference,
  type ReferenceGrant,
  type RouteMatch,
  type RouteRule,
} from "../../sim/api/gateway-api";
export { clusterRoles } from "../../sim/api/kinds/cluster-role";
export { configMaps } from "../../sim/api/kinds/config-map";
export { customResourceDefinitions } from "../../sim/api/kinds/custom-resource-definition";
export { daemonSets } from "../../sim/api/kinds/daemon-set";
export { deployments } from "../../sim/api/kinds/deployment";
export { resourceSlices } from "../../sim/api/kinds/device";
export { endpointSlices, serviceOfSlice } from "../../sim/api/kinds/endpoint-slice";
export { endpoints } from "../../sim/api/kinds/endpoints";
export { ingresses } from "../../sim/api/kinds/ingress";
export { ingressClasses } from "../../sim/api/kinds/ingress-class";
export { namespaces } from "../../sim/api/kinds/namespace";
export { networkPolicies } from "../../sim/api/kinds/network-policy";
export { nodes } from "../../sim/api/kinds/node";
export { pods } from "../../sim/api/kinds/pod";
export { replicaSets } from "../../sim/api/kinds/replica-set";
export { secrets } from "../../sim/api/kinds/secret";
export { services } from "../../sim/api/kinds/service";
export { serviceAccounts } from "../../sim/api/kinds/service-account";
export { statefulSets } from "../../sim/api/kinds/stateful-set";
export { storageClasses } from "../../sim/api/kinds/storage-class";
export { subjectAccessReviews } from "../../sim/api/kinds/virtual";
export {
  mutatingWebhookConfigurations,
  validatingWebhookConfigurations,
} from "../../sim/api/kinds/webhook-configuration";
export { klog, klogLine, klogS, type Severity } from "../../sim/api/klog";
export {
  decodeBase64,
  decodeBytes,
  encodeBase64,
  encodeBytes,
  fromUtf8,
  utf8,
} from "../../sim/api/notation/base64";
export { decodeBase64Url } from "../../sim/api/notation/base64url";
export { addressBits, isIp, isWithin, parseCidr } from "../../sim/api/notation/cidr";
export { DAY_NAMES, daysFromCivil, MONTH_NAMES, weekday } from "../../sim/api/notation/civil";
export { parseSchedule } from "../../sim/api/notation/cron";
export { digest } from "../../sim/api/notation/digest";
export { formatGoDuration, parseGoDuration } from "../../sim/api/notation/go-duration";
export { GoFloat, isGoMap, withFloats, withoutFloats } from "../../sim/api/notation/go-float";
export { goText } from "../../sim/api/notation/go-text";
export {
  compareQuantities,
  formatBytes,
  formatMilli,
  milliValue,
  quantityProblem,
  value,
} from "../../sim/api/notation/quantity";
export { formatMicroTime, formatTime, parseTime } from "../../sim/api/notation/time";
export { findTimeZone } from "../../sim/api/notation/time-zone";
export {
  controllerRef,
  findCondition,
  isApiObject,
  isControlledBy,
  isPodReady,
  isPodTerminal,
  joinKey,
  objectKey,
  setCondition,
  type ConditionLike,
} from "../../sim/api/objects/meta";
export {
  fitsRule,
  type Addresses,
  type PluginPolicy,
  type PluginRule,
} from "../../sim/api/objects/plugin-policy";
export { selectsPod } from "../../sim/api/objects/policy-selection";
export { applyJsonPatch } from "../../sim/api/patch/json-patch";
export { EPOCH_SECONDS, issue, makeAuthority, serialOf, type Authority } from "../../sim/api/pki/authorities";
export { writeCertificate } from "../../sim/api/pki/certificate";
export { keyText, newKey, type KeyKind, type PrivateKey } from "../../sim/api/pki/keys";
export { NO_NAMES, type AltNames, type Subject } from "../../sim/api/pki/names";
export { apr1, isLetIn } from "../../sim/api/pki/passwords";
export { isSignedBy, readCertificate } from "../../sim/api/pki/read-certificate";
export { readKey } from "../../sim/api/pki/read-key";
export { subjectText } from "../../sim/api/pki/read-names";
export { readRequest, requestText } from "../../sim/api/pki/request";
export { PORTS } from "../../sim/api/ports";
export { findByName, findKind, resources } from "../../sim/api/registry";
export {
  httpOnly,
  isGoodFor,
  isHttp,
  queryOf,
  SELF_SIGNED,
  type ApiRequest,
  type ApiResponse,
  type ServerCertificate,
} from "../../sim/api/requests/http";
export { requestInfoOf, type RequestInfo } from "../../sim/api/requests/request-info";
export {
  compileLabelMap,
  compileLabelSelector,
  parseLabelSelector,
  SelectorError,
} from "../../sim/api/requests/selector";
export { badRequest, forbidden, internalError, isStatus, pathNotFound } from "../../sim/api/requests/status";
export { defineResource, type ResourceDefinition } from "../../sim/api/resource";
export { readYaml, splitDocuments } from "../../sim/api/text/yaml";
export type {
  ApiObject,
  ConfigMap,
  Container,
  Endpoints,
  EndpointSlice,
  Ingress,
  IngressBackend,
  IngressClass,
  Labels,
  LabelSelector,
  Namespace,
  Node,
  Pod,
  ReplicaSet,
  Secret,
  Service,
  Status,
  StoredMeta,
} from "../../sim/api/types";
export { KUBERNETES_VERSION, minorOf } from "../../sim/api/version";
export * as refusals from "../../sim/api/requests/status";
