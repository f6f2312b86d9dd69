/** The directory in which the local-path provisioner creates a world-writable directory for each volume. */
export const FOLDERS_HOME = "/opt/local-path-provisioner";
