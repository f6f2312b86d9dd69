/** The version of etcd, its clients and its image. */
export const ETCD_VERSION = "3.6.8";
