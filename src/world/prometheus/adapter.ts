/**
 * prometheus-adapter: serves `custom.metrics.k8s.io`. Scrapes annotated pods directly instead of querying
 * Prometheus. As in the default rules, a counter `X_total` becomes the rate `X`.
 */
import { JSON_TYPE } from "../kit/responses";
import {
  compileLabelMap,
  formatMilli,
  formatTime,
  parseLabelSelector,
  pods as PODS,
  SelectorError,
  services as SERVICES,
  type Pod,
  type Service,
} from "../kit/api";
import type { RestClient } from "../kit/client";
import type { Entry } from "../kit/entry";
import { SECOND, type Micros, type Task } from "../kit/kernel";
import { podClient } from "../kit/pod-client";
import { MIB, type ProgramResponse, type ProgramRequest, type Call, type Executable } from "../kit/runtime";
import { fetchUrl, parseUrl } from "../kit/shell";
import { standIn, standInThat, UNKNOWN } from "../kit/stand-in";

const API = "custom.metrics.k8s.io/v1beta1";
const INTERVAL: Micros = 15 * SECOND;

interface Sample {
  readonly pod: Pod;
  readonly at: Micros;
  /** Scraped values, summed over labels. */
  readonly said: ReadonlyMap<string, number>;
  /** The values exposed through the metrics API. */
  readonly values: ReadonlyMap<string, number>;
}

function readSeries(text: string): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  for (const [, name = "", value] of text.matchAll(/^(\w+)(?:\{.*\})? (\d[\d.e+]*)/gm))
    if (Number.isFinite(Number(value))) found.set(name, (found.get(name) ?? 0) + Number(value));
  return found;
}

class Adapter {
  #samples: readonly Sample[] = [];
  #services: readonly Service[] = [];

  *run(client: RestClient, call: Call): Task {
    for (; ; yield INTERVAL) {
      const [pods, services] = [yield* client.list(PODS, undefined), yield* client.list(SERVICES, undefined)];
      if (!pods.ok || !services.ok) continue;
      const samples: Sample[] = [];
      for (const pod of pods.value.items) samples.push(...(yield* this.#scrape(call, pod)));
      [this.#samples, this.#services] = [samples, services.value.items];
    }
  }

  *#scrape({ process, context }: Call, pod: Pod): Task<readonly Sample[]> {
    const mark = (name: string): string | undefined => pod.metadata.annotations?.[`prometheus.io/${name}`];
    const port = mark("port") ?? pod.spec.containers[0]?.ports?.[0]?.containerPort ?? 80;
    const url = parseUrl(`http://${pod.status.podIP}:${port}${mark("path") ?? "/metrics"}`);
    if (mark("scrape") !== "true" || pod.status.podIP === undefined || url === undefined) return [];
    const names = { hosts: () => undefined, dns: context.sandbox.dns };
    const page = yield* fetchUrl(process, { url }, { names, timeout: SECOND });
    if (!page.ok) return [];
    const [said, at] = [readSeries(page.body), process.now];
    const last = this.#samples.find((one) => one.pod.metadata.uid === pod.metadata.uid);
    const values = [...said].flatMap(([name, value]): [string, number][] => {
      if (!name.endsWith("_total")) return [[name, value]];
      const grown = Math.max(0, value - (last?.said.get(name) ?? 0));
      return last === undefined ? [] : [[name.replace(/_total$/, ""), (grown * SECOND) / (at - last.at)]];
    });
    return [{ pod, at, said, values: new Map(values) }];
  }

  handle({ path, query }: ProgramRequest, { process }: Call): ProgramResponse {
    const json = (body: object, status = 200): ProgramResponse => ({ status, headers: JSON_TYPE, body });
    const [, namespace, resource, name = "", metricName = ""] =
      /\/namespaces\/([^/]+)\/([^/]+)\/([^/]+)\/([^/]+)$/.exec(path.replace("%2A", "*")) ?? [];
    if (namespace === undefined)
      return json({
        kind: "APIResourceList",
        apiVersion: "v1",
        groupVersion: API,
        resources: this.#resources(),
      });
    const here = this.#samples.filter(
      ({ pod, values }) => pod.metadata.namespace === namespace && values.has(metricName),
    );
    const item = (kind: string, of: string, samples: readonly Sample[]): object => ({
      describedObject: { kind, namespace, name: of, apiVersion: "/v1" },
      metricName,
      timestamp: formatTime(process.now),
      value: formatMilli(
        Math.round(samples.reduce((sum, { values }) => sum + (values.get(metricName) ?? 0) * 1000, 0)),
      ),
    });
    const service = this.#services.find(
      ({ metadata }) => metadata.namespace === namespace && metadata.name === name,
    );
    const selector =
      resource === "pods"
        ? parseLabelSelector(query["labelSelector"] ?? "")
        : compileLabelMap(service?.spec.selector ?? {});
    const meant = here.filter(({ pod }) => selector.matches(pod.metadata.labels));
    const items =
      resource === "pods"
        ? meant
            .filter(({ pod }) => ["*", pod.metadata.name].includes(name))
            .map((one) => item("Pod", one.pod.metadata.name, [one]))
        : resource === "services" && service !== undefined && meant.length > 0
          ? [item("Service", name, meant)]
          : [];
    if (items.length > 0) return json({ kind: "MetricValueList", apiVersion: API, metadata: {}, items });
    const message = `the server could not find the metric ${metricName} for ${resource}`;
    return json(
      { kind: "Status", apiVersion: "v1", status: "Failure", message, reason: "NotFound", code: 404 },
      404,
    );
  }

  #resources(): readonly object[] {
    const names = new Set(this.#samples.flatMap(({ values }) => [...values.keys()]));
    const common = { singularName: "", namespaced: true, kind: "MetricValueList", verbs: ["get"] };
    return [...names].flatMap((name) =>
      ["pods", "services"].map((of) => ({ name: `${of}/${name}`, ...common })),
    );
  }
}

const adapter: Executable = function* (call) {
  const client = call.context.isMain ? podClient(call, "prometheus-adapter") : undefined;
  if (client === undefined) return yield* standIn(call);
  const made = new Adapter();
  call.process.spawn("scraper", made.run(client, call));
  return yield* standInThat(call, (asked) => {
    try {
      return made.handle(asked, call);
    } catch (e) {
      if (!(e instanceof SelectorError)) throw e;
      return { status: 400, body: e.message };
    }
  });
};

export const METRICS_ADAPTER: Entry = {
  ...UNKNOWN,
  names: "registry.k8s.io/prometheus-adapter/prometheus-adapter",
  callsApi: true,
  tags: "any",
  base: [],
  size: 30 * MIB,
  anything: adapter,
};
