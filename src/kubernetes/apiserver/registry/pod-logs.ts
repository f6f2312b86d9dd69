/**
 * GET pods/NAME/log, proxied to the pod's kubelet (`pkg/registry/core/pod/{rest/log.go,strategy.go}` LogLocation,
 * `pkg/apis/core/validation` ValidatePodLogOptions).
 */
import { err, ok, type Result } from "../../../shared/result";
import { forbiddenField, invalid as invalidField, type FieldError } from "../../api/field-error";
import type { ApiRequest, ApiResponse } from "../../../shared/http/http";
import { isTrue } from "../../api/requests/request-info";
import { badRequest, invalid } from "../../api/requests/status";
import { parseTime } from "../../../shared/time/time";
import type { Pod, Status } from "../../api/types";
import type { Exchange } from "../../../machine/kernel/connection";
import type { Task } from "../../../machine/kernel/task";
import { refusal, reply, TEXT_HEADERS } from "../http/reply";
import type { Server } from "../server";
import { kubeletOf, proxyToKubelet } from "./kubelet-proxy";
import { getObject } from "./read";
import type { Scope } from "./scope";

type Query = Readonly<Record<string, string>>;

const NUMBERS = ["limitBytes", "sinceSeconds", "tailLines"] as const;
const FLAGS = ["follow", "previous", "timestamps"] as const;

/** Returns a container's log, or streams it when following. */
export function* podLogs(server: Server, scope: Scope, exchange: Exchange): Task<ApiResponse | undefined> {
  const options = logQuery(scope.query, scope.name);
  if (!options.ok) return refusal(options.error);
  const requested = yield* requestedContainer(server, scope);
  if (!requested.ok) return refusal(requested.error);
  const { pod, container } = requested.value;
  const { nodeName = "" } = pod.spec;
  // An unscheduled pod has no logs.
  if (nodeName === "") return reply(204, "", TEXT_HEADERS);
  const kubelet = kubeletOf(server, nodeName);
  if (!kubelet.ok) return refusal(kubelet.error);
  const path = `/containerLogs/${scope.namespace}/${scope.name}/${container}`;
  const request: ApiRequest = { method: "GET", path, query: options.value, headers: {}, body: undefined };
  const about = { group: "", resource: "pods/log", name: scope.name };
  return yield* proxyToKubelet(server, kubelet.value, request, exchange, about);
}

/** Resolves the request's pod and container. */
export function* requestedContainer(
  server: Server,
  scope: Scope,
): Task<Result<{ readonly pod: Pod; readonly container: string }, Status>> {
  const read = yield* getObject(server, { ...scope, subresource: "", query: {} });
  if (!read.ok) return read;
  const pod = read.value as Pod;
  const container = containerOf(pod, scope.query["container"] ?? "");
  return container.ok ? ok({ pod, container: container.value }) : container;
}

/** Resolves the container name, which is required if the pod has several. */
function containerOf(pod: Pod, requested: string): Result<string, Status> {
  const { containers, initContainers = [], ephemeralContainers = [] } = pod.spec;
  const { name: podName } = pod.metadata;
  if (requested !== "") {
    const all = [...containers, ...initContainers, ...ephemeralContainers];
    if (all.some((c) => c.name === requested)) return ok(requested);
    return err(badRequest(`container ${requested} is not valid for pod ${podName}`));
  }
  const [only] = containers;
  if (only !== undefined && containers.length === 1) return ok(only.name);
  const names = (list: readonly { name: string }[]): string => list.map((c) => c.name).join(" ");
  const init =
    initContainers.length === 0 ? "" : ` or one of the init containers: [${names(initContainers)}]`;
  const message = `a container name must be specified for pod ${podName}, choose one of: [${names(containers)}]`;
  return err(badRequest(message + init));
}

/** Validates the options and builds the query for the kubelet. */
function logQuery(query: Query, name: string): Result<Query, Status> {
  const requested: Record<string, string> = {};
  for (const key of FLAGS) if (isTrue(query[key])) requested[key] = "true";
  for (const key of NUMBERS) {
    const text = query[key];
    if (text === undefined || text === "") continue;
    if (!/^[+-]?\d+$/.test(text)) {
      return err(badRequest(`strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`));
    }
    requested[key] = String(Number(text));
  }
  const { sinceTime = "" } = query as Record<string, string | undefined>;
  if (sinceTime !== "") {
    if (Number.isNaN(parseTime(sinceTime))) {
      return err(
        badRequest(`parsing time ${JSON.stringify(sinceTime)} as "2006-01-02T15:04:05Z07:00": cannot parse`),
      );
    }
    requested["sinceTime"] = sinceTime;
  }
  const errors = problems(requested);
  return errors.length === 0 ? ok(requested) : err(invalid("", "PodLogOptions", name, errors));
}

function problems(requested: Record<string, string | undefined>): FieldError[] {
  const errors: FieldError[] = [];
  const { tailLines, limitBytes, sinceSeconds, sinceTime } = requested;
  const notNegative = "must be greater than or equal to 0";
  const positive = "must be greater than 0";
  if (tailLines !== undefined && Number(tailLines) < 0) {
    errors.push(invalidField("tailLines", Number(tailLines), notNegative));
  }
  if (limitBytes !== undefined && Number(limitBytes) < 1) {
    errors.push(invalidField("limitBytes", Number(limitBytes), positive));
  }
  if (sinceSeconds !== undefined && sinceTime !== undefined) {
    errors.push(forbiddenField("", "at most one of `sinceTime` or `sinceSeconds` may be specified"));
  } else if (sinceSeconds !== undefined && Number(sinceSeconds) < 1) {
    errors.push(invalidField("sinceSeconds", Number(sinceSeconds), positive));
  }
  return errors;
}
