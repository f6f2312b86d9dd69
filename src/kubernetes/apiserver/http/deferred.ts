/** Detects requests that need objects created on demand (`hooks/deferred`). */
import { textIn } from "../../../shared/data/record";
import { apiServices } from "../../api/kinds/api-service";
import { configMaps } from "../../api/kinds/config-map";
import { secrets } from "../../api/kinds/secret";
import { services } from "../../api/kinds/service";
import type { Task } from "../../../machine/kernel/task";
import type { Scope } from "../registry/scope";
import type { Server } from "../server";
import { METRICS, unregisteredMetrics } from "./aggregator";
import { lazyHandlers } from "./lazy-handlers";

const AUTHENTICATION = "extension-apiserver-authentication";

/** Returns a task to run before serving the request, if needed. */
export function deferredFor(server: Server, scope: Scope, body: unknown): Task | undefined {
  const { hub, user, verb, namespace, name, query } = scope;
  if (namespace !== "" && namespace !== "kube-system") return undefined;
  // Controllers that watch all kinds also request these objects, but do not need them.
  const isPerson = !user.name.startsWith("system:");
  if (hub === configMaps) {
    const isListed = isPerson && verb === "list" && query["resourceVersion"] === undefined;
    return name === AUTHENTICATION || isListed
      ? lazyHandlers.get().publishAuthentication(server, AUTHENTICATION)
      : undefined;
  }
  if (hub === secrets && textIn(body, "type") === "bootstrap.kubernetes.io/token")
    return lazyHandlers.get().expectNewcomers(server);
  if (!isPerson) return undefined;
  const isRead = hub === apiServices && ["get", "list", "watch"].includes(verb);
  const changes =
    hub === apiServices
      ? verb !== "create"
      : hub === services && verb === "delete" && name === METRICS.service.name;
  return isRead || (changes && unregisteredMetrics(server) !== undefined)
    ? lazyHandlers.get().settleApiServices(server)
    : undefined;
}
