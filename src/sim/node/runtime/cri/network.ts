/** Without a configuration in this folder a machine has no network for pods. */
export const CNI_FOLDER = "/etc/cni/net.d/";
