import { describe, expect, it } from "vitest";
import { DEFAULT_CAPABILITIES, renderRelease } from "./actions";
import { inRange } from "./functions/versions";
import { DEBUG } from "./manifests";
import { render } from "./render";
import type { Chart } from "./chart";
import { setValues } from "./set-flags";
import { coalesce } from "./values";

const VALUES = {
  f: 1.5,
  s: "x",
  e: "",
  l: [1, 2],
  m: { b: 1, a: "two" },
  yes: true,
  n: 1_000_000,
  h: 1_234_567.5,
  p: 80,
};
const RELEASE = { name: "demo", namespace: "default", version: 1 };

function chartOf(text: string): Chart {
  const metadata = { apiVersion: "v2", name: "t", version: "0.1.0" };
  const files = [{ name: "conf/a.txt", text: "one\ntwo" }];
  return {
    metadata,
    values: VALUES,
    templates: [{ name: "templates/a.yaml", text }],
    kinds: [],
    files,
    charts: [],
  };
}

function rendered(chart: Chart): string | undefined {
  const release = {
    Name: "demo",
    Namespace: "a",
    Revision: 1,
    IsInstall: true,
    IsUpgrade: false,
    Service: "Helm",
  } as const;
  return render(chart, {}, { release, ...DEFAULT_CAPABILITIES }).get("t/templates/a.yaml");
}

const attempt = (text: string): unknown => renderRelease(chartOf(text), {}, DEFAULT_CAPABILITIES, RELEASE);

const at = (place: string, what: string, name = "t/templates/a.yaml"): string =>
  `t/templates/a.yaml:${place}\n  executing "${name}" at <${what}>:\n`;

