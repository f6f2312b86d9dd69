/** Validation of EndpointSlices and Endpoints (`pkg/apis/discovery/validation/validation.go`, `ValidateEndpoints`). */
import { addInvalidErrors, duplicate, invalid, notSupported, required, tooMany } from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import type { Endpoints, EndpointSlice } from "../types";
import { isDns1123Label, isDns1123Subdomain, isLabelValue, isQualifiedName } from "../validation/names";
import type { NameRule } from "../validation/names";
import { validateLabels } from "../validation/object-meta";
import { oneOf, portNumber, PROTOCOLS } from "../validation/ports";
import { destinationIpErrors, ipErrors, isIpv6 } from "./addresses";

type Subset = NonNullable<Endpoints["subsets"]>[number];
type Endpoint = EndpointSlice["endpoints"][number];
type SlicePort = NonNullable<EndpointSlice["ports"]>[number];
type Hints = readonly { readonly name?: string }[];

const ADDRESS_TYPES: readonly string[] = ["FQDN", "IPv4", "IPv6"];
const ENDPOINTS_MAX = 1000;
const PORTS_MAX = 20_000;
const ADDRESSES_MAX = 100;
const TOPOLOGY_MAX = 16;
const HINTS_MAX = 8;

/** The fields that identify the owner of an address in both kinds. */
interface Owner {
  readonly hostname?: string;
  readonly nodeName?: string;
}

function validateOwner({ hostname, nodeName }: Owner, field: string, errors: FieldError[]): void {
  if (nodeName !== undefined) {
    addInvalidErrors(isDns1123Subdomain(nodeName, false), `${field}.nodeName`, nodeName, errors);
  }
  if (hostname !== undefined)
    addInvalidErrors(isDns1123Label(hostname, false), `${field}.hostname`, hostname, errors);
}

function validateSubset(subset: Subset, field: string, errors: FieldError[]): void {
  const { addresses = [], notReadyAddresses = [], ports = [] } = subset;
  if (addresses.length + notReadyAddresses.length === 0) {
    errors.push(required(field, "must specify `addresses` or `notReadyAddresses`"));
  }
  for (const [key, list] of Object.entries({ addresses, notReadyAddresses })) {
    for (const [i, address] of list.entries()) {
      const at = `${field}.${key}[${i}]`;
      const ip = address.ip ?? "";
      const messages = ipErrors(ip);
      addInvalidErrors(messages, `${at}.ip`, ip, errors);
      validateOwner(address, at, errors);
      if (messages.length === 0) addInvalidErrors(destinationIpErrors(ip), `${at}.ip`, ip, errors);
    }
  }
  for (const [i, port] of ports.entries()) {
    const at = `${field}.ports[${i}]`;
    const { name = "", appProtocol } = port;
    if (name !== "") addInvalidErrors(isDns1123Label(name, false), `${at}.name`, name, errors);
    else if (ports.length > 1) errors.push(required(`${at}.name`));
    portNumber(port.port, `${at}.port`, errors);
    oneOf(port.protocol, PROTOCOLS, `${at}.protocol`, errors);
    if (appProtocol !== undefined) {
      addInvalidErrors(isQualifiedName(appProtocol), `${at}.appProtocol`, appProtocol, errors);
    }
  }
}

export const endpoints: LazyRules["endpoints"] = {
  validate({ subsets = [] }) {
    const errors: FieldError[] = [];
    for (const [i, subset] of subsets.entries()) validateSubset(subset, `subsets[${i}]`, errors);
    return errors;
  },
};

function validatePorts(ports: readonly SlicePort[], errors: FieldError[]): void {
  if (ports.length > PORTS_MAX) {
    errors.push(tooMany("ports", ports.length, PORTS_MAX));
    return;
  }
  const names = new Set<string>();
  for (const [i, { name = "", protocol, appProtocol }] of ports.entries()) {
    const at = `ports[${i}]`;
    if (name !== "") addInvalidErrors(isDns1123Label(name, false), `${at}.name`, name, errors);
    if (names.has(name)) errors.push(duplicate(`${at}.name`, name));
    names.add(name);
    oneOf(protocol, PROTOCOLS, `${at}.protocol`, errors);
    if (appProtocol !== undefined) {
      addInvalidErrors(isQualifiedName(appProtocol), `${at}.appProtocol`, appProtocol, errors);
    }
  }
}

