/** Legacy annotations that set a pod's security profiles before the fields existed. */
export const SECCOMP_POD = "seccomp.security.alpha.kubernetes.io/pod";
/** These two prefixes are followed by a container name. */
export const SECCOMP_CONTAINER = "container.seccomp.security.alpha.kubernetes.io/";
export const APPARMOR_CONTAINER = "container.apparmor.security.beta.kubernetes.io/";
