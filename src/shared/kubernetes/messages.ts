/**
 * Upstream's messages that are the only record of a cause in the API. The component that writes one and the code that
 * explains it share its text here.
 */

/** Opens each error of Go's certificate verification. */
export const X509_ERROR = "x509: ";

export const NODES_AVAILABLE = " nodes are available:";
export const UNTOLERATED_TAINT = "node(s) had untolerated taint(s)";

export const POD_REJECTED = "Pod was rejected";
export const lowOnResource = (resource: string): string => `The node was low on resource: ${resource}.`;

/** The rules of a LimitRange, which continue with ` per TYPE is VALUE`. */
export const LIMIT_RULES = {
  min: (resource: string): string => `minimum ${resource} usage`,
  max: (resource: string): string => `maximum ${resource} usage`,
  maxLimitRequestRatio: (resource: string): string => `${resource} max limit to request ratio`,
} as const;

export const limitRule = (
  bound: keyof typeof LIMIT_RULES,
  resource: string,
  type: string,
  value: string,
): string => `${LIMIT_RULES[bound](resource)} per ${type} is ${value}`;

export const exceededQuota = (name: string): string => `exceeded quota: ${name}, requested:`;
export const unspecifiedForQuota = (name: string): string => `failed quota: ${name}: must specify`;
