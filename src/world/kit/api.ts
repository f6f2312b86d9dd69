/** Re-exports from the core: Kubernetes API types and helpers. */
export { celValue } from "../../kubernetes/api/cel/cel";
export { failuresOf, scopeOf, type CelPolicy } from "../../kubernetes/api/cel/policy-evaluation";
export { copyWith } from "../../kubernetes/api/copy";
export type { Schema } from "../../kubernetes/api/custom/schema";
export { validateSchema } from "../../kubernetes/api/custom/structural";
export { deepEqual } from "../../shared/data/deep-equal";
export { aggregateText, invalid, required } from "../../kubernetes/api/field-error";
export {
  isDns1035Label,
  isDns1123Label,
  isDns1123Subdomain,
  isPathSegment,
} from "../../kubernetes/api/validation/names";
export {
  gatewayClasses,
  gateways,
  GROUP,
  grpcRoutes,
  httpRoutes,
  referenceGrants,
  isGranted,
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
} from "../../kubernetes/api/gateway-api";
export { clusterRoles } from "../../kubernetes/api/kinds/cluster-role";
export { configMaps } from "../../kubernetes/api/kinds/config-map";
export { customResourceDefinitions } from "../../kubernetes/api/kinds/custom-resource-definition";
export { daemonSets } from "../../kubernetes/api/kinds/daemon-set";
export { deployments } from "../../kubernetes/api/kinds/deployment";
export { resourceSlices } from "../../kubernetes/api/kinds/device";
export { endpointSlices, serviceOfSlice } from "../../kubernetes/api/kinds/endpoint-slice";
export { endpoints } from "../../kubernetes/api/kinds/endpoints";
export { ingresses } from "../../kubernetes/api/kinds/ingress";
export { ingressClasses } from "../../kubernetes/api/kinds/ingress-class";
export { namespaces } from "../../kubernetes/api/kinds/namespace";
export { networkPolicies } from "../../kubernetes/api/kinds/network-policy";
export { nodes } from "../../kubernetes/api/kinds/node";
export { pods } from "../../kubernetes/api/kinds/pod";
export { replicaSets } from "../../kubernetes/api/kinds/replica-set";
export { secrets } from "../../kubernetes/api/kinds/secret";
export { services } from "../../kubernetes/api/kinds/service";
export { serviceAccounts } from "../../kubernetes/api/kinds/service-account";
export { statefulSets } from "../../kubernetes/api/kinds/stateful-set";
export { storageClasses } from "../../kubernetes/api/kinds/storage-class";
export { subjectAccessReviews } from "../../kubernetes/api/kinds/virtual";
export {
  mutatingWebhookConfigurations,
  validatingWebhookConfigurations,
} from "../../kubernetes/api/kinds/webhook-configuration";
export { klog, klogLine, klogS, type Severity } from "../../kubernetes/api/klog";
export {
  decodeBase64,
  decodeBase64Url,
  decodeBytes,
  encodeBase64,
  encodeBytes,
  utf8,
} from "../../shared/encoding/base64";
export { addressBits, isIp, isWithin, parseCidr } from "../../kubernetes/api/notation/cidr";
export { DAY_NAMES, daysFromCivil, MONTH_NAMES, weekday } from "../../shared/time/civil";
export { parseSchedule } from "../../kubernetes/api/notation/cron";
export { digest } from "../../kubernetes/api/notation/digest";
export { formatGoDuration, parseGoDuration } from "../../shared/time/go-duration";
export { GoFloat, isGoMap, withFloats, withoutFloats } from "../../kubernetes/api/notation/go-float";
export { goText } from "../../kubernetes/api/notation/go-text";
export {
  compareQuantities,
  formatBytes,
  formatMilli,
  milliValue,
  quantityProblem,
  value,
} from "../../kubernetes/api/notation/quantity";
export { formatMicroTime, formatTime, parseTime } from "../../shared/time/time";
export { findTimeZone } from "../../kubernetes/api/notation/time-zone";
export {
  readRelease,
  type Release,
  type ReleaseStatus,
  type StoredHook,
} from "../../kubernetes/api/objects/helm-release";
export { RELEASE_TYPE } from "../../kubernetes/api/objects/release-secret";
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
} from "../../kubernetes/api/objects/meta";
export {
  fitsRule,
  type Addresses,
  type PluginPolicy,
  type PluginRule,
} from "../../kubernetes/api/objects/plugin-policy";
export { selectsPod } from "../../kubernetes/api/objects/policy-selection";
export { applyJsonPatch } from "../../kubernetes/api/patch/json-patch";
export { EPOCH_SECONDS, issue, makeAuthority, serialOf, type Authority } from "../../shared/pki/authorities";
export { writeCertificate } from "../../shared/pki/certificate";
export { keyText, newKey, type KeyKind, type PrivateKey } from "../../shared/pki/keys";
export { NO_NAMES, type AltNames, type Subject } from "../../shared/pki/names";
export { apr1, isLetIn } from "../../shared/pki/passwords";
export { isSignedBy, readCertificate } from "../../shared/pki/read-certificate";
export { readKey } from "../../shared/pki/read-key";
export { subjectText } from "../../shared/pki/read-names";
export { readRequest, requestText } from "../../shared/pki/request";
export { PORTS } from "../../shared/kubernetes/ports";
export { findByName, findKind, resources } from "../../kubernetes/api/registry";
export {
  httpOnly,
  isGoodFor,
  isHttp,
  queryOf,
  SELF_SIGNED,
  type ApiRequest,
  type ApiResponse,
  type ServerCertificate,
} from "../../shared/http/http";
export { requestInfoOf, type RequestInfo } from "../../kubernetes/api/requests/request-info";
export {
  compileLabelMap,
  compileLabelSelector,
  parseLabelSelector,
  SelectorError,
} from "../../kubernetes/api/requests/selector";
export {
  badRequest,
  forbidden,
  internalError,
  isStatus,
  pathNotFound,
} from "../../kubernetes/api/requests/status";
export { defineResource, type ResourceDefinition } from "../../kubernetes/api/resource";
export { rangesIn } from "../../kubernetes/api/text/source-lines";
export { yamlErrorLine, yamlLines } from "../../kubernetes/api/text/yaml-lines";
export { inspectJson } from "../../kubernetes/api/text/json";
export { inspectYaml, readYaml, splitDocuments } from "../../kubernetes/api/text/yaml";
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
} from "../../kubernetes/api/types";
export { KUBERNETES_VERSION, minorOf } from "../../shared/kubernetes/version";
export * as refusals from "../../kubernetes/api/requests/status";
