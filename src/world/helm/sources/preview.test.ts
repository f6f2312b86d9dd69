import { describe, expect, it } from "vitest";
import { DEFAULT_CAPABILITIES, renderRelease } from "../actions";
import { setValues } from "../set-flags";
import { describeRender } from "./describe";
import { previewChart } from "./preview";
import { RenderTrace } from "./trace";

const CHART = "apiVersion: v2\nname: shop\nversion: 0.1.0\n";
const VALUES = "port: 80\nimage:\n  name: web\n  tag: '1.0'\nhosts:\n  - name: a\n  - name: b\n";

function preview(files: Record<string, string | undefined>, ...valuesFiles: string[]) {
  const all = Object.entries({ "Chart.yaml": CHART, "values.yaml": VALUES, ...files });
  const given = all.flatMap(([name, text]) => (text === undefined ? [] : [{ name, text }]));
  return previewChart(given, { release: "r", namespace: "default", valuesFiles });
}

/** Each line of the result as `TEMPLATE-LINE text <- values`. */
function traced(template: string, files: Record<string, string> = {}) {
  const { templates, error } = preview({ "templates/a.yaml": template, ...files });
  expect(error).toBeUndefined();
  return templates
    .find(({ name }) => name === "templates/a.yaml")
    ?.result?.map(({ line, text, parts }) => {
      const values = parts.flatMap((part) => part.values);
      return `${line} ${text}${values.length > 0 ? ` <- ${values.join(" ")}` : ""}`;
    });
}

const HELPERS =
  '{{- define "labels" -}}\napp: {{ .Values.image.name }}\nport: {{ .Values.port }}\n{{- end }}\n';

describe("the lines of a result", () => {
  it("come from the calling line of an include", () => {
    const template = 'a: 1\nlabels:\n  {{- include "labels" . | nindent 2 }}\nb: {{ .Release.Name }}\n';
    expect(traced(template, { "templates/_helpers.tpl": HELPERS })).toEqual([
      "1 a: 1",
      "2 labels:",
      "3   app: web <- image.name port",
      "3   port: 80 <- image.name port",
      "4 b: r",
    ]);
  });

  it("follow values through range, with, variables and index", () => {
    const template = [
      "{{- /* a comment\nof two lines */ -}}",
      "{{- $port := .Values.port -}}",
      "hosts:",
      "{{- range .Values.hosts }}",
      "  - {{ .name }}:{{ $port }}",
      "{{- end }}",
      "{{- with .Values.image.tag }}",
      "tag: {{ . }}",
      "{{- end }}",
      'name: {{ index .Values "image" "name" }}{{ .Values.nothing }}',
    ].join("\n");
    expect(traced(template)).toEqual([
      "4 hosts:",
      "6   - a:80 <- hosts[0].name port",
      "6   - b:80 <- hosts[1].name port",
      "9 tag: 1.0 <- image.tag",
      "11 name: web <- image.name nothing",
    ]);
  });

  it("have the columns of each action and of what it wrote", () => {
    const [template] = preview({ "templates/a.yaml": "a: b\nport: {{ .Values.port }} # c\n" }).templates;
    expect(template?.actions).toEqual([{ line: 2, from: 6, to: 24, values: ["port"] }]);
    expect(template?.result?.[1]?.parts).toEqual([{ from: 6, to: 8, action: 0, values: ["port"] }]);
  });

  it("are the same with CRLF and a byte order mark", () => {
    const windows = (text: string) => `\uFEFF${text.replaceAll("\n", "\r\n")}`;
    const template = "a: 1\n{{- if .Values.port }}\nb: {{ .Values.port }}\n{{- end }}\n";
    const files = { "Chart.yaml": windows(CHART), "values.yaml": windows(VALUES) };
    expect(traced(windows(template), files)).toEqual(traced(template));
  });

  it("are cut off, and say so, when there are too many", () => {
    const [template] = preview({ "templates/a.yaml": '{{ repeat 40000 "\\n" }}' }).templates;
    expect(template).toMatchObject({ isTruncated: true, result: { length: 30_000 } });
  });

  // Quadratic work on these takes minutes, and the test times out.
  it("can end in a long run of white space", () => {
    const { error, templates } = preview({ "templates/a.yaml": 'a: 1{{ repeat 900000 " " }}' });
    expect([error, templates[0]?.result?.length]).toEqual([undefined, 1]);
  });

  it("keep only the first parts of a line that a loop wrote", () => {
    const text = `# {{ range 50000 }}${"x".repeat(40)}{{ $.Values.none }}{{ end }}`;
    expect(preview({ "templates/a.yaml": text }).templates[0]?.result?.[0]?.parts).toHaveLength(200);
  });
});

