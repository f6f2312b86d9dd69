/** The annotations that named a pod's profiles before there were fields for them. */
export const SECCOMP_POD = "seccomp.security.alpha.kubernetes.io/pod";
/** Each of these two is followed by the name of a container. */
export const SECCOMP_CONTAINER = "container.seccomp.security.alpha.kubernetes.io/";
export const APPARMOR_CONTAINER = "container.apparmor.security.beta.kubernetes.io/";
