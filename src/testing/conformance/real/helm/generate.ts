/** Generates a small chart and the flags of `helm template` from a seed. */
import { table } from "../../clients/differential/helm/table";
import { Choices } from "./choices";
import { configMap, templateFile } from "./templates";
import { setFlag, valuesFile } from "./values";

type Files = Readonly<Record<string, string>>;

export interface ChartCase {
  /** By their path from the chart's folder. */
  readonly files: Files;
  /** For a command that runs in the chart's folder. */
  readonly flags: readonly string[];
}

const metadata = (name: string, apiVersion = "v2"): string =>
  `apiVersion: ${apiVersion}\nname: ${name}\nversion: 0.1.0\n`;

const showValues = (name: string): string => configMap(name, ["values: {{ toJson .Values | quote }}"]);

const DEPENDENCY_FIELDS = table(`
condition: db.enabled ¦ condition: missing.enabled,enabled ¦ tags: [store] ¦ alias: other ¦ repository: ""
import-values: [{child: limits, parent: imported}]
`);

const IGNORE_RULES = table(`
*.txt ¦ notes.txt ¦ /notes.txt ¦ templates/b.yaml ¦ b.* ¦ charts/db ¦ db/ ¦ # note ¦ *.bak ¦ templates/[b-c].yaml
`);
const BAD_IGNORE_RULES = table("**/b.yaml ¦ !notes.txt ¦ [a ¦ templates/ ¦ values.yaml ¦ ./notes.txt");

const STRAY_FILES: Files = {
  "templates/.a.yaml.swp": "{{ binary",
  "templates/NOTES.txt": "Installed {{ .Release.Name }}.\n",
  "templates/_unused.yaml": "not: [rendered\n",
  "templates/empty.yaml": "{{- if false }}\na: 1\n{{- end }}\n",
  "templates/more/two.yml": `---\n${configMap("one", [])}---\n# only a comment\n---\nkind: Secret\napiVersion: v1\n`,
  "templates/c.yaml.bak": configMap("old", []),
  "charts/_old/values.yaml": "a: 1\n",
  "charts/.gitkeep": "",
};
const BAD_STRAY_FILES: Files = {
  "charts/README.md": "Subcharts\n",
  "charts/cache/values.yaml": "a: 1\n",
  "templates/README.md": "These are the templates.\n",
  "templates/NOTES.txt": "{{ .Values.missing.deep }}\n",
  "templates/_more.tpl": '{{ define "shop.name" }}other{{ end }}',
};

function subchart(choices: Choices): Files {
  const fields = new Set(choices.several(0, 2, () => `    ${choices.pick(DEPENDENCY_FIELDS)}\n`));
  const name = choices.errs(8) ? "bd" : "db";
  const listed = `dependencies:\n  - name: ${name}\n    version: 0.1.0\n${[...fields].join("")}`;
  return {
    "charts/db/Chart.yaml": metadata("db"),
    "charts/db/values.yaml": "size: 1\nlimits: {cpu: 2}\nglobal: {env: dev, zone: a}\n",
    "charts/db/templates/db.yaml": showValues("db"),
    ...choices.pick<Files>([
      {},
      { "Chart.yaml": metadata("shop") + listed },
      { "Chart.yaml": metadata("shop") + listed },
      { "Chart.yaml": metadata("shop", "v1"), "requirements.yaml": listed },
    ]),
  };
}

export function generateCase(seed: number): ChartCase {
  const choices = new Choices(seed, "chart");
  const stray = (): [string, string] =>
    choices.pick(Object.entries(choices.errs(20) ? BAD_STRAY_FILES : STRAY_FILES));
  const rule = (): string => `${choices.pick(choices.errs(20) ? BAD_IGNORE_RULES : IGNORE_RULES)}\n`;
  const files: Files = {
    "Chart.yaml": metadata("shop"),
    "values.yaml": valuesFile(choices, 100),
    "notes.txt": "Grüße\nfrom a file\n",
    "templates/_helpers.tpl": '{{- define "shop.name" -}}\n{{ .Release.Name }}-shop\n{{- end }}\n',
    "templates/a.yaml": templateFile(choices, "a"),
    "templates/values.yaml": showValues("values"),
    ...(choices.percent(25) && { "templates/b.yaml": templateFile(choices, "b") }),
    ...(choices.percent(30) && subchart(choices)),
    ...(choices.percent(20) && { ".helmignore": choices.several(1, 2, rule).join("") }),
    ...(choices.percent(30) && { "prod.yaml": valuesFile(choices, 40) }),
    ...Object.fromEntries(choices.several(0, 1, stray)),
  };
  const settings = choices.several(0, 2, () => setFlag(choices)).flat();
  return { files, flags: [...("prod.yaml" in files ? ["-f", "prod.yaml"] : []), ...settings] };
}
