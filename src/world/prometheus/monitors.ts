/** Generates Prometheus's configuration files and pod from the operator's monitors and rules. */
import { compileLabelSelector, decodeBase64, encodeBase64, readYaml, SelectorError } from "../kit/api";
import { textAt, type Custom, type DesiredState, type Read } from "../kit/operands";
import { at, isRecord, listIn, recordsIn, memoize, textsIn } from "../kit/shared";
import { labelName, readConfig } from "./config";
import { readRules } from "./rules";
import { Refusal } from "./store";

const GROUP = "monitoring.coreos.com";
const META = "__meta_kubernetes_";
const NAMESPACES = "/v1 Namespace namespaces cluster";
const SECRETS = "/v1 Secret secrets";
/** Keyed by the prefix of the selector fields. */
const KINDS = {
  serviceMonitor: `${GROUP}/v1 ServiceMonitor servicemonitors`,
  podMonitor: `${GROUP}/v1 PodMonitor podmonitors`,
  scrapeConfig: `${GROUP}/v1alpha1 ScrapeConfig scrapeconfigs`,
  rule: `${GROUP}/v1 PrometheusRule prometheusrules`,
} as const;

const entriesAt = (value: unknown, path: string): readonly [string, unknown][] => {
  const found = at(value, path);
  return isRecord(found) ? Object.entries(found) : [];
};

/** The kinds that contribute to a Prometheus's configuration. */
export const kindsFor = ({ spec }: Custom): readonly string[] => [
  ...Object.entries(KINDS).flatMap(([word, kind]) => {
    if (!at(spec, `${word}Selector`)) return [];
    return entriesAt(spec, `${word}NamespaceSelector`).length > 0 ? [kind, NAMESPACES] : [kind];
  }),
  ...(at(spec, "additionalScrapeConfigs") ? [SECRETS] : []),
];

function selects(selector: unknown, object: Custom | undefined): boolean {
  const matchLabels = Object.fromEntries(
    entriesAt(selector, "matchLabels").map(([key, one]) => [key, String(one)]),
  );
  const matchExpressions = recordsIn(at(selector, "matchExpressions")).map((one) => ({
    key: textAt(one, "key", ""),
    operator: textAt(one, "operator", ""),
    values: [...textsIn(one["values"])],
  }));
  try {
    return compileLabelSelector({ matchLabels, matchExpressions }).matches(object?.metadata.labels);
  } catch (e) {
    if (!(e instanceof SelectorError)) throw e;
    return false;
  }
}

/** Without a namespace selector, only the Prometheus's own namespace is searched. */
function selected({ spec, metadata }: Custom, read: Read, word: keyof typeof KINDS): readonly Custom[] {
  const where = at(spec, `${word}NamespaceSelector`);
  return (read.get(KINDS[word]) ?? []).filter((one) => {
    const home = read.get(NAMESPACES)?.find((other) => other.metadata.name === one.metadata.namespace);
    const isNear = where ? selects(where, home) : one.metadata.namespace === metadata.namespace;
    return isNear && selects(at(spec, `${word}Selector`), one);
  });
}

const snake = (value: unknown): object =>
  Object.fromEntries(
    Object.entries(isRecord(value) ? value : {}).map(([key, one]) => [
      key.replace(/[A-Z]/g, (c) => `_${c.toLowerCase()}`),
      one,
    ]),
  );
const relabelFrom = (from: string, to: string): object => ({
  source_labels: [META + from],
  regex: "(.+)",
  target_label: to,
});
const test = (action: string, regex: string, ...from: readonly string[]): object => ({
  action,
  source_labels: from.map((name) => META + name),
  regex,
});

/** Settings shared by monitor endpoints and ScrapeConfigs. */
const common = (settings: unknown, first: readonly object[]): object => ({
  scrape_interval: at(settings, "interval") ?? at(settings, "scrapeInterval"),
  scrape_timeout: at(settings, "scrapeTimeout"),
  metrics_path: at(settings, "path") ?? at(settings, "metricsPath"),
  scheme: textAt(settings, "scheme", "http").toLowerCase(),
  params: at(settings, "params"),
  honor_labels: at(settings, "honorLabels"),
  bearer_token_file: at(settings, "bearerTokenFile"),
  tls_config: snake(at(settings, "tlsConfig")),
  relabel_configs: [...first, ...listIn(at(settings, "relabelings")).map(snake)],
  metric_relabel_configs: listIn(at(settings, "metricRelabelings")).map(snake),
});

