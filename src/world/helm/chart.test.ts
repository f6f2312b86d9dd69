/** Loads charts with their values and subcharts. The results are those of the real Helm. */
import { describe, expect, it } from "vitest";
import type { ChartRender } from "../kit/shared";
import { previewChart } from "./sources/preview";

type Files = Readonly<Record<string, string>>;

const head = (name: string, rest = ""): string => `name: ${name}\nversion: 0.1.0\n${rest}`;
const listing = (fields: string): string => `dependencies: [{name: db, ${fields}}]\n`;
const VALUES = "# {{ toJson .Values }}";
const DB: Files = {
  "charts/db/Chart.yaml": head("db"),
  "charts/db/values.yaml": "a: 1",
  "charts/db/templates/a.yaml": "# {{ .Chart.Name }}",
};

function preview(files: Files): ChartRender {
  const all = Object.entries({ "Chart.yaml": head("shop"), "templates/a.yaml": VALUES, ...files });
  return previewChart(
    all.map(([name, text]) => ({ name, text })),
    { release: "r", namespace: "default", valuesFiles: "my.yaml" in files ? ["my.yaml"] : [] },
  );
}

/** The error, or the lines of all templates. */
function rendered(files: Files): string {
  const { error, templates } = preview(files);
  return error?.message ?? templates.flatMap(({ result = [] }) => result.map(({ text }) => text)).join(" ");
}

describe("values files", () => {
  const TWO = "a: {b: 1, c: 1}\n--- # more\na: {c: 2}\n";

  it.each(["values.yaml", "my.yaml"])("merges the documents of %s", (file) => {
    expect(rendered({ [file]: TWO })).toBe('# {"a":{"b":1,"c":2}}');
  });

  it("counts the lines of origins and errors from the start of the file", () => {
    const { values } = preview({ "values.yaml": TWO, "templates/a.yaml": "# {{ .Values.a.c }}" });
    expect(values[0]?.origins.map(({ line }) => line)).toEqual([3, 1]);
    expect(preview({ "values.yaml": `${TWO}\t\n` }).error).toMatchObject({ file: "values.yaml", line: 4 });
  });

  it("rounds a long integer to a float", () => {
    expect(rendered({ "values.yaml": "a: 12345678901234567" })).toBe('# {"a":12345678901234568}');
  });

  it("rejects text after a separator", () => {
    expect(rendered({ "values.yaml": "a: 1\n--- b: 2\n" })).toContain(
      "invalid Yaml document separator: b: 2",
    );
  });
});

describe("ignored files", () => {
  const FILES = {
    "a.txt": "",
    "d/a.txt": "",
    "d/e/b.md": "",
    "templates/a.yaml": '#{{ range $name, $_ := .Files }}{{ " " }}{{ $name }}{{ end }}',
  };

  it.each([
    ["*.txt", "# d/e/b.md"],
    ["/a.txt", "# d/a.txt d/e/b.md"],
    ["a.txt/\nd/", "# a.txt"],
    ["*/e\n[^b-z].t?t", "#"],
    ["!a.txt", "Chart.yaml file is missing"],
    ["**/a.txt", "double-star (**) syntax is not supported"],
    ["[a-]", "syntax error in pattern"],
  ])("applies %j", (rules, result) => {
    expect(rendered({ ...FILES, ".helmignore": `.*\n${rules}` })).toBe(result);
  });

  it.each<Files>([
    { "templates/.a.yaml.swp": "{{" },
    { "charts/_old/a": "", "charts/.keep": "", "charts/db.prov": "" },
    { ...DB, ".helmignore": "charts/db/" },
  ])("skips %j", (files) => expect(rendered(files)).toBe("# {}"));

  it("takes any other entry of charts/ for a chart", () => {
    expect(rendered({ "charts/README.md": "" })).toBe(
      "error unpacking subchart README.md in shop: Chart.yaml file is missing",
    );
  });
});

describe("subcharts", () => {
  it("reads the dependencies in requirements.yaml", () => {
    const files = { "requirements.yaml": listing("condition: db.used"), "values.yaml": "db: {used: false}" };
    expect(rendered({ ...DB, ...files })).toBe('# {"db":{"used":false}}');
  });

  it.each([
    ["false", "false"],
    ["off1", "%!t(string=off1)"],
  ])("rejects %s as their values", (value, printed) => {
    expect(rendered({ ...DB, "values.yaml": `db: ${value}` })).toBe(`type mismatch on db: ${printed}`);
  });

  it.each([
    ["0.1.x", "other"],
    ["0.2.0", "db"],
  ])("gives an alias only to the listed version: %s", (version, name) => {
    const files = { ...DB, "Chart.yaml": head("shop", listing(`version: ${version}, alias: other`)) };
    expect(rendered(files)).toBe(`# {"${name}":{"a":1,"global":{}}} # ${name}`);
  });

  it("imports their defaults, not the user's values", () => {
    const files = {
      "Chart.yaml": head("shop", listing("import-values: [{child: m, parent: p}]")),
      "charts/db/values.yaml": "m: {x: 1}",
      "my.yaml": "db: {m: {x: 2}}",
      "templates/a.yaml": "# {{ .Values.p.x }} {{ .Values.db.m.x }}",
    };
    expect(rendered({ ...DB, ...files })).toBe("# 1 2 # db");
  });
});
