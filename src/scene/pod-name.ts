/** Short pod names for the stage and captions. */

/** Template hashes use a restricted alphabet, so words and CronJob timestamps do not match. */
const TEMPLATE_HASH = /-[4-9bcdf]{6,10}(-[bcdfghjklmnpqrstvwxz2456789]{5})$/;

/** Drops the template hash and keeps the unique suffix: `web-6d9c5b7f4-x7k2p` → `web-x7k2p`. */
export const shortPodName = (name: string): string => name.replace(TEMPLATE_HASH, "$1");
