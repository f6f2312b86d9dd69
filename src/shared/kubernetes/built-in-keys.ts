const RESERVED_PREFIX =
  /^([^/]+\.)?(kubernetes\.io|k8s\.io|amazonaws\.com|k8s\.aws|google\.com|gke\.io|azure\.com)\//;
/** Keys with a reserved prefix that only administrators set on a worker. */
const ADMIN_KEY =
  /(^|\.)node-(role|restriction)\.kubernetes\.io\/|^node\.kubernetes\.io\/(out-of|exclude-from)-/;

/** True for the key of a Node's label or taint that Kubernetes or a cloud provider sets. */
export const isBuiltInKey = (key: string): boolean => RESERVED_PREFIX.test(key) && !ADMIN_KEY.test(key);
