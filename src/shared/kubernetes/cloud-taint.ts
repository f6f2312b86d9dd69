/** Keeps pods off a node until the cloud-controller-manager has set it up. */
export const UNINITIALIZED = "node.cloudprovider.kubernetes.io/uninitialized";
