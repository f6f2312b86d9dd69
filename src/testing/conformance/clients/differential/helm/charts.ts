/** Charts with common mistakes, to compare with real Helm. */

/** Undefined removes a file. */
export type Files = Readonly<Record<string, string | undefined>>;

const HEAD = "apiVersion: v2\nname: shop\nversion: 0.1.0\n";
const object = (apiVersion: string, kind: string, name = "shop"): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n`;
const CONFIG = object("v1", "ConfigMap");

/** The files that each chart starts from. */
export const CHART: Files = {
  "Chart.yaml": HEAD,
  "values.yaml": "port: 80\n",
  "templates/config.yaml": `${CONFIG}data: {version: {{ cat .Chart.Version .Chart.AppVersion | quote }}}\n`,
};

const metadata = (text: string): Files => ({ "Chart.yaml": text });
const template = (text: string): Files => ({ "templates/a.yaml": text });
const DEPENDENCY = "{name: db, version: 1.0.0}";
const SUBCHART: Files = { "charts/db/Chart.yaml": HEAD.replace("shop", "db") };

const LAYOUT =
  "Jan 2, 2006|January Monday Mon|3:04PM 03pm|-07:00 -0700 Z0700|_2 002 1/2/06 4:5|05.000 Janet 100%";

const OLD_APIS = Object.entries({
  "extensions/v1beta1": "Deployment Ingress NetworkPolicy",
  "apps/v1beta1": "StatefulSet",
  "apps/v1beta2": "DaemonSet",
  "networking.k8s.io/v1beta1": "Ingress IngressClass",
  "batch/v1beta1": "CronJob",
  "policy/v1beta1": "PodDisruptionBudget PodSecurityPolicy",
  "autoscaling/v2beta2": "HorizontalPodAutoscaler",
  "rbac.authorization.k8s.io/v1beta1": "Role",
  "admissionregistration.k8s.io/v1beta1": "MutatingWebhookConfiguration",
  "scheduling.k8s.io/v1beta1": "PriorityClass",
  "storage.k8s.io/v1beta1": "StorageClass",
  "discovery.k8s.io/v1beta1": "EndpointSlice",
  v1: "Endpoints ComponentStatus",
}).flatMap(([api, kinds]) => kinds.split(" ").map((kind) => object(api, kind)));

export const CHARTS: Readonly<Record<string, Files>> = {
  valid: metadata(`${HEAD}icon: https://example.com/a.png\nmaintainers: [{name: a, email: a@example.com}]\n`),
  "numeric-app-version": metadata(`${HEAD}appVersion: 1.10\n`),
  "numeric-version": metadata(HEAD.replace("0.1.0", "1.0")),
  "invalid-version": metadata(HEAD.replace("0.1.0", "first")),
  "no-name": metadata(HEAD.replace("name: shop\n", "")),
  "no-api-version": metadata(`${HEAD.replace("apiVersion: v2\n", "")}type: application\n`),
  "unknown-field": metadata(`${HEAD}author: me\nappversion: "2"\n`),
  "wrong-type": metadata(`${HEAD}type: app\n`),
  "wrong-addresses": metadata(`${HEAD}icon: a.png\nsources: [here]\nmaintainers: [{name: a, email: b}]\n`),
  "maintainer-as-text": metadata(`${HEAD}maintainers: [me]\n`),
  "keywords-as-text": metadata(`${HEAD}keywords: shop\n`),
  "broken-metadata": metadata(`${HEAD}description: a: b\n`),
  "old-kubernetes": metadata(`${HEAD}kubeVersion: <1.20\n`),
  "missing-dependency": metadata(`${HEAD}dependencies: [${DEPENDENCY}]\n`),
  "double-dependency": { ...SUBCHART, ...metadata(`${HEAD}dependencies: [${DEPENDENCY}, ${DEPENDENCY}]\n`) },
  "undeclared-subchart": SUBCHART,
  "no-values": { "values.yaml": undefined },
  "empty-defaults": {
    "values.yaml": "a:\nb: {c: null, d: [null]}\n",
    ...template("# {{ toJson .Values }}\n"),
  },
  "unserved-api": template('# {{ .Capabilities.APIVersions.Has "example.com/v1" }}\n'),
  "broken-values": { "values.yaml": "a: b: c\n" },
  "values-as-list": { "values.yaml": "- a\n" },
  "values-against-schema": { "values.schema.json": '{"properties": {"port": {"type": "string"}}}' },
  "no-templates": { "templates/config.yaml": undefined },
  "wrong-extension": { "templates/a.json": "{}" },
  "no-selector": template(object("apps/v1", "Deployment")),
  "wrong-names": template(
    [object("v1", "Service", "1a"), object("v1", "Secret", "A_b"), object("a/v1", "Role", "a/b")].join(
      "---\n",
    ),
  ),
  "old-apis": template(`# matchLabels\n${OLD_APIS.join("---\n")}`),
  indented: template("  # a comment\n"),
  "required-value": template(`${CONFIG}data: {a: "{{ required "set a" .Values.a }}{{ required "b" "" }}"}\n`),
  refusal: template('{{ fail "not so" }}'),
  "nil-pointer": template("a: {{ .Values.image.tag }}\n"),
  "unknown-function": template("a: {{ quoted 1 }}\n"),
  "wrong-argument": template('{{ define "x" }}{{ .Values.port | b64enc }}{{ end }}a: {{ include "x" . }}\n'),
  "broken-result": template(`${CONFIG}---\n${CONFIG}data:\n  a: b\n c: d\n`),
  "text-as-result": template("hello\n"),
  "metadata-as-text": template("kind: Pod\nmetadata: shop\n"),
  "comments-only": template(`# first\n---\n${CONFIG}\n\n---\n# last\n`),
  "kept-list": template(
    "kind: List\nmetadata: {name: a}\nitems: [{metadata: {annotations: {helm.sh/resource-policy: keep}}}]",
  ),
  "built-in-objects": {
    ...SUBCHART,
    ...metadata(
      `${HEAD}maintainers: [{name: a, url: "https://example.com"}]\ndependencies: [${DEPENDENCY}]\n`,
    ),
    "conf/a.txt": "a {{ .Values.port }}\n",
    ...template(
      [
        `${object("v1", "ConfigMap", "objects")}data:`,
        '  {{- tpl (.Files.Glob "conf/*").AsConfig . | nindent 2 }}',
        "  version: {{ .Capabilities.KubeVersion }}",
        '  people: "{{ range .Chart.Maintainers }}{{ .Name }} {{ upper .Email }} {{ .URL }}{{ end }}"',
        '  charts: "{{ range .Chart.Dependencies }}{{ .Name }} {{ .Version }} {{ upper .Alias }}{{ end }}"',
        `  date: {{ dateInZone "${LAYOUT}" (toDate "2006-01-02Z07:00" "2024-02-05Z" | dateModify "13h4m9s") "UTC" }}`,
      ].join("\n"),
    ),
  },
  "wrong-crd": { "crds/a.yaml": CONFIG },
};

export const LINT_LINES: readonly string[] = [
  "lint --strict old-apis",
  "lint --kube-version 1.18 old-apis",
  "lint --quiet no-values",
  "lint --quiet valid indented",
  "lint --with-subcharts undeclared-subchart",
  "lint --skip-schema-validation values-against-schema",
  "lint --set a=1 required-value",
  "lint ./nowhere nowhere.tgz valid/",
  "template comments-only --show-only templates/a.yaml",
];
