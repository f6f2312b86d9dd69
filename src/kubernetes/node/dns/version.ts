/** The version of CoreDNS and its image. */
export const COREDNS_VERSION = "1.14.2";

/** Build metadata of that release. */
export const COREDNS_BUILD = { go: "go1.26.1", revision: "dd1df4f" };