/** The expected values match Helm's output. */
describe("chart templates", () => {
  it.each([
    ["[{{ .Values.zip }}] [{{ .Values.zip | quote }}] {{ .Values.s | squote }}", "[] [] 'x'"],
    ["{{ .Values.l }} {{ .Values.m }} {{ toJson .Values.m }}", '[1 2] map[a:two b:1] {"a":"two","b":1}'],
    [
      "{{ add 1 2 }} {{ sub 5 2 }} {{ mul 2 3 }} {{ div 7 2 }} {{ mod 7 2 }} {{ max 1 5 2 }} {{ add1 3 }}",
      "3 3 6 3 1 5 4",
    ],
    [
      '{{ list 1 "a" | join "," }} {{ dict "a" 1 "b" 2 | toJson }} {{ splitList "," "a,b" }}',
      '1,a {"a":1,"b":2} [a b]',
    ],
    [
      '{{ (split "," "a,b")._0 }} {{ "hello world" | title }} {{ "abc" | upper | trunc -2 }}',
      "a Hello World BC",
    ],
    ['{{ "a-b" | camelcase }} {{ "FooBar" | snakecase }} {{ "FooBar" | kebabcase }}', "AB foo_bar foo-bar"],
    ['{{ ternary "a" "b" .Values.yes }} {{ coalesce "" nil "c" }} {{ default "d" .Values.e }}', "a c d"],
    ['{{ "x" | b64enc }} {{ "eA==" | b64dec }} {{ "x" | sha256sum | trunc 8 }}', "eA== x 2d711642"],
    ['{{ semverCompare ">=1.20-0" .Capabilities.KubeVersion.Version }}', "true"],
    [
      '{{ .Capabilities.APIVersions.Has "batch/v1" }} {{ .Capabilities.APIVersions.Has "a/v1" }}',
      "true false",
    ],
    [
      "{{ .Release.Name }} {{ .Release.IsInstall }} {{ .Template.Name }} {{ .Template.BasePath }}",
      "demo true t/templates/a.yaml t/templates",
    ],
    ['{{ range $i, $e := until 3 }}{{ $i }}{{ end }} {{ regexReplaceAll "a+" "baab" "x" }}', "012 bxb"],
    [
      '{{ merge (dict "a" 1) (dict "a" 2 "b" 3) | toJson }} {{ omit (dict "a" 1 "b" 2) "a" | toJson }}',
      '{"a":1,"b":3} {"b":2}',
    ],
    ["a:\n  {{- toYaml .Values.m | nindent 2 }}", "a:\n  a: two\n  b: 1"],
    ['{{ tpl "{{ .Values.s }}-{{ .Template.Name }}" . }}', "x-t/templates/a.yaml"],
    ['{{ define "y" }}<{{ . }}>{{ end }}{{ template "y" 1 }}{{ include "y" 2 | quote }}', '<1>"<2>"'],
    ['{{ block "z" .Values.s }}[{{ . }}]{{ end }} {{ lookup "v1" "Pod" "" "" }}', "[x] map[]"],
    ["{{ and .Values.nothing .Values.nothing.here }}{{ or .Values.s .Values.nothing.here }}", "x"],
    [
      '{{ .Files.Get "conf/a.txt" | quote }} {{ (.Files.Glob "conf/*").AsConfig }}',
      '"one\\ntwo" a.txt: |-\n  one\n  two',
    ],
    [
      "{{ .Values.n }} {{ .Values.n | quote }} {{ .Values.n | int }} {{ toYaml .Values.n }} {{ toJson .Values.n }}",
      '1e+06 "1e+06" 1000000 1000000 1000000',
    ],
    [
      '{{ .Values.h }} {{ .Values.p }} {{ printf "%d" .Values.n }} {{ typeOf .Values.p }} {{ list 1 .Values.n }}',
      "1.2345675e+06 80 %!d(float64=1e+06) float64 [1 1e+06]",
    ],
    [
      "{{ eq (int .Values.p) 80 }} {{ eq .Values.p 80.0 }} {{ has 1 .Values.l }} {{ add .Values.n 1 }} {{ 1e6 }}",
      "true true false 1000001 1e+06",
    ],
    ['{{ fromYaml "a: 1000000" }} {{ floor .Values.h }}', "map[a:1e+06] 1.234567e+06"],
    [
      "{{ mustUniq (list 1 1 2) }} {{ seq 3 }} {{ seq 0 5 10 }} {{ chunk 2 (list 1 2 3) }} {{ addf 1.5 2 }}",
      "[1 2] 1 2 3 0 5 10 [[1 2] [3]] 3.5",
    ],
    ['{{ len (randAlphaNum 12) }} {{ len uuidv4 }} {{ len (genCA "x" 30).Cert | lt 100 }}', "12 36 true"],
    [
      '{{ (.Values.nothing).here }}{{ (semver "1.20.3-rc.1").Minor }} {{ dateInZone "06-01" now "UTC" }}',
      "20 26-01",
    ],
    ['{{ trunc 4 "Größe" }} {{ upper "Größe" }} {{ trunc 3 "Größe" | quote }}', 'Grö GRÖßE "Gr\\xc3"'],
    ['{{ indent 1001 "" | len }}', "1001"],
    ['{{ printf "%#v" .Values.p }}', "80"],
    ["{{ with $x := .Values.m }}{{ $x.a }}{{ end }}{{ if not .Values.yes }}a{{ else }}b{{ end }}", "twob"],
  ])("%s", (template, text) => {
    expect(rendered(chartOf(template))).toBe(text);
  });

  it.each([
    [
      "a: {{ .Values.zip.zap }}",
      `${at("1:13", ".Values.zip.zap")}    nil pointer evaluating interface {}.zap`,
    ],
    [
      'a: {{ hasKey .Values.p "number" }}',
      `${at("1:20", ".Values.p")}    wrong type for value; expected map[string]interface {}; got float64`,
    ],
    [
      "a: {{ .Values.p | b64enc }}",
      `${at("1:18", "b64enc")}    wrong type for value; expected string; got float64`,
    ],
    ["a: {{ foo 1 }}", 'parse error at (t/templates/a.yaml:1): function "foo" not defined'],
    [
      'a: {{ include "nope" . }}',
      `${at("1:6", 'include "nope" .')}    error calling include:\n` +
        'template: no template "nope" associated with template "gotpl"',
    ],
    ['a: {{ required "need it" .Values.zip }}', "execution error at (t/templates/a.yaml:1:6): need it"],
    ['a: {{ fail "stop" }}', "execution error at (t/templates/a.yaml:1:6): stop"],
    [
      '{{ define "y" }}{{ .Values.a.b }}{{ end }}a: {{ include "y" . }}',
      `${at("1:48", 'include "y" .')}    error calling include:\n` +
        `${at("1:26", ".Values.a.b", "y")}    nil pointer evaluating interface {}.b`,
    ],
    [
      "a: b: c",
      "YAML parse error on t/templates/a.yaml: error converting YAML to JSON: yaml: " +
        "mapping values are not allowed in this context",
    ],
  ])("reports the error in %s", (template, message) => {
    expect(() => attempt(template)).toThrow(expect.objectContaining({ message: message + DEBUG }));
  });

  it.each([
    ..."toYaml toJson mustToPrettyJson toToml deepCopy toString quote print"
      .split(" ")
      .map((one) => `${one} $m`),
    "$m",
    'printf "%#v" $m',
    "deepEqual $m $n",
    "has $m (list $n)",
    "uniq (list $m $n)",
    "without (list $m) $n",
    "merge $m $n",
  ])("rejects traversal of a cyclic map: %s", (use) => {
    const made = (name: string): string => `{{ ${name} := dict }}{{ $_ := set ${name} "self" ${name} }}`;
    expect(() => attempt(`${made("$m")}${made("$n")}a: {{ ${use} }}`)).toThrow("holds itself");
  });

  it("allows storing a cyclic map, and rejects one that expands exponentially", () => {
    const kept = '{{ $_ := set . "root" . }}a: {{ (merge (dict "b" 1) .).root.root.Values.s }}';
    expect(rendered(chartOf(kept))).toBe("a: x");
    const doubled = "{{ $l := list }}{{ range until 40 }}{{ $l = list $l $l }}{{ end }}a: {{ toJson $l }}";
    expect(() => attempt(doubled)).toThrow("too large");
  });

  it.each([
    "{{ $l := list 1 }}{{ range until 40 }}{{ $l = concat $l $l }}{{ end }}",
    "{{ $l := until 9999 }}{{ range $l }}{{ $l = append $l 1 }}{{ end }}",
    "{{ $l := list }}{{ range until 15 }}{{ $l = list $l $l }}{{ end }}{{ range 9999 }}{{ deepEqual $l 1 }}{{ end }}",
    "{{ $l := list $s }}{{ range until 12 }}{{ $l = concat $l $l }}{{ end }}{{ toJson $l }}",
    "{{ range 2000000000 }}{{ end }}",
    "{{ join $s (until 9999) }}",
    '{{ replace "\\n" $s $s }}',
    '{{ regexReplaceAll "\\n" $s $s }}',
    "{{ indent 1000 $s }}",
    '{{ printf "%2000000000d" 1 }}',
  ])("enforces resource limits on %s", (template) => {
    expect(() => attempt(`{{ $s := repeat 999999 "\\n" }}${template}`)).toThrow(/exceeds Kubarium|too long/);
  });

  it("stops infinite recursion", () => {
    expect(() => attempt('{{ define "y" }}{{ include "y" . }}{{ end }}{{ include "y" . }}')).toThrow(
      "nested reference name: y",
    );
    expect(() => attempt("{{ range until 9999 }}{{ range until 9999 }}{{ end }}{{ end }}")).toThrow(
      "exceeds Kubarium",
    );
    expect(() => attempt('{{ repeat 999999 "0123456789" }}')).toThrow("too long");
  });
});

