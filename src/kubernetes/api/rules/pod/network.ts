/** Validation of a pod's DNS settings and hostname. */
import { forbiddenField, invalid, required, tooLong } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { PodSpec } from "../../types";
import { isDns1123Label, isDns1123Subdomain, maxLengthText } from "../../validation/names";
import { ipErrors } from "../addresses";

/** The Linux libc resolver limits. */
const NAMESERVERS_MAX = 3;
const SEARCHES_MAX = 32;
const SEARCH_LENGTH_MAX = 2048;
const NAME_MAX = 253;
/** The kernel's hostname length limit. */
const OVERRIDE_MAX = 64;

const LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
const SEARCH = /^_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\._?[a-z0-9]([-_a-z0-9]*[a-z0-9])?)*$/;
const BAD_SEARCH =
  "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must " +
  "start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is " +
  `'${LABEL}(\\.${LABEL})*')`;

function validateIp(ip: string, field: string, errors: FieldError[]): void {
  for (const text of ipErrors(ip)) errors.push(invalid(field, ip, text));
}

/** `dnsPolicy: None` requires explicit nameservers. */
export function validateDns({ dnsPolicy, dnsConfig }: PodSpec, of: string, errors: FieldError[]): void {
  const field = `${of}.dnsConfig`;
  const { nameservers = [], searches = [], options = [] } = dnsConfig ?? {};
  if (dnsPolicy === "None" && dnsConfig === undefined) {
    errors.push(required(field, "must provide `dnsConfig` when `dnsPolicy` is None"));
    return;
  }
  if (dnsPolicy === "None" && nameservers.length === 0) {
    const text = "must provide at least one DNS nameserver when `dnsPolicy` is None";
    errors.push(required(`${field}.nameservers`, text));
    return;
  }
  if (nameservers.length > NAMESERVERS_MAX) {
    const text = `must not have more than ${NAMESERVERS_MAX} nameservers`;
    errors.push(invalid(`${field}.nameservers`, nameservers, text));
  }
  for (const [i, ip] of nameservers.entries()) validateIp(ip, `${field}.nameservers[${i}]`, errors);
  if (searches.length > SEARCHES_MAX) {
    const text = `must not have more than ${SEARCHES_MAX} search paths`;
    errors.push(invalid(`${field}.searches`, searches, text));
  }
  if (searches.join(" ").length > SEARCH_LENGTH_MAX) {
    const text = `must not have more than ${SEARCH_LENGTH_MAX} characters (including spaces) in the search list`;
    errors.push(invalid(`${field}.searches`, searches, text));
  }
  for (const [i, search] of searches.entries()) {
    if (search === ".") continue;
    const name = search.endsWith(".") ? search.slice(0, -1) : search;
    const at = `${field}.searches[${i}]`;
    if (name.length > NAME_MAX) errors.push(invalid(at, name, maxLengthText(NAME_MAX)));
    if (!SEARCH.test(name)) errors.push(invalid(at, name, BAD_SEARCH));
  }
  for (const [i, { name }] of options.entries()) {
    if (!name) errors.push(required(`${field}.options[${i}]`, "must not be empty"));
  }
}

export function validateHostNames(spec: PodSpec, field: string, errors: FieldError[]): void {
  for (const key of ["hostname", "subdomain"] as const) {
    const name = spec[key];
    if (name === undefined || name === "") continue;
    for (const text of isDns1123Label(name, false)) errors.push(invalid(`${field}.${key}`, name, text));
  }
}

export function validateHostnameOverride(spec: PodSpec, of: string, errors: FieldError[]): void {
  const { hostnameOverride: name, setHostnameAsFQDN, hostNetwork } = spec;
  if (name === undefined) return;
  const field = `${of}.hostnameOverride`;
  for (const [other, isSet] of Object.entries({ setHostnameAsFQDN, hostNetwork })) {
    if (isSet === true) errors.push(forbiddenField(field, `may not be specified when ${other} is true`));
  }
  if (name.length > OVERRIDE_MAX) errors.push(tooLong(field, OVERRIDE_MAX));
  for (const text of isDns1123Subdomain(name, false)) errors.push(invalid(field, name, text));
}

export function validateHostAliases({ hostAliases = [] }: PodSpec, of: string, errors: FieldError[]): void {
  for (const [i, { ip = "", hostnames = [] }] of hostAliases.entries()) {
    const field = `${of}.hostAliases[${i}]`;
    validateIp(ip, `${field}.ip`, errors);
    for (const [j, name] of hostnames.entries()) {
      for (const text of isDns1123Subdomain(name, false)) {
        errors.push(invalid(`${field}.hostnames[${j}]`, name, text));
      }
    }
  }
}
