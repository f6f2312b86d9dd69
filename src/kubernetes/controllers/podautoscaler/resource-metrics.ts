import { parseGoDuration } from "../../../shared/time/go-duration";
import { textIn } from "../../../shared/data/record";
import { err, ok, type Result } from "../../../shared/result";
import { milliValue } from "../../api/notation/quantity";
import { parseTime } from "../../../shared/time/time";
import type { RestClient } from "../../client/rest-client";
import type { Task } from "../../../machine/kernel/task";
import type { PodUse } from "./replica-calculator";

interface PodMetricsList {
  readonly items: readonly {
    readonly metadata: { readonly name: string };
    readonly timestamp: string;
    readonly window: string;
    readonly containers: readonly {
      readonly name: string;
      readonly usage: Readonly<Record<string, string>>;
    }[];
  }[];
}

/** Fetches the selected pods' usage (`pkg/controller/podautoscaler/metrics/client.go` GetResourceMetric). */
export function* podUses(
  client: RestClient,
  namespace: string,
  labelSelector: string,
  resource: string,
  container: string,
): Task<Result<Map<string, PodUse>, string>> {
  const found = yield* fetchMetrics(client, "metrics.k8s.io", namespace, "pods", labelSelector);
  if (!found.ok) return err(`unable to fetch metrics from resource metrics API: ${found.error}`);
  const uses = new Map<string, PodUse>();
  for (const { metadata, timestamp, window, containers } of (found.value as PodMetricsList).items) {
    let milli = 0;
    for (const { name, usage } of containers) {
      if (container === "" || name === container) milli += milliValue(usage[resource] ?? "0");
    }
    uses.set(metadata.name, { milli, at: parseTime(timestamp), window: parseGoDuration(window) ?? 0 });
  }
  if (uses.size === 0) return err("no metrics returned from resource metrics API");
  return ok(uses);
}

/** Fetches a list from a metrics API. */
export function* fetchMetrics(
  client: RestClient,
  group: string,
  namespace: string,
  resource: string,
  labelSelector: string,
): Task<Result<unknown, string>> {
  const path = `/apis/${group}/v1beta1/namespaces/${namespace}/${resource}`;
  const headers = { accept: "application/json", "user-agent": client.userAgent };
  const request = { method: "GET", path, query: { labelSelector }, headers, body: undefined } as const;
  const response = yield* client.raw(request, { quiet: true });
  if (!response.ok) return err(response.error.message ?? "");
  const { status, body } = response.value;
  if (status === 200) return ok(body);
  const message = textIn(body, "message");
  return err(
    ((status === 500 || message.includes(" metric ")) && message) ||
      why(status, `(get ${resource}.${group})`),
  );
}

/** client-go's message for an error response that is not a Status. */
function why(status: number, what: string): string {
  if (status === 503) return `the server is currently unable to handle the request ${what}`;
  if (status === 404) return `the server could not find the requested resource ${what}`;
  return `an error on the server has prevented the request from succeeding ${what}`;
}
