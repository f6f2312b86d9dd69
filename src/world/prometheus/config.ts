/** Parses prometheus.yml: scrape jobs and relabeling. */
import { readYaml } from "../kit/api";
import { SECOND, type Micros } from "../kit/kernel";
import { at, isRecord, listIn, own, recordsIn, textsIn } from "../kit/shared";
import { durationOf, patternOf } from "./notation";
import { Beyond, bounded, Refusal, tidy, type Labels } from "./store";

/** Returns undefined to drop the target or sample. */
type Relabel = (labels: Labels) => Labels | undefined;

export interface Job {
  readonly name: string;
  /** The raw job configuration. */
  readonly said: Readonly<Record<string, unknown>>;
  /** Default labels for the job's targets. */
  readonly usual: Labels;
  readonly relabel: Relabel;
  readonly relabelSamples: Relabel;
}

export interface Config {
  readonly text: string;
  readonly jobs: readonly Job[];
  readonly ruleFiles: readonly string[];
  readonly ruleInterval: string;
  /** Settings that are not simulated. */
  readonly unheeded: readonly string[];
}

/** For each Go type, the fields that are supported or safe to ignore, and those that are not modeled. */
const FIELDS = {
  "config.plain": [
    "global|scrape_configs|rule_files|runtime|storage",
    "alerting|remote_(read|write)|scrape_config_files|tracing|otlp",
  ],
  "config.ScrapeConfig": [
    "job_name|scrape_(interval|timeout|protocols)|metrics_path|scheme|params|honor_(labels|timestamps)|" +
      "(static|kubernetes_sd|relabel|metric_relabel)_configs|tls_config|bearer_token(_file)?|authorization|" +
      "basic_auth|enable_.*|fallback_scrape_protocol",
    ".*(_sd_configs|_limit|_log_file)|.*(proxy|histogram).*|oauth2|follow_redirects|http_headers|" +
      "(track|keep|metric_name|extra)_.*",
  ],
  "relabel.plain": ["source_labels|separator|regex|target_label|replacement|action", "modulus"],
} as const;

/** @returns the record's unmodeled fields */
function check(record: object, type: keyof typeof FIELDS): readonly string[] {
  const others = Object.keys(record).filter((key) => patternOf(FIELDS[type][0])(key) === false);
  const wrong = others.find((key) => patternOf(FIELDS[type][1])(key) === false);
  if (wrong !== undefined)
    throw new Refusal(`yaml: unmarshal errors: field ${wrong} not found in type ${type}`);
  return others;
}

/** Reads a string, coercing YAML numbers and booleans. */
export function wordAt(value: unknown, path: string, usual = ""): string {
  const found = at(value, path);
  return typeof found === "string" || typeof found === "number" || typeof found === "boolean"
    ? `${found}`
    : usual;
}

export const labelName = (text: string): string => text.replace(/\W/g, "_");

export const labelsIn = (value: unknown): Labels =>
  Object.fromEntries(
    Object.entries(isRecord(value) ? value : {}).map(([key, one]) => [key, wordAt({ one }, "one")]),
  );

export function documentOf(text: string): Readonly<Record<string, unknown>> {
  const read = readYaml(text);
  if (!read.ok) throw new Refusal(read.error);
  const value = read.value ?? {};
  if (!isRecord(value)) throw new Refusal("yaml: unmarshal errors: a mapping is expected");
  return value;
}

export function intervalOf(text: string): Micros {
  if (durationOf(text) < SECOND) throw new Beyond("intervals of less than 1s");
  return durationOf(text);
}