/** Builds a scrape job for each endpoint of a ServiceMonitor or PodMonitor. */
function jobsOf({ spec, metadata: { namespace, name } }: Custom, of: "service" | "pod"): readonly object[] {
  const label = (key: string): string => `${of}_label_${labelName(key)}`;
  const wishes = [
    ...entriesAt(spec, "selector.matchLabels").map(([key, one]) => ({
      key,
      operator: "In",
      values: [String(one)],
    })),
    ...recordsIn(at(spec, "selector.matchExpressions")),
  ].map((wish) => {
    const [key, operator] = [textAt(wish, "key", ""), textAt(wish, "operator", "")];
    const values = operator.endsWith("In") ? textsIn(at(wish, "values")).join("|") : ".*";
    return test(
      operator.includes("Not") ? "drop" : "keep",
      `(${values});true`,
      label(key),
      `${of}_labelpresent_${labelName(key)}`,
    );
  });
  const named = textsIn(at(spec, "namespaceSelector.matchNames"));
  const names = at(spec, "namespaceSelector.any") === true ? [] : named.length > 0 ? named : [namespace];
  return recordsIn(at(spec, of === "pod" ? "podMetricsEndpoints" : "endpoints")).map((endpoint, i) => {
    const [port, target] = [textAt(endpoint, "port", ""), endpoint["portNumber"] ?? endpoint["targetPort"]];
    const wanted = port || (typeof target === "number" ? `${target}` : textAt(endpoint, "targetPort", ""));
    const place = port && of === "service" ? "endpoint_port" : "pod_container_port";
    const rules = [
      ...wishes,
      ...(wanted ? [test("keep", wanted, `${place}_${/^\d+$/.test(wanted) ? "number" : "name"}`)] : []),
      test("drop", "Failed|Succeeded", "pod_phase"),
      relabelFrom("namespace", "namespace"),
      relabelFrom("service_name", "service"),
      relabelFrom("pod_name", "pod"),
      relabelFrom("pod_container_name", "container"),
      ...textsIn(at(spec, "targetLabels")).map((key) => relabelFrom(label(key), labelName(key))),
      ...textsIn(at(spec, "podTargetLabels")).map((key) =>
        relabelFrom(`pod_label_${labelName(key)}`, labelName(key)),
      ),
      of === "pod"
        ? { target_label: "job", replacement: `${namespace}/${name}` }
        : relabelFrom("service_name", "job"),
      relabelFrom(label(textAt(spec, "jobLabel", "")), "job"),
      { target_label: "endpoint", replacement: wanted },
    ];
    return {
      job_name: `${of}Monitor/${namespace}/${name}/${i}`,
      kubernetes_sd_configs: [{ role: of === "pod" ? "pod" : "endpoints", namespaces: { names } }],
      ...common(endpoint, rules),
    };
  });
}

const jobOf = ({ spec, metadata: { namespace, name } }: Custom): object => ({
  job_name: `scrapeConfig/${namespace}/${name}`,
  static_configs: at(spec, "staticConfigs"),
  // Prometheus itself reports unsupported discovery types.
  ...Object.fromEntries(
    entriesAt({ spec }, "spec")
      .filter(([key]) => key.endsWith("SDConfigs"))
      .map(([key, all]) => [
        `${key.slice(0, -9).toLowerCase()}_sd_configs`,
        recordsIn(all).map((one) => ({ ...one, role: textAt(one, "role", "").toLowerCase() })),
      ]),
  ),
  ...common(spec, at(spec, "jobName") ? [{ target_label: "job", replacement: at(spec, "jobName") }] : []),
});

