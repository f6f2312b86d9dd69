import { expect, it } from "vitest";
import { MINUTE, SECOND } from "../../machine/kernel/time";
import { readConfig } from "./config";
import { labelsOf, numberText, readPage } from "./notation";
import { evaluate, isMatrix } from "./promql";
import { follow, readRules } from "./rules";
import { Refusal, Store, textOf } from "./store";

/** Scrapes every 10 s. `hits` grows by 1 and 2 per second. After 90 s, `falls` resets and `gone` disappears. */
function filled(seconds: number): Store {
  const store = new Store();
  for (let t = 10; t <= seconds; t += 10) {
    const page = `# a comment\nhits{pod="a",code="200"} ${t}\nhits{pod="b",code="500",} ${2 * t} 17
      falls ${t > 90 ? t - 90 : t}\ninfo{pod="a",node="n\\"1"} 1\n${t > 90 ? "" : "gone 1"}`;
    store.add(
      "one",
      t * SECOND,
      readPage(page).map(([head, value]) => ({ labels: labelsOf(head), value })),
    );
    store.trim(t * SECOND);
  }
  return store;
}

function said(make: () => string): string {
  try {
    return make();
  } catch (e) {
    if (!(e instanceof Refusal)) throw e;
    return e.message;
  }
}

const ask = (query: string, store = filled(120), now = 125 * SECOND): string =>
  said(() => {
    const value = evaluate(query, store, now);
    if (typeof value === "number") return numberText(value);
    if (isMatrix(value))
      return value.series.map(({ points }) => points.map(([, one]) => one).join(" ")).join("; ");
    return value
      .map((one) => `${textOf(one.labels).replaceAll('"', "")} ${numberText(one.value)}`)
      .join("; ");
  });

it.each([
  ['hits{code=~"2.."}', "hits{code=200, pod=a} 120"],
  ['hits{code=~"2"}', ""],
  ["hits{code!~'2.*', other=``}", "hits{code=500, pod=b} 240"],
  ["gone", ""],
  ["gone offset 1m", "gone 1"],
  ["falls[45s]", "90 10 20 30"],
  ["rate(falls[1m])", "{} 1"],
  ["increase(falls[1m])", "{} 60"],
  ['round(increase(hits{pod="a"}[10m]))', "{code=200, pod=a} 120"],
  ["rate(falls[10s])", ""],
  ["irate(falls[1m] offset 20s)", "{} 1"],
  ["max_over_time(falls[1m])", "{} 90"],
  ["sum(rate(hits[1m])) by (code) # why", "{code=200} 1; {code=500} 2"],
  ["AVG without (code, pod) (hits)", "{} 180"],
  ["topk(1, hits)", "hits{code=500, pod=b} 240"],
  ["falls - falls offset 10s", "{} 10"],
  ["200 < hits", "hits{code=500, pod=b} 240"],
  ["hits > bool 200", "{code=200, pod=a} 0; {code=500, pod=b} 1"],
  ["hits / on (pod) info", "{pod=a} 120"],
  ["hits * on (pod) group_left (node) info", "{code=200, node=n\\1, pod=a} 120"],
  ["hits unless on (pod) info", "hits{code=500, pod=b} 240"],
  ["gone or vector(0)", "{} 0"],
  ['absent(gone{job="x"})', "{job=x} 1"],
  ['absent((gone{job="x", a="1", a="2"} offset 1s))', "{job=x} 1"],
  ["-2 ^ 2 + 2 * 3", "2"],
  ["-falls ^ 2", "{} -900"],
  ["-1 / 0", "-Inf"],
])("evaluates %s", (query, answer) => expect(ask(query)).toBe(answer));

it.each([
  ["", "parse error"],
  ["sum(hits", "1:9: parse error: unexpected end of input"],
  ['hits{pod="a}', "parse error"],
  ["rate(hits)", "expected type range vector"],
  ["sum(hits)[1m]", "only allowed for vector selectors"],
  ['{pod=""}', "at least one non-empty matcher"],
  ['hits{pod=~"("}', "error parsing regexp"],
  ["1 > 2", "must use BOOL"],
  ["hits + on () falls", "many-to-one matching must be explicit"],
  ["falls + on () hits", "many-to-many"],
  ['sum(count_over_time({__name__=~"falls|gone"}[1m]))', "same labelset"],
  ["hits + on (pod) 1", "only allowed between instant vectors"],
  ["hits and on (pod) group_left info", "no grouping allowed"],
  ["nothing(hits)", "parse error"],
  ["histogram_quantile(0.9, hits)", "not modelled"],
  ["stddev(hits)", "not modelled"],
  ["hits[5m:1m]", "not modelled"],
  ["hits @ 5", "not modelled"],
  ["hits[1m+1m]", "not modelled"],
])("rejects %s", (query, why) => expect(ask(query)).toContain(why));

it("does not crash on deeply nested queries", () => {
  for (const query of [
    `${"(".repeat(990)}1${")".repeat(990)}`,
    `${"-".repeat(1990)}1`,
    `${"1+".repeat(990)}1`,
  ])
    expect(ask(query)).toMatch(/^(?:1|991)$|parse error/);
});

it("retains one hour of samples, and rejects queries for older data", () => {
  const [store, now] = [filled(7200), 120 * MINUTE];
  expect(ask("count_over_time(info[1h]) * 1", store, now)).toContain(" 360");
  expect(ask("info[2h]", store, now)).toContain("older than an hour");
  expect(store.size).toBe(4);
});

it.each([
  ["labels", ["{{ $labels.a }}{{ $labels.a }}x"], "labels of more than"],
  ["alerts", ["{{ $labels.a }}0", "{{ $labels.a }}1"], "more than 1000 alerts"],
])("stops rules that double their %s", (_, labels, why) => {
  const written = labels.map((a) => ({ alert: "A", expr: "ALERTS or vector(1)", labels: { a } }));
  const rules = readRules("", JSON.stringify({ groups: [{ rules: written }] }), "1s").flatMap(
    (one) => one.rules,
  );
  const store = new Store();
  for (let t = 1; t <= 16 && !rules[0]?.error; t++) for (const rule of rules) follow(rule, store, t * SECOND);
  expect(rules[0]?.error).toContain(why);
});

it.each([
  [
    "{source_labels: [a, b], regex: '(.*);(.*)', replacement: '${2}x$1', target_label: a}",
    '{a="2x1", b="2"}',
  ],
  ["{source_labels: [a], regex: 1, action: drop}", "dropped"],
  ["{source_labels: [none], regex: true, action: keep}", "dropped"],
  ["{regex: (a), replacement: c_$1, action: labelmap}", '{a="1", b="2", c_a="1"}'],
  ["{regex: a, action: LabelDrop}", '{b="2"}'],
  [
    "{source_labels: [a, a], target_label: a},".repeat(40),
    "labels of more than 10000 characters: not modelled in Kubarium",
  ],
  ["{action: kept}", 'unknown relabel action "kept"'],
  ["{sourceLabels: [a]}", "yaml: unmarshal errors: field sourceLabels not found in type relabel.plain"],
  ["{action: hashmod, target_label: a}", "the job j (hashmod)"],
])("relabels with %s", (rule, labels) => {
  const made = said(() => {
    const { jobs, unheeded } = readConfig(`scrape_configs: [{job_name: j, relabel_configs: [${rule}]}]`);
    const result = jobs[0]?.relabel({ a: "1", b: "2" });
    return unheeded[0] ?? (result === undefined ? "dropped" : textOf(result));
  });
  expect(made).toBe(labels);
});