function stepOf(rule: object): Relabel {
  check(rule, "relabel.plain");
  const [action, target] = [wordAt(rule, "action", "replace").toLowerCase(), wordAt(rule, "target_label")];
  const [fits, by] = [patternOf(wordAt(rule, "regex", "(.*)")), wordAt(rule, "replacement", "$1")];
  const [sources, separator] = [textsIn(at(rule, "source_labels")), wordAt(rule, "separator", ";")];
  const source = (labels: Labels): string =>
    bounded(sources.map((name) => own(labels, name) ?? "").join(separator));
  const filled = (text: string, groups: readonly string[]): string =>
    bounded(
      text.replace(/\$(?:\{(\w+)\}|(\w+)|\$)/g, (_, a?: string, b?: string) =>
        (a ?? b) === undefined ? "$" : (groups[Number(a ?? b)] ?? ""),
      ),
    );
  if (/\(\?P?</.test(wordAt(rule, "regex"))) throw new Beyond("named groups");
  if (target === "" && /^replace$|case$|equal$/.test(action))
    throw new Refusal(`relabel configuration for ${action} action requires 'target_label' value`);
  const steps: Readonly<Record<string, Relabel>> = {
    replace(labels) {
      const groups = fits(source(labels));
      return groups === false ? labels : { ...labels, [filled(target, groups)]: filled(by, groups) };
    },
    keep: (labels) => (fits(source(labels)) === false ? undefined : labels),
    drop: (labels) => (fits(source(labels)) === false ? labels : undefined),
    keepequal: (labels) => (source(labels) === (own(labels, target) ?? "") ? labels : undefined),
    dropequal: (labels) => (source(labels) === (own(labels, target) ?? "") ? undefined : labels),
    lowercase: (labels) => ({ ...labels, [target]: source(labels).toLowerCase() }),
    uppercase: (labels) => ({ ...labels, [target]: source(labels).toUpperCase() }),
    labeldrop: (labels) => tidy(labels, (name) => fits(name) === false),
    labelkeep: (labels) => tidy(labels, (name) => fits(name) !== false),
    labelmap(labels) {
      const made = { ...labels };
      for (const [name, value] of Object.entries(labels)) {
        const groups = fits(name);
        if (groups !== false) made[filled(by, groups)] = value;
      }
      return made;
    },
  };
  const step = own(steps, action);
  if (step !== undefined) return step;
  throw action === "hashmod" ? new Beyond(action) : new Refusal(`unknown relabel action "${action}"`);
}

function relabelOf(rules: unknown): Relabel {
  const steps = recordsIn(rules).map(stepOf);
  return (labels) => steps.reduce<Labels | undefined>((made, step) => made && step(made), labels);
}

function jobOf(said: Readonly<Record<string, unknown>>, global: unknown): Job {
  const name = wordAt(said, "job_name");
  if (name === "") throw new Refusal("job_name is empty");
  const interval = wordAt(said, "scrape_interval", wordAt(global, "scrape_interval", "1m"));
  const patience = wordAt(global, "scrape_timeout", "10s");
  const timeout = wordAt(
    said,
    "scrape_timeout",
    durationOf(patience) > intervalOf(interval) ? interval : patience,
  );
  if (durationOf(timeout) > intervalOf(interval))
    throw new Refusal(
      `scrape timeout greater than scrape interval for scrape config with job name "${name}"`,
    );
  const params = Object.entries(isRecord(said["params"]) ? said["params"] : {});
  if (params.some(([, values]) => listIn(values).length > 1)) throw new Beyond("params with several values");
  const usual = {
    job: name,
    __scheme__: wordAt(said, "scheme", "http"),
    __metrics_path__: wordAt(said, "metrics_path", "/metrics"),
    __scrape_interval__: interval,
    __scrape_timeout__: timeout,
    ...labelsIn(Object.fromEntries(params.map(([key, values]) => [`__param_${key}`, listIn(values)[0]]))),
  };
  const [relabel, relabelSamples] = [
    relabelOf(said["relabel_configs"]),
    relabelOf(said["metric_relabel_configs"]),
  ];
  return { name, said, usual, relabel, relabelSamples };
}

/** @throws Refusal */
export function readConfig(text: string): Config {
  const whole = documentOf(text);
  const unheeded = [...check(whole, "config.plain")];
  const jobs = new Map<string, Job>();
  if (isRecord(whole["scrape_configs"]))
    throw new Refusal("yaml: unmarshal errors: scrape_configs is no list");
  for (const said of recordsIn(whole["scrape_configs"])) {
    const name = wordAt(said, "job_name");
    unheeded.push(...check(said, "config.ScrapeConfig").map((field) => `${field} of the job ${name}`));
    if (jobs.has(name)) throw new Refusal(`found multiple scrape configs with job name "${name}"`);
    try {
      jobs.set(name, jobOf(said, whole["global"]));
    } catch (e) {
      if (!(e instanceof Beyond)) throw e;
      unheeded.push(`the job ${name} (${e.what})`);
    }
  }
  const ruleInterval = wordAt(whole, "global.evaluation_interval", "1m");
  return { text, jobs: [...jobs.values()], ruleFiles: textsIn(whole["rule_files"]), ruleInterval, unheeded };
}
