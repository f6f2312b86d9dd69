/** Detects hostnames that do not exist on the public internet. */
import { compareText } from "./shared";
import { isTypoOf } from "./typos";

const IS_EXAMPLE = /(?:^|\.)example\.(?:com|org|net)$|^(?:my|your|some)-?registry\b/;
/** Private hostnames: single labels, or names in a non-public domain. */
const IS_INSIDE =
  /^[^.]+$|\.(?:corp|home|home\.arpa|internal|intranet|invalid|lab|lan|local|localdomain|svc|test)$/;

/** Whether a host is an example domain or a private name. */
export const isNotPublic = (host: string): boolean => IS_EXAMPLE.test(host) || IS_INSIDE.test(host);

const sorted = (host: string): string => host.split(".").toSorted(compareText).join(".");

/** Whether two hosts differ by a typo or only in word order. */
export const isHostTypo = (a: string, b: string): boolean =>
  isTypoOf(a, b) || (a !== b && sorted(a) === sorted(b));
