/** Logging, metrics and secure serving flags, shared by all control plane components except etcd. */
export const SERVER_FLAGS = `
  allow-metric-labels allow-metric-labels-manifest authentication-token-webhook-cache-ttl
  authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl bind-address
  cert-dir client-ca-file contention-profiling disable-http2-serving disabled-metrics emulated-version
  feature-gates help http2-max-streams-per-connection log-flush-frequency log-json-info-buffer-size
  log-json-split-stream log-text-info-buffer-size log-text-split-stream logging-format
  min-compatibility-version permit-address-sharing permit-port-sharing profiling requestheader-allowed-names
  requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers
  requestheader-uid-headers requestheader-username-headers secure-port show-hidden-metrics-for-version
  tls-cert-file tls-cipher-suites tls-curve-preferences tls-min-version tls-private-key-file tls-sni-cert-key
  v version vmodule`;

/** The server flags plus API client and leader election flags, used by the scheduler and both controller managers. */
export const CLIENT_FLAGS = `
  ${SERVER_FLAGS} authentication-kubeconfig authentication-skip-lookup authentication-tolerate-lookup-failure
  authorization-always-allow-paths authorization-kubeconfig kube-api-burst kube-api-content-type kube-api-qps
  kubeconfig leader-elect leader-elect-lease-duration leader-elect-renew-deadline leader-elect-resource-lock
  leader-elect-resource-name leader-elect-resource-namespace leader-elect-retry-period master`;
