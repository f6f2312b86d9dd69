/** Detects hostnames that do not exist on the public internet. */
import { compareText } from "./shared";
import { isTypoOf } from "./typos";

const IS_EXAMPLE = /(?:^|\.)example\.(?:com|org|net)$|^(?:my|your|some)-?registry\b/;
/** Hosts that only somebody's own network knows: a name of one word, or one in a domain that is not public. */
const IS_INSIDE =
  /^[^.]+$|\.(?:corp|home|home\.arpa|internal|intranet|invalid|lab|lan|local|localdomain|svc|test)$/;

/** Is it an example, or a name in somebody's own network? */
export const isNotPublic = (host: string): boolean => IS_EXAMPLE.test(host) || IS_INSIDE.test(host);

const sorted = (host: string): string => host.split(".").toSorted(compareText).join(".");

/** Is one the other with a wrong letter, or with its words in another order? */
export const isHostTypo = (a: string, b: string): boolean =>
  isTypoOf(a, b) || (a !== b && sorted(a) === sorted(b));