describe("the origins of values", () => {
  const template = {
    "templates/a.yaml": "port: {{ .Values.port }}\n{{ with .Values.image }}t: {{ .tag }}{{ end }}",
  };

  it("list the winner, and then what it overrides", () => {
    const { sources, values } = preview({ ...template, "prod.yaml": "# a\nport: 8080\n" }, "prod.yaml");
    expect(sources.map(({ kind, name }) => `${kind} ${name}`)).toEqual([
      "default values.yaml",
      "file prod.yaml",
    ]);
    expect(values.find(({ path }) => path === "port")).toEqual({
      path: "port",
      value: "8080",
      isUsed: true,
      origins: [
        { source: 1, line: 2, value: "8080" },
        { source: 0, line: 1, value: "80" },
      ],
    });
  });

  it("show a value's text without Go's escapes", () => {
    const { values } = preview({
      "values.yaml": 'run: ["a && b > c"]\n',
      "templates/a.yaml": "a: {{ toJson .Values.run }}\n",
    });
    expect(values.find(({ path }) => path === "run")?.value).toBe('["a && b > c"]');
  });

  it("are none for a value that a template adds", () => {
    const text = `{{ $_ := set .Values "a" 1 }}{{ $_ := merge .Values (dict "b" (dict "c" "x")) }}
{{ $_ := set .Values "self" .Values }}k: {{ .Values.a }}{{ .Values.b.c }}{{ if .Values.self }}{{ end }}`;
    expect(preview({ "templates/a.yaml": text }).values).toMatchObject([
      { path: "a", value: "1", origins: [] },
      { path: "b.c", value: "x", origins: [] },
      { path: "self", value: "…", origins: [] },
    ]);
  });

  it("name the flag that sets a value, and not one that only extends its list", () => {
    const text = "a: {{ index .Values.l 0 }}{{ index .Values.l 1 }}";
    const chart = {
      metadata: { name: "t" },
      values: {},
      templates: [{ name: "templates/a", text }],
      kinds: [],
      files: [],
      charts: [],
    };
    const flags = ["l[0]=x", "l[1]=y"];
    const layers = flags.map((flag) => ({
      kind: "flag" as const,
      name: "--set",
      text: flag,
      values: setValues({}, flag, "set"),
    }));
    const trace = new RenderTrace();
    const given = setValues({}, flags.join(","), "set");
    renderRelease(
      chart,
      given,
      { ...DEFAULT_CAPABILITIES, trace },
      { name: "r", namespace: "a", version: 1 },
    );
    const { values } = describeRender({ chart, release: "r", layers, trace, failure: undefined });
    expect(values.find(({ path }) => path === "l[0]")?.origins).toEqual([{ source: 1, line: 1, value: "x" }]);
  });

  it.each([
    ["", ["prot", "image.tga"]],
    ["\n# {{ toJson .Values.image }}", ["prot"]],
    ['\n# {{ dict "a" .Values.image | toJson }}', ["prot"]],
    ["\n{{ range .Values.image }}{{ end }}", ["prot"]],
    ["\n# {{ toJson .Values }}", []],
  ])("tell which keys no template reads, with %j", (more, unused) => {
    const files = {
      "templates/a.yaml": template["templates/a.yaml"] + more,
      "p.yaml": "prot: 1\nport: 1\nimage: { tga: a }",
    };
    const { values } = preview(files, "p.yaml");
    expect(values.filter(({ isUsed }) => !isUsed).map(({ path }) => path)).toEqual(unused);
  });

  it("reach into subcharts, with their conditions and global values", () => {
    const { sources, values, templates } = preview(
      {
        "Chart.yaml": `${CHART}dependencies: [{ name: db, version: 0.1.0, alias: store, condition: store.enabled }]\n`,
        "p.yaml": "store: { enabled: true }\nglobal: { zone: a }\n",
        "charts/postgres/Chart.yaml": CHART.replace("shop", "db"),
        "charts/postgres/values.yaml": "\nsize: 1\n",
        "charts/postgres/templates/a.yaml": "a: {{ .Values.size }}{{ .Values.global.zone }}",
      },
      "p.yaml",
    );
    expect(templates.map(({ name }) => name)).toEqual(["charts/postgres/templates/a.yaml"]);
    const places = values.map(({ path, isUsed, origins: [first] }) => [
      path,
      isUsed,
      sources[first?.source ?? -1]?.name,
      first?.line,
    ]);
    expect(places).toEqual([
      ["store.size", true, "charts/postgres/values.yaml", 2],
      ["global.zone", true, "p.yaml", 2],
      ["store.enabled", true, "p.yaml", 1],
    ]);
  });
});