/** Validates a fully qualified domain name. */
function fqdnErrors(name: string): readonly string[] {
  const bare = name.endsWith(".") ? name.slice(0, -1) : name;
  const messages = isDns1123Subdomain(bare, false);
  if (messages.length > 0) return messages;
  if (!bare.includes(".")) return ["should be a domain with at least two segments separated by dots"];
  return bare.split(".").flatMap((label) => isDns1123Label(label, false));
}

function validateAddress(address: string, type: string, field: string, errors: FieldError[]): void {
  const at = field.replace(/\[\d+\]$/, "");
  if (type === "FQDN") {
    if (address === "") errors.push(required(field));
    else addInvalidErrors(fqdnErrors(address), field, address, errors);
    return;
  }
  const messages = ipErrors(address);
  addInvalidErrors(messages, field, address, errors);
  if (messages.length > 0) return;
  if (isIpv6(address) !== (type === "IPv6")) errors.push(invalid(at, address, `must be an ${type} address`));
  addInvalidErrors(destinationIpErrors(address), field, address, errors);
}

function validateHints(hints: Hints, rule: NameRule, field: string, errors: FieldError[]): void {
  if (hints.length > HINTS_MAX) {
    errors.push(tooMany(field, hints.length, HINTS_MAX));
    return;
  }
  const names = new Set<string>();
  for (const [i, { name = "" }] of hints.entries()) {
    const at = `${field}[${i}].name`;
    if (names.has(name)) errors.push(duplicate(at, name));
    names.add(name);
    addInvalidErrors(rule(name, false), at, name, errors);
  }
}

function validateEndpoint(endpoint: Endpoint, type: string, field: string, errors: FieldError[]): void {
  const { deprecatedTopology: topology = {} } = endpoint;
  const addresses = endpoint.addresses ?? [];
  // `forNodes` is missing from `kubernetes-types`.
  const { forZones = [], forNodes = [] }: { forZones?: Hints; forNodes?: Hints } = endpoint.hints ?? {};
  const at = `${field}.addresses`;
  if (addresses.length === 0) errors.push(required(at, "must contain at least 1 address"));
  if (addresses.length > ADDRESSES_MAX) errors.push(tooMany(at, addresses.length, ADDRESSES_MAX));
  if (ADDRESS_TYPES.includes(type)) {
    for (const [i, address] of addresses.entries()) validateAddress(address, type, `${at}[${i}]`, errors);
  }
  const labels = Object.keys(topology).length;
  if (labels > TOPOLOGY_MAX) errors.push(tooMany(`${field}.deprecatedTopology`, labels, TOPOLOGY_MAX));
  validateLabels(topology, `${field}.deprecatedTopology`, errors);
  validateOwner(endpoint, field, errors);
  validateHints(forZones, isLabelValue, `${field}.hints.forZones`, errors);
  validateHints(forNodes, isDns1123Subdomain, `${field}.hints.forNodes`, errors);
}

export const endpointSlice: LazyRules["endpointSlice"] = {
  validate(slice) {
    const { ports = [] } = slice;
    const addressType = slice.addressType ?? "";
    const list = slice.endpoints ?? [];
    const errors: FieldError[] = [];
    if (addressType === "") errors.push(required("addressType"));
    else if (!ADDRESS_TYPES.includes(addressType)) {
      errors.push(notSupported("addressType", addressType, ADDRESS_TYPES));
    }
    validatePorts(ports, errors);
    if (list.length > ENDPOINTS_MAX) errors.push(tooMany("endpoints", list.length, ENDPOINTS_MAX));
    else {
      for (const [i, endpoint] of list.entries()) {
        validateEndpoint(endpoint, addressType, `endpoints[${i}]`, errors);
      }
    }
    return errors;
  },
};
