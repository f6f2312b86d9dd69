/** Validation of Services (`pkg/apis/core/validation/validation.go` ValidateServiceCreate, ValidateServiceUpdate). */
import { duplicate, forbiddenField, invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import { isExposed, isHealthChecked } from "../kinds/service";
import type { LazyRules } from "../lazy-rules";
import { addressBits } from "../notation/cidr";
import type { Service, ServicePort } from "../types";
import { isDns1123Label, isDns1123Subdomain, isQualifiedName } from "../validation/names";
import { validateLabels } from "../validation/object-meta";
import { oneOf, portNumber, PROTOCOLS, validatePort } from "../validation/ports";
import { cidrErrors, destinationIpErrors, ipErrors, withoutKeptAddresses } from "./addresses";
import { clusterIpsOf, validateFamilies, validateFamiliesUpdate, validateSupport } from "./service-families";

type Spec = Service["spec"];

const TYPES: readonly string[] = ["ClusterIP", "ExternalName", "LoadBalancer", "NodePort"];
const AFFINITIES: readonly string[] = ["ClientIP", "None"];
const POLICIES: readonly string[] = ["Cluster", "Local"];
const DISTRIBUTIONS: readonly string[] = ["PreferClose", "PreferSameZone", "PreferSameNode"];
/** A day. */
const AFFINITY_SECONDS_MAX = 86_400;
const FOR_LOAD_BALANCERS = "may only be used when `type` is 'LoadBalancer'";
const SET_ONCE = "may not change once set";

const TOPOLOGY_MODE = "service.kubernetes.io/topology-mode";
/** The deprecated predecessor of the topology mode annotation. */
const TOPOLOGY_HINTS = "service.kubernetes.io/topology-aware-hints";
const SOURCE_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges";

/** Upstream allocates before it validates, so IP errors hide all other errors. */
function validate(service: Service): FieldError[] {
  const errors = validateFamilies(service.spec);
  return errors.length > 0 ? errors : validateWhole(service);
}

function validateUpdate(next: Service, prev: Service): FieldError[] {
  const errors = withoutKeptAddresses(validateFamilies(next.spec), () => validateFamilies(prev.spec));
  if (errors.length > 0) return errors;
  errors.push(...validateFamiliesUpdate(next.spec, prev.spec));
  const { type, loadBalancerClass, healthCheckNodePort } = next.spec;
  if (
    type === "LoadBalancer" &&
    prev.spec.type === type &&
    loadBalancerClass !== prev.spec.loadBalancerClass
  ) {
    errors.push(invalid("spec.loadBalancerClass", loadBalancerClass ?? null, SET_ONCE));
  }
  if (isHealthChecked(next.spec) && isHealthChecked(prev.spec)) {
    if (healthCheckNodePort !== prev.spec.healthCheckNodePort) {
      errors.push(forbiddenField("spec.healthCheckNodePort", "field is immutable"));
    }
  }
  return [...errors, ...withoutKeptAddresses(validateWhole(next), () => validateWhole(prev))];
}

function validateWhole(service: Service): FieldError[] {
  const errors: FieldError[] = [];
  const { metadata, spec } = service;
  const { [TOPOLOGY_MODE]: mode, [TOPOLOGY_HINTS]: hints } = metadata.annotations ?? {};
  if (mode !== undefined && hints !== undefined && mode !== hints) {
    const text = `must match annotations[${TOPOLOGY_HINTS}] when both are specified`;
    errors.push(invalid(`metadata.annotations[${TOPOLOGY_MODE}]`, mode, text));
  }
  const { ports = [], type } = spec;
  const isHeadless = spec.clusterIP === "None";
  if (ports.length === 0 && !isHeadless && type !== "ExternalName") errors.push(required("spec.ports"));
  if (isHeadless && (type === "NodePort" || type === "LoadBalancer")) {
    errors.push(invalid("spec.clusterIPs[0]", "None", `may not be set to 'None' for ${type} services`));
  }
  if (type === "ExternalName") validateExternalName(spec, errors);
  const names = new Set<string>();
  for (const [i, port] of ports.entries()) {
    if (ports.length > 1 && !port.name) errors.push(required(`spec.ports[${i}].name`));
    validateServicePort(port, names, `spec.ports[${i}]`, errors);
  }
  if (spec.selector !== undefined) validateLabels(spec.selector, "spec.selector", errors);
  validateAffinity(spec, errors);
  for (const [i, ip] of (spec.externalIPs ?? []).entries()) {
    const messages = ipErrors(ip);
    for (const text of messages.length > 0 ? messages : destinationIpErrors(ip)) {
      errors.push(invalid(`spec.externalIPs[${i}]`, ip, text));
    }
  }
  oneOf(type, TYPES, "spec.type", errors);
  validateNumbers(ports, type, errors);
  validateLoadBalancing(service, errors);
  validateTraffic(spec, errors);
  return errors;
}

function validateExternalName(spec: Spec, errors: FieldError[]): void {
  const text = "may not be set for ExternalName services";
  if (clusterIpsOf(spec).length > 0) errors.push(forbiddenField("spec.clusterIPs", text));
  if ((spec.ipFamilies ?? []).length > 0) errors.push(forbiddenField("spec.ipFamilies", text));
  if (spec.ipFamilyPolicy !== undefined) errors.push(forbiddenField("spec.ipFamilyPolicy", text));
  const name = spec.externalName?.replace(/\.$/, "");
  if (!name) errors.push(required("spec.externalName"));
  else
    for (const message of isDns1123Subdomain(name, false))
      errors.push(invalid("spec.externalName", name, message));
}

function validateServicePort(
  port: ServicePort,
  names: Set<string>,
  field: string,
  errors: FieldError[],
): void {
  const { name, appProtocol } = port;
  if (name) {
    for (const text of isDns1123Label(name, false)) errors.push(invalid(`${field}.name`, name, text));
    if (names.has(name)) errors.push(duplicate(`${field}.name`, name));
    names.add(name);
  }
  portNumber(port.port, `${field}.port`, errors);
  oneOf(port.protocol, PROTOCOLS, `${field}.protocol`, errors);
  validatePort(port.targetPort, `${field}.targetPort`, errors);
  if (appProtocol === undefined) return;
  for (const text of isQualifiedName(appProtocol)) {
    errors.push(invalid(`${field}.appProtocol`, appProtocol, text));
  }
}

function validateAffinity({ sessionAffinity, sessionAffinityConfig }: Spec, errors: FieldError[]): void {
  oneOf(sessionAffinity, AFFINITIES, "spec.sessionAffinity", errors);
  const seconds = sessionAffinityConfig?.clientIP?.timeoutSeconds;
  if (seconds === undefined || (seconds > 0 && seconds <= AFFINITY_SECONDS_MAX)) return;
  const text = `must be greater than 0 and less than ${AFFINITY_SECONDS_MAX}`;
  errors.push(invalid("spec.sessionAffinityConfig.clientIP.timeoutSeconds", seconds, text));
}

/** Port numbers must be unique per protocol. */
function validateNumbers(
  ports: readonly ServicePort[],
  type: string | undefined,
  errors: FieldError[],
): void {
  const taken = new Set<string>();
  for (const [i, { nodePort }] of type === "ClusterIP" ? ports.entries() : []) {
    if (nodePort)
      errors.push(forbiddenField(`spec.ports[${i}].nodePort`, "may not be used when `type` is 'ClusterIP'"));
  }
  for (const [i, { nodePort, protocol }] of ports.entries()) {
    const key = `node ${protocol}/${nodePort}`;
    if (nodePort && taken.has(key)) errors.push(duplicate(`spec.ports[${i}].nodePort`, nodePort));
    taken.add(key);
  }
  for (const [i, { port, protocol }] of ports.entries()) {
    const key = `${protocol}/${port}`;
    // Upstream prints the internal type, with only the compared fields set.
    const shown = { Name: "", Protocol: protocol, AppProtocol: null, Port: port, TargetPort: 0, NodePort: 0 };
    if (taken.has(key)) errors.push(duplicate(`spec.ports[${i}]`, shown));
    taken.add(key);
  }
}

/** Validates LoadBalancer-only fields. */
function validateLoadBalancing({ metadata, spec }: Service, errors: FieldError[]): void {
  const isBalanced = spec.type === "LoadBalancer";
  const { loadBalancerSourceRanges: ranges = [], loadBalancerClass } = spec;
  const annotated = metadata.annotations?.[SOURCE_RANGES];
  // Upstream uses the Go field name in this path.
  const field =
    ranges.length > 0 ? "spec.LoadBalancerSourceRanges" : `metadata.annotations[${SOURCE_RANGES}]`;
  if (!isBalanced && (ranges.length > 0 || annotated !== undefined)) {
    errors.push(forbiddenField(field, FOR_LOAD_BALANCERS));
  }
  const list = ranges.length > 0 || !annotated?.trim() ? ranges : annotated.split(",");
  for (const [i, range] of list.entries()) {
    const at = list === ranges ? `${field}[${i}]` : field;
    for (const text of cidrErrors(range.trim())) errors.push(invalid(at, range.trim(), text));
  }
  if (!isBalanced && spec.allocateLoadBalancerNodePorts !== undefined) {
    errors.push(forbiddenField("spec.allocateLoadBalancerNodePorts", FOR_LOAD_BALANCERS));
  }
  if (loadBalancerClass === undefined) return;
  if (!isBalanced) errors.push(forbiddenField("spec.loadBalancerClass", FOR_LOAD_BALANCERS));
  for (const text of isBalanced ? isQualifiedName(loadBalancerClass) : []) {
    errors.push(invalid("spec.loadBalancerClass", loadBalancerClass, text));
  }
}

function validateTraffic(spec: Spec, errors: FieldError[]): void {
  const { healthCheckNodePort: port, trafficDistribution } = spec;
  const { externalTrafficPolicy: external, internalTrafficPolicy: internal } = spec;
  if (isExposed(spec)) oneOf(external, POLICIES, "spec.externalTrafficPolicy", errors);
  else if (external) {
    const text = "may only be set for externally-accessible services";
    errors.push(invalid("spec.externalTrafficPolicy", external, text));
  }
  if (port && isHealthChecked(spec)) portNumber(port, "spec.healthCheckNodePort", errors);
  else if (port) {
    const text = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'";
    errors.push(invalid("spec.healthCheckNodePort", port, text));
  }
  if (internal !== undefined && !POLICIES.includes(internal)) {
    errors.push(notSupported("spec.internalTrafficPolicy", internal, POLICIES));
  }
  if (trafficDistribution !== undefined && !DISTRIBUTIONS.includes(trafficDistribution)) {
    errors.push(notSupported("spec.trafficDistribution", trafficDistribution, DISTRIBUTIONS));
  }
}

/** Validates the load balancer status (`ValidateLoadBalancerStatus`). */
function validateStatusUpdate(next: Service, prev: Service): FieldError[] {
  return withoutKeptAddresses(validateStatus(next), () => validateStatus(prev));
}

function validateStatus({ spec, status }: Service): FieldError[] {
  const errors: FieldError[] = [];
  const field = "status.loadBalancer.ingress";
  const list = status.loadBalancer?.ingress ?? [];
  if (spec.type !== "LoadBalancer" && list.length > 0) {
    return [forbiddenField(field, "may only be used when `spec.type` is 'LoadBalancer'")];
  }
  for (const [i, { ip, ipMode, hostname }] of list.entries()) {
    const at = `${field}[${i}]`;
    for (const text of ip ? ipErrors(ip) : []) errors.push(invalid(`${at}.ip`, ip, text));
    if (ipMode !== undefined) {
      if (!ip) errors.push(forbiddenField(`${at}.ipMode`, "may not be specified when `ip` is not set"));
      else oneOf(ipMode, ["Proxy", "VIP"], `${at}.ipMode`, errors);
    }
    if (!hostname) continue;
    const messages = [...isDns1123Subdomain(hostname, false)];
    if (addressBits(hostname) !== undefined) messages.push("must be a DNS name, not an IP address");
    for (const text of messages) errors.push(invalid(`${at}.hostname`, hostname, text));
  }
  return errors;
}

/** `pkg/api/service/warnings.go`. */
function warnings({ metadata, spec }: Service): string[] {
  const { type, externalIPs = [] } = spec;
  const isHeadless = type === "ClusterIP" && spec.clusterIP === "None";
  const isElsewhere = type === "ExternalName";
  const candidates: [boolean, string][] = [
    [
      metadata.annotations?.[TOPOLOGY_HINTS] !== undefined,
      `annotation ${TOPOLOGY_HINTS} is deprecated, please use ${TOPOLOGY_MODE} instead`,
    ],
    [isHeadless && !!spec.loadBalancerIP, "spec.loadBalancerIP is ignored for headless services"],
    [isHeadless && externalIPs.length > 0, "spec.externalIPs is ignored for headless services"],
    [isHeadless && spec.sessionAffinity !== "None", "spec.SessionAffinity is ignored for headless services"],
    [
      !isHeadless && !isElsewhere && externalIPs.length > 0,
      "spec.externalIPs is deprecated and may no longer be implemented in some clusters",
    ],
    [isElsewhere && externalIPs.length > 0, 'spec.externalIPs is ignored when spec.type is "ExternalName"'],
    [
      !isElsewhere && !!spec.externalName,
      'spec.externalName is ignored when spec.type is not "ExternalName"',
    ],
  ];
  return candidates.flatMap(([applies, text]) => (applies ? [text] : []));
}

export const service: LazyRules["service"] = {
  validate,
  validateUpdate,
  validateSupport,
  validateStatusUpdate,
  warnings,
};