describe("a chart's error", () => {
  const A = "templates/a.yaml";
  const LOOP = "{{ range until 9000 }}";
  it.each([
    ["a missing Chart.yaml", { "Chart.yaml": undefined }, "chart", undefined, undefined],
    ["an invalid version", { "Chart.yaml": CHART.replace("0.1.0", "x") }, "chart", "Chart.yaml", 3],
    [
      "a missing dependency",
      { "Chart.yaml": `${CHART}dependencies:\n  - name: db\n` },
      "dependency",
      "Chart.yaml",
      5,
    ],
    ["invalid values", { "values.yaml": "a: 1\nb: 2\n  c: 3\n" }, "values", "values.yaml", 3],
    [
      "a value against the schema",
      { "values.schema.json": '{"properties":{"image":{"properties":{"tag":{"type":"integer"}}}}}' },
      "schema",
      "values.yaml",
      4,
    ],
    ["an unknown function", { [A]: "a: 1\nb: {{ qoute 1 }}\n" }, "template", A, 2],
    ["a missing end", { [A]: "a: 1\n{{ if 1 }}\nb: {{ 1 }}\nc: 3\n" }, "template", A, 2],
    ["an unclosed action", { [A]: "a: 1\nb: {{ .Values.port }\nc: 3\n" }, "template", A, 2],
    ["a missing parent", { [A]: "a: 1\nb: {{ .Values.x.y }}\n" }, "template", A, 2],
    ["a required value", { [A]: 'a: 1\n\nb: {{ required "x" .Values.x }}\n' }, "template", A, 3],
    ["an error in tpl", { [A]: 'a: 1\nb: {{ tpl "{{ .x.y.z }}" . }}\n' }, "template", A, 2],
    [
      "a result that is no YAML",
      { [A]: "{{- /* c */}}\na: 1\n---\nb: 1\nc: {{ toYaml .Values.image }}\n" },
      "yaml",
      A,
      5,
    ],
    ["too little indentation", { [A]: 'a:\n  b:\n    {{- "c: 1" | nindent 0 }}\n  d: 1\n' }, "yaml", A, 3],
    ["a mistake below a key from an action", { [A]: '{{ "a:" }}\n  b: c: d\n' }, "yaml", A, 2],
    ["too many lines", { [A]: 'a:\n{{ repeat 40000 "- x\\n" }}\nb: 1\n' }, "limit", A, 2],
    ["too many items in a line", { [A]: 'a: 1\nb: [{{ repeat 200000 "x," }}]\n' }, "limit", A, 2],
    ["deep parentheses", { [A]: `a: 1\n{{ ${"(".repeat(9000)}1${")".repeat(9000)} }}` }, "template", A, 2],
    ["deep blocks", { [A]: `a: 1\n${"{{ if 1 }}".repeat(9000)}` }, "template", A, 2],
    ["deep definitions", { [A]: `a: 1\n${'{{ block "a" . }}'.repeat(9000)}` }, "template", A, 2],
    ["a long chain of else", { [A]: `a: 1\n{{ if 0 }}${"{{ else if 0 }}".repeat(9000)}` }, "template", A, 2],
    ["nested loops", { [A]: `a: 1\n${LOOP}${LOOP}x{{ end }}{{ end }}` }, "limit", A, 2],
    [
      "recursion",
      { [A]: 'a: 1\n{{ define "r" }}\n{{ include "r" . }}{{ end }}\n{{ include "r" . }}' },
      "limit",
      A,
      3,
    ],
    [
      "too much text without a loop",
      { [A]: `a: 1\n${'# {{ repeat 900000 "x" }}\n'.repeat(5)}` },
      "limit",
      A,
      5,
    ],
    ["a long loop without a body", { [A]: "a: 1\n{{ range 200000 }}{{ end }}\nb: 1\n" }, "limit", A, 2],
    ["an invalid pattern", { ".helmignore": "{a\n[a\n" }, "chart", ".helmignore", 2],
    ["a growing text", { [A]: `{{ $a := "a" }}${LOOP}\n{{ $a = print $a $a }}{{ end }}` }, "limit", A, 2],
  ])("has the place of %s", (_, files, kind, file, line) => {
    const { error } = preview(files);
    expect([error?.kind, error?.file, error?.line]).toEqual([kind, file, line]);
  });

  it("names the definition and its caller", () => {
    const helpers = '{{ define "x" }}\n\n{{ .Values.x.y }}{{ end }}';
    for (const call of ["include", "template"])
      expect(
        preview({ "templates/_h.tpl": helpers, [A]: `a: 1\nb: {{ ${call} "x" . }}` }).error,
      ).toMatchObject({
        file: "templates/_h.tpl",
        line: 3,
        caller: { file: A, line: 2 },
      });
  });

  it("is none for a template that is called without data", () => {
    const template =
      '{{ define "x" }}[{{ .Values.port }}]{{ end }}{{ $m := .Values.m }}a: {{ template "x" }}{{ $m.k }}';
    expect(traced(template)).toEqual(["1 a: [] <- m"]);
  });
});