function moreJobs({ spec, metadata }: Custom, read: Read): readonly object[] {
  const [name, key] = ["name", "key"].map((field) => textAt(spec, `additionalScrapeConfigs.${field}`, ""));
  const secret = read
    .get(SECRETS)
    ?.find((one) => one.metadata.namespace === metadata.namespace && one.metadata.name === name);
  const text = entriesAt(secret, "data").find(([one]) => one === key)?.[1];
  const jobs = readYaml(decodeBase64(typeof text === "string" ? text : "") ?? "");
  return jobs.ok ? recordsIn(jobs.value) : [];
}

/** Prometheus's error for a file, or "" if it is valid. */
const faultOf = memoize(200, (text: string): string => {
  try {
    if (text.startsWith('{"groups"')) readRules("", text, "30s");
    else readConfig(text);
    return "";
  } catch (e) {
    if (!(e instanceof Refusal)) throw e;
    return e.message;
  }
});

/** Builds the configuration Secret and the rules ConfigMap, omitting invalid entries. */
export function filesOf(custom: Custom, read: Read): DesiredState {
  const { spec, metadata } = custom;
  const interval = textAt(spec, "scrapeInterval", "30s");
  const warnings: string[] = [];
  const isRight = ({ kind, metadata: { namespace, name } }: Custom, file: object): boolean => {
    const fault = faultOf(JSON.stringify(file));
    if (fault !== "")
      warnings.push(
        `level=warn msg="skipping object" ${kind}=${namespace}/${name} error=${JSON.stringify(fault)}`,
      );
    return fault === "";
  };
  const jobs = (word: keyof typeof KINDS, make: (one: Custom) => readonly object[]): readonly object[] =>
    selected(custom, read, word).flatMap((one) => {
      const made = make(one);
      return isRight(one, { global: { scrape_interval: interval }, scrape_configs: made }) ? made : [];
    });
  const config = {
    global: {
      scrape_interval: interval,
      evaluation_interval: textAt(spec, "evaluationInterval", "30s"),
    },
    rule_files: ["/etc/prometheus/rules/*.yaml"],
    scrape_configs: [
      ...jobs("serviceMonitor", (one) => jobsOf(one, "service")),
      ...jobs("podMonitor", (one) => jobsOf(one, "pod")),
      ...jobs("scrapeConfig", (one) => [jobOf(one)]),
      ...moreJobs(custom, read),
    ],
  };
  const rules = selected(custom, read, "rule").flatMap((one) => {
    const file = { groups: listIn(at(one.spec, "groups")) };
    return isRight(one, file)
      ? [[`${one.metadata.namespace}-${one.metadata.name}.yaml`, JSON.stringify(file)]]
      : [];
  });
  const data = { "prometheus.yaml": encodeBase64(JSON.stringify(config, null, 1)) };
  const others = [
    ["v1", "Secret", `prometheus-${metadata.name}`, { data }],
    ["v1", "ConfigMap", `prometheus-${metadata.name}-rulefiles-0`, { data: Object.fromEntries(rules) }],
  ] as const;
  return { others, warnings };
}

/** The containers and volumes of the Prometheus pods. */
export function podOf({ spec, metadata: { name } }: Custom, image: string, reloader: string): object {
  const volumeMounts = ["config", "rules"].map((one) => ({ name: one, mountPath: `/etc/prometheus/${one}` }));
  const server = {
    name: "prometheus",
    image,
    args: ["--config.file=/etc/prometheus/config/prometheus.yaml", "--web.enable-lifecycle"],
    ports: [{ name: textAt(spec, "portName", "web"), containerPort: 9090 }],
    resources: at(spec, "resources") ?? {},
    volumeMounts,
  };
  const args = [
    "--reload-url=http://127.0.0.1:9090/-/reload",
    ...volumeMounts.map((one) => `--watched-dir=${one.mountPath}`),
  ];
  return {
    containers: [server, { name: "config-reloader", image: reloader, args, volumeMounts }],
    volumes: [
      { name: "config", secret: { secretName: `prometheus-${name}` } },
      { name: "rules", configMap: { name: `prometheus-${name}-rulefiles-0` } },
    ],
  };
}
