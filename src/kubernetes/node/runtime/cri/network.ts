/** The CNI config directory. Pod networking requires a file here. */
export const CNI_FOLDER = "/etc/cni/net.d/";
