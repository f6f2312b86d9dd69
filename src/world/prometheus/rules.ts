/** Recording and alerting rules. */
import type { Micros } from "../kit/kernel";
import { own, recordsIn } from "../kit/shared";
import { nameless, type Vector } from "./arithmetic";
import { documentOf, intervalOf, labelsIn, wordAt } from "./config";
import { durationOf, numberText } from "./notation";
import { evaluate, isMatrix, readQuery } from "./promql";
import { Beyond, bounded, Refusal, textOf, tidy, type Labels, type Sample, type Store } from "./store";

/** Rules that query ALERTS can double the alert count on each evaluation. */
const MAX_ALERTS = 1000;

interface Alert extends Sample {
  readonly annotations: Labels;
  readonly since: Micros;
  readonly state: "pending" | "firing";
}

export interface Rule {
  readonly key: string;
  readonly name: string;
  readonly isAlert: boolean;
  readonly query: string;
  readonly wait: Micros;
  readonly labels: Labels;
  readonly annotations: Labels;
  alerts: ReadonlyMap<string, Alert>;
  /** Undefined until the first evaluation. */
  error: string | undefined;
}

export interface Group {
  readonly name: string;
  readonly file: string;
  readonly interval: Micros;
  readonly rules: readonly Rule[];
}

/** @throws Refusal */
export function readRules(file: string, text: string, usualInterval: string): readonly Group[] {
  return recordsIn(documentOf(text)["groups"]).map((group) => {
    const rules = recordsIn(group["rules"]).map((said, i): Rule => {
      const [alert, record, query] = [
        wordAt(said, "alert"),
        wordAt(said, "record"),
        wordAt(said, "expr").trim(),
      ];
      if ((alert === "") === (record === "")) throw new Refusal("one of 'record' or 'alert' must be set");
      readQuery(query);
      return {
        key: [file, wordAt(group, "name"), i, alert, record].join(" "),
        name: alert || record,
        isAlert: alert !== "",
        query,
        wait: durationOf(wordAt(said, "for", "0")),
        labels: { ...labelsIn(group["labels"]), ...labelsIn(said["labels"]) },
        annotations: labelsIn(said["annotations"]),
        alerts: new Map(),
        error: undefined,
      };
    });
    return {
      name: wordAt(group, "name"),
      file,
      interval: intervalOf(wordAt(group, "interval", usualInterval)),
      rules,
    };
  });
}

/** Substitutes `$value` and `$labels.NAME`. Other template expressions are left unchanged. */
function filled(texts: Labels, { labels, value }: Sample): Labels {
  const fill = (text: string): string =>
    text.replace(/\{\{\s*(?:\$value|\$labels\.(\w+))\s*\}\}/g, (_, name?: string) =>
      name === undefined ? numberText(value) : (own(labels, name) ?? ""),
    );
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, bounded(fill(text))]));
}

function raise(rule: Rule, vector: Vector, now: Micros): Vector {
  if (vector.length > MAX_ALERTS) throw new Beyond(`more than ${MAX_ALERTS} alerts of a rule`);
  const alerts = vector.map((sample): [string, Alert] => {
    const labels = nameless({ ...sample.labels, ...filled(rule.labels, sample), alertname: rule.name });
    const since = rule.alerts.get(textOf(labels))?.since ?? now;
    const state = now - since >= rule.wait ? "firing" : "pending";
    return [
      textOf(labels),
      { ...sample, labels, annotations: filled(rule.annotations, sample), since, state },
    ];
  });
  rule.alerts = new Map(alerts);
  return alerts.map(([, one]) => ({
    labels: tidy({ ...one.labels, __name__: "ALERTS", alertstate: one.state }),
    value: 1,
  }));
}

export function follow(rule: Rule, store: Store, now: Micros): void {
  try {
    const value = evaluate(rule.query, store, now);
    if (isMatrix(value)) throw new Refusal("rule result is not a vector or scalar");
    const vector = typeof value === "number" ? [{ labels: {}, value }] : value;
    const named = (one: Sample): Sample => ({
      ...one,
      labels: tidy({ ...one.labels, ...rule.labels, __name__: rule.name }),
    });
    store.add(rule.key, now, rule.isAlert ? raise(rule, vector, now) : vector.map(named));
    rule.error = "";
  } catch (e) {
    if (!(e instanceof Refusal)) throw e;
    rule.error = e.message;
  }
}
