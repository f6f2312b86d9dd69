/**
 * Registers an APIService for each served group version (kube-aggregator `pkg/controllers/autoregister`). No
 * component needs them, so they are reconciled when a user requests them, and backdated.
 */
import { apiServices } from "../../api/kinds/api-service";
import { customResourceDefinitions } from "../../api/kinds/custom-resource-definition";
import type { ApiObject, ApiService, ObjectMeta } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import { findingOf, nameOf, noteCondition, type Condition } from "../aggregation/availability";
import { groupsOf } from "../discovery/groups";
import { AUTOMANAGED, METRICS, unregisteredMetrics } from "../http/aggregator";
import { deleteObject } from "../registry/delete";
import { ownScope } from "../registry/scope";
import type { Server } from "../server";
import { make } from "./bootstrap";
import { ensureBackdated } from "./deferred";

const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
/** Discovery priorities for built-in and custom groups. */
const PRIORITY = { own: { first: 18_000, step: 100, version: 15 }, custom: { group: 1000, version: 100 } };

interface Wanted {
  /** A label records whether a local APIService is managed at server startup or for its CRDs. */
  readonly metadata: ObjectMeta;
  readonly spec: ApiService["spec"];
  readonly condition: Condition;
  /** The object whose creation timestamp is copied. */
  readonly like: ApiObject | undefined;
}

const LOCAL: Condition = {
  status: "True",
  reason: "Local",
  message: "Local APIServices are always available",
};

export function* settleApiServices(server: Server): Task {
  const wanted = [...firstRemote(server), ...localOnes(server)];
  for (const one of wanted) yield* settle(server, one);
  const names = new Set(wanted.map(({ spec }) => nameOf(spec)));
  for (const { metadata } of server.caches.of(apiServices).all()) {
    const { name = "", labels } = metadata;
    if (labels?.[AUTOMANAGED] !== "true" || names.has(name)) continue;
    yield* deleteObject(server, ownScope(server, apiServices, "delete", "", name), {});
  }
}

function localOnes(server: Server): Wanted[] {
  const served = server.served.all();
  const definitions = server.caches.of(customResourceDefinitions).all();
  // CRDs are named `<plural>.<group>`.
  const custom = new Map(definitions.map((crd) => [crd.metadata.name?.replace(/^[^.]*\./, ""), crd]));
  return groupsOf(served).flatMap(({ group, versions }, rank) =>
    versions.map((version): Wanted => {
      const definition = custom.get(group);
      const isCustom = definition !== undefined;
      const { own } = PRIORITY;
      const priority = isCustom
        ? PRIORITY.custom
        : { group: own.first - rank * own.step, version: group === "" ? 1 : own.version };
      return {
        metadata: { labels: { [AUTOMANAGED]: isCustom ? "true" : "onstart" } },
        spec: { group, version, groupPriorityMinimum: priority.group, versionPriority: priority.version },
        condition: LOCAL,
        like: definition,
      };
    }),
  );
}

/** Derives metrics-server's APIService from its Service. It is created once and not reconciled afterward. */
function firstRemote(server: Server): Wanted[] {
  const like = unregisteredMetrics(server);
  if (like === undefined) return [];
  const { labels = {}, annotations } = like.metadata;
  const applied = JSON.stringify({ ...make(apiServices, { name: nameOf(METRICS) }), spec: METRICS });
  const metadata = { labels, annotations: { ...annotations, [LAST_APPLIED]: applied } };
  return [{ metadata, spec: METRICS, condition: findingOf(server, METRICS).condition, like }];
}

function* settle(server: Server, { metadata, spec, condition, like }: Wanted): Task {
  const name = nameOf(spec);
  // This version has been delegated to an aggregated server.
  if (server.caches.find(apiServices, "", name)?.spec.service !== undefined) return;
  const object: ApiObject & Pick<ApiService, "spec"> = { ...make(apiServices, { name, ...metadata }), spec };
  yield* ensureBackdated(server, apiServices, object, like);
  yield* noteCondition(server, name, condition);
}
