/** The version of metrics-server and its image. */
export const METRICS_SERVER_VERSION = "0.8.0";
