/**
 * An APIService for each group version that is served (kube-aggregator `pkg/controllers/autoregister`, `…/status`).
 * Nothing in a cluster needs them, so they are made and looked after when people ask for them, and are as old as what
 * they stand for.
 */
import { assertDefined } from "../../../shared/assert";
import { ok } from "../../../shared/result";
import { apiServices } from "../../api/kinds/api-service";
import { customResourceDefinitions } from "../../api/kinds/custom-resource-definition";
import { namespaces } from "../../api/kinds/namespace";
import { formatTime } from "../../api/notation/time";
import type { ApiObject, ApiService } from "../../api/types";
import type { Task } from "../../kernel/task";
import { groupsOf } from "../discovery/groups";
import { doorOf, GROUPS, isAvailable, serviceOf } from "../http/aggregator";
import { deleteObject } from "../registry/delete";
import { guaranteedUpdate, KEEP } from "../registry/guaranteed-update";
import { trackAs } from "../registry/manage";
import { ownScope, type Scope } from "../registry/scope";
import type { Server } from "../server";
import { ensure } from "./bootstrap";

const AUTOMANAGED = "kube-aggregator.kubernetes.io/automanaged";
/** What kinds of the API itself are worth to clients that look for one, and custom ones. */
const PRIORITY = { own: { first: 18_000, step: 100, version: 15 }, custom: { group: 1000, version: 100 } };

type Condition = Record<"status" | "reason" | "message", string>;

interface Wanted {
  readonly name: string;
  /** How long it stays: as long as the server runs, or as its kinds are defined; others are not for us to take away. */
  readonly managed: "onstart" | "true" | undefined;
  readonly spec: ApiService["spec"];
  readonly condition: Condition;
  /** What they are as old as. */
  readonly like: ApiObject | undefined;
}

const LOCAL: Condition = {
  status: "True",
  reason: "Local",
  message: "Local APIServices are always available",
};

export function* settleApiServices(server: Server): Task {
  const wanted = [...localOnes(server), ...aggregatedOnes(server)];
  for (const one of wanted) yield* settle(server, one);
  const names = new Set(wanted.map(({ name }) => name));
  for (const { metadata } of server.caches.of(apiServices).all()) {
    const { name = "", labels } = metadata;
    if (labels?.[AUTOMANAGED] !== "true" || names.has(name)) continue;
    yield* deleteObject(server, ownScope(server, apiServices, "delete", "", name), {});
  }
}

function localOnes(server: Server): Wanted[] {
  const served = server.served.all();
  const definitions = server.caches.of(customResourceDefinitions).all();
  // They are called by their kind and its group.
  const custom = new Map(definitions.map((crd) => [crd.metadata.name?.replace(/^[^.]*\./, ""), crd]));
  const first = server.caches.find(namespaces, "", "kube-system");
  return groupsOf(served).flatMap(({ group, versions }, rank) =>
    versions.map((version): Wanted => {
      const definition = custom.get(group);
      const isCustom = definition !== undefined;
      const { own } = PRIORITY;
      const priority = isCustom
        ? PRIORITY.custom
        : { group: own.first - rank * own.step, version: group === "" ? 1 : own.version };
      return {
        name: `${version}.${group}`,
        managed: isCustom ? "true" : "onstart",
        spec: { group, version, groupPriorityMinimum: priority.group, versionPriority: priority.version },
        condition: LOCAL,
        like: definition ?? first,
      };
    }),
  );
}

function aggregatedOnes(server: Server): Wanted[] {
  return GROUPS.filter((one) => serviceOf(server, one) !== undefined).map((one) => {
    const { group, version } = one;
    const service = assertDefined(doorOf(server, one));
    const priority = { groupPriorityMinimum: 100, versionPriority: 100 };
    const at = `service/${service.name} in ${JSON.stringify(service.namespace)}`;
    const missing = `endpoints for ${at} have no addresses with port name "https"`;
    return {
      name: `${version}.${group}`,
      managed: undefined,
      spec: { group, version, service, insecureSkipTLSVerify: true, ...priority },
      condition: isAvailable(server, one)
        ? { status: "True", reason: "Passed", message: "all checks passed" }
        : { status: "False", reason: "MissingEndpoints", message: missing },
      like: serviceOf(server, one),
    };
  });
}

function* settle(server: Server, { name, managed, spec, condition, like }: Wanted): Task {
  const labels = managed === undefined ? {} : { labels: { [AUTOMANAGED]: managed } };
  const { apiVersion, kind } = apiServices;
  const object: ApiObject & Pick<ApiService, "spec"> = {
    apiVersion,
    kind,
    metadata: { name, ...labels },
    spec,
  };
  yield* ensure(server, { def: apiServices, object });
  const known = server.caches.find<ApiService>(apiServices, "", name);
  const before = known?.status.conditions?.find(({ type }) => type === "Available");
  if (before?.reason === condition.reason) return;
  const scope: Scope = { ...ownScope(server, apiServices, "update", "", name), subresource: "status" };
  const lastTransitionTime = formatTime(server.kernel.now);
  const status = { conditions: [{ type: "Available", ...condition, lastTransitionTime }] };
  const { creationTimestamp } = (before === undefined ? like : known)?.metadata ?? {};
  yield* guaranteedUpdate(server, scope, (old) => {
    if (old === undefined) return ok(KEEP);
    const was = old as ApiService;
    const metadata = { ...was.metadata, ...(creationTimestamp && { creationTimestamp }) };
    const next: ApiService = { ...was, metadata, status };
    const object = trackAs("status")(server, scope, next, old);
    return ok({ act: "put", object, type: "status" });
  });
}
