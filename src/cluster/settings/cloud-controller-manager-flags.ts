import { CLIENT_FLAGS } from "./common-flags";

/** The flags defined in `k8s.io/cloud-provider/options` v0.36. */
export const CLOUD_CONTROLLER_MANAGER_FLAGS = `
  ${CLIENT_FLAGS} allocate-node-cidrs allow-untagged-cloud cidr-allocator-type cloud-config cloud-provider
  cluster-cidr cluster-name concurrent-node-status-updates concurrent-node-syncs concurrent-service-syncs
  configure-cloud-routes controller-start-interval controllers enable-leader-migration
  external-cloud-volume-plugin leader-migration-config min-resync-period node-monitor-period
  node-status-update-frequency node-sync-period route-reconciliation-period use-service-account-credentials
  webhook-bind-address webhook-cert-dir webhook-disable-http2-serving webhook-secure-port
  webhook-tls-cert-file webhook-tls-cipher-suites webhook-tls-curve-preferences webhook-tls-min-version
  webhook-tls-private-key-file webhook-tls-sni-cert-key webhooks`;
