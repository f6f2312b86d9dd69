/** API server and kubelet features that only users and their tools request. */
import { applyJsonPatch } from "../../sim/api/patch/json-patch";
import { onlyResize } from "../../sim/api/validation/pod-resize";
import { callWebhooks } from "../../sim/apiserver/admission/webhook-calls";
import { webhookCalls } from "../../sim/apiserver/admission/webhooks";
import { watchApiServices } from "../../sim/apiserver/aggregation/availability";
import { proxyToApiService } from "../../sim/apiserver/aggregation/aggregator-proxy";
import { Impersonation } from "../../sim/apiserver/auth/impersonation";
import { missingRights } from "../../sim/apiserver/auth/missing-rights";
import { settleApiServices } from "../../sim/apiserver/hooks/api-services";
import { publishAuthentication } from "../../sim/apiserver/hooks/deferred";
import { ensureNodeBootstrapBindings } from "../../sim/apiserver/hooks/node-bootstrap-bindings";
import { reconcilePolicy } from "../../sim/apiserver/hooks/reconcile-policy";
import { documentAt } from "../../sim/apiserver/http/documents";
import { lazyHandlers } from "../../sim/apiserver/http/lazy-handlers";
import { proxyRequest } from "../../sim/apiserver/http/proxy";
import * as certificates from "../../sim/apiserver/registry/certificates";
import { ConvertingStorage } from "../../sim/apiserver/registry/conversion";
import { evictPod } from "../../sim/apiserver/registry/eviction";
import { allComponentStatuses, componentStatus } from "../../sim/apiserver/registry/health-of-components";
import { podLogs } from "../../sim/apiserver/registry/pod-logs";
import { podPorts, podSession } from "../../sim/apiserver/registry/pod-sessions";
import { planResize } from "../../sim/apiserver/registry/resize";
import { getScale, applyScale, scales, updateScale } from "../../sim/apiserver/registry/scale-verbs";
import { keepClientCertificate } from "../../sim/node/kubelet/certificates";
import { clientCertificate } from "../../sim/node/kubelet/machine/node-agent";
import { resizing } from "../../sim/node/kubelet/resize/lazy";
import { resizeContainers } from "../../sim/node/kubelet/resize/pod-resize";
import { resizeMessage } from "../../sim/node/kubelet/resize/resize-messages";
import { bearerOf } from "../../sim/node/kubelet/server/bearer";
import { lazyUserHandlers, lazyBearerAuth } from "../../sim/node/kubelet/server/kubelet-server";
import { handleUserRequest } from "../../sim/node/kubelet/server/user-handlers";
import { metricsApi } from "../../sim/node/metrics-server/lazy-api";
import { MetricsApi } from "../../sim/node/metrics-server/metrics-api";

metricsApi.provide(MetricsApi);
webhookCalls.provide(callWebhooks);
lazyBearerAuth.provide(bearerOf);
lazyUserHandlers.provide(handleUserRequest);
clientCertificate.provide(keepClientCertificate);
resizing.provide({ resizeContainers, resizeMessage });
lazyHandlers.provide({
  applyJsonPatch,
  certificates,
  documentAt,
  proxyRequest,
  componentStatus,
  allComponentStatuses,
  settleApiServices,
  watchApiServices,
  passOn: proxyToApiService,
  publishAuthentication,
  expectNewcomers: ensureNodeBootstrapBindings,
  Converting: ConvertingStorage,
  podLogs,
  podSession,
  podPorts,
  evictPod,
  scales,
  getScale,
  updateScale,
  applyScale,
  onlyResize,
  planResize,
  Impersonation,
  missingRights,
  reconcilePolicy,
});