it.each([
  ["conf/*", "a.txt b.json"],
  ["conf/a.*", "a.txt"],
  ["*", ""],
  ["**.txt", "a.txt c.txt"],
  ["conf/**", "a.txt b.json c.txt"],
  ["conf/{a,x}.???", "a.txt"],
  ["conf/[!a].json", "b.json"],
  ["conf/a+txt", ""],
])("matches glob %s to files %s", (pattern, names) => {
  const files = ["conf/a.txt", "conf/b.json", "conf/in/c.txt"].map((name) => ({ name, text: "" }));
  const found = rendered({ ...chartOf(`{{ (.Files.Glob "${pattern}").AsConfig }}`), files }) ?? "";
  expect(found.match(/\w+\.\w+/g) ?? []).toEqual(names.split(" ").filter(Boolean));
});

it.each([
  [">=1.20", "1.35.0", true],
  [">=1.20", "1.35.0-eks", false],
  [">=1.20-0", "v1.35.0-eks", true],
  ["^1.20", "v1.35.0", true],
  ["^0.2.3", "0.3.0", false],
  ["~1.34", "1.35.0", false],
  ["1.x || >=3, <4", "3.5.1", true],
  ["1.2 - 1.4", "1.3.0", true],
  ["<1.21.0", "1.21.0", false],
])("version range %s includes %s: %s", (range, version, fits) => expect(inRange(range, version)).toBe(fits));

it("parses --set values", () => {
  const text = String.raw`a.b=1,c[1]=x,e={1,y},f\.g=a\,b,h=true,i=null,j=007`;
  expect(setValues({ a: { z: 0 } }, text, "set")).toEqual({
    a: { z: 0, b: 1n },
    c: [null, "x"],
    e: [1n, "y"],
    "f.g": "a,b",
    h: true,
    i: null,
    j: "007",
  });
  expect(() => setValues({}, "a", "set")).toThrow('failed parsing --set data: key "a" has no value');
});

it("removes a default value that is overridden with null", () => {
  const defaults = { probe: { httpGet: { port: 80 }, periodSeconds: 5 } };
  expect(coalesce(defaults, { probe: { httpGet: null } })).toEqual({ probe: { periodSeconds: 5 } });
});

it("renders a template as long as a large CustomResourceDefinition", () => {
  expect(rendered(chartOf(`${"a: b\n".repeat(300_000)}{{ .Values.s }}`))?.length).toBe(1_500_001);
});
