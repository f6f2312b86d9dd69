/**
 * Serves `componentstatuses` by probing the local components on each request
 * (`pkg/registry/core/componentstatus/rest.go`).
 */
import { isRecord } from "../../../shared/data/record";
import { err, ok, type Result } from "../../../shared/result";
import { PORTS } from "../../../shared/kubernetes/ports";
import type { ApiRequest } from "../../../shared/http/http";
import { notFound } from "../../api/requests/status";
import type { ApiList, ApiObject, ComponentStatus, Status } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { Server } from "../server";
import { transportText } from "./kubelet-proxy";
import type { Scope } from "./scope";

const LOCALHOST = "127.0.0.1";
const HEALTH_REQUEST: ApiRequest = {
  method: "GET",
  path: "/healthz",
  query: {},
  headers: {},
  body: undefined,
};

type Health = Result<string, string>;
type Check = (server: Server) => Task<Health>;

const httpCheck = (port: number): Check =>
  function* check({ process }) {
    const connection = process.connect(LOCALHOST, port);
    const response = yield* connection.call(HEALTH_REQUEST);
    connection.close();
    if (!response.ok)
      return err(transportText(HEALTH_REQUEST, `${LOCALHOST}:${port}`, response.error, connection));
    return ok(isRecord(response.value) ? String(response.value["body"]) : "");
  };

function* checkEtcd({ storage }: Server): Task<Health> {
  const read = yield* storage.currentRevision();
  return read.ok ? ok("ok") : err(read.error.message ?? "");
}

const CHECKS = new Map<string, Check>([
  ["scheduler", httpCheck(PORTS.scheduler.port)],
  ["controller-manager", httpCheck(PORTS.controllerManager.port)],
  ["etcd-0", checkEtcd],
]);

function* statusOf(server: Server, { def }: Scope, name: string, check: Check): Task<ComponentStatus> {
  const health = yield* check(server);
  const condition = health.ok
    ? { type: "Healthy", status: "True", message: health.value }
    : { type: "Healthy", status: "False", message: health.error };
  return { apiVersion: def.apiVersion, kind: def.kind, metadata: { name }, conditions: [condition] };
}

export function* componentStatus(server: Server, scope: Scope): Task<Result<ApiObject, Status>> {
  const check = CHECKS.get(scope.name);
  if (check === undefined) return err(notFound(scope.def, scope.name));
  return ok(yield* statusOf(server, scope, scope.name, check));
}

export function* allComponentStatuses(server: Server, scope: Scope): Task<Result<ApiList, Status>> {
  const items: ComponentStatus[] = [];
  for (const [name, check] of CHECKS) items.push(yield* statusOf(server, scope, name, check));
  const { apiVersion, kind } = scope.def;
  return ok({ apiVersion, kind: `${kind}List`, metadata: { resourceVersion: "" }, items });
}
