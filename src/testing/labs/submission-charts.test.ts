/** A lab with `chart:` finds one chart, and holds what Helm writes to the rules for manifests. */
import { describe, expect, it } from "vitest";
import { noteTexts } from "../../app/i18n/submission-problems";
import { runTest } from "../../app/labs/run-test";
import { TestCluster } from "../../app/labs/test-cluster";
import { testSubmission } from "../../app/labs/test-submission";
import type { Lab } from "../../app/lessons/format/lab";
import { readSession } from "../../cluster/history/read-session";
import { historyOf } from "../../cluster/history/saved-session";
import { Cluster } from "../../engine/lazy/whole";
import { assert } from "../../shared/assert";
import type { ManifestFile } from "../../shared/contracts/manifests";
import { messageOf } from "./lab-suite";
import {
  adminJob,
  configMap,
  IDLE,
  jobSpec,
  labWith,
  object,
  script,
  webhook,
  workload,
  yaml,
} from "./submission-fixtures";

type Texts = Readonly<Record<string, string>>;
type Cases = Readonly<Record<string, readonly [files: Texts, message: string | RegExp, test?: string]>>;

const CHART = "apiVersion: v2\nname: mine\nversion: 0.1.0\n";
const INSTALL = "$ helm install one ~/app --set value=unseen";
const RUNS = "- web runs `web.ready is 1`";
const HAS_VALUE = `${INSTALL}\n- It has the value \`kubectl get configmap one -o jsonpath={.data.value} is unseen\``;
const TEMPLATE =
  "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}\ndata:\n  value: {{ .Values.value }}\n";
const PASSES = /^$/;

const chartLab = (test: string): Lab => ({ ...labWith(test), chart: "app" });
const filesOf = (texts: Texts): readonly ManifestFile[] =>
  Object.entries(texts).map(([name, text]) => ({ name, text }));
const chart = (template: string, folder = ""): Texts => ({
  [`${folder}Chart.yaml`]: CHART,
  [`${folder}templates/a.yaml`]: template,
});

const hook = (event: string, described: object, metadata: object, annotations: object = {}): string =>
  yaml({ ...described, metadata: { ...metadata, annotations: { "helm.sh/hook": event, ...annotations } } });
const job = (container: object): object =>
  object("batch/v1", "Job", "job", { spec: jobSpec(container, { backoffLimit: 0 }) });

function itGives(cases: Cases): void {
  for (const [name, [texts, message, test = `${INSTALL}\n${RUNS}`]] of Object.entries(cases))
    it(`decides on ${name}`, async () => {
      expect(await messageOf(chartLab(test), "task", filesOf(texts))).toMatch(message);
    });
}

describe("files", () => {
  const dependency = `${CHART}dependencies:\n  - name: db\n    version: 0.1.0\n`;
  const windows = Object.entries(chart(TEMPLATE)).map(([name, text]) => [
    name,
    `\uFEFF${text.replaceAll("\n", "\r\n")}`,
  ]);
  itGives({
    "no Chart.yaml": [{ "templates/a.yaml": TEMPLATE }, "there is no Chart.yaml. Add one"],
    "a misspelled Chart.yaml": [{ "a/chart.yml": CHART }, "Rename a/chart.yml"],
    "a second chart": [
      { ...chart(TEMPLATE, "b/"), ...chart(TEMPLATE, "a/") },
      "a/Chart.yaml and b/Chart.yaml each begin one",
    ],
    "a second chart inside the first": [
      { ...chart(TEMPLATE), ...chart(TEMPLATE, "copy/") },
      "Chart.yaml and copy/Chart.yaml",
    ],
    "a missing dependency": [
      { ...chart(TEMPLATE, "x/"), "x/Chart.yaml": dependency },
      /charts\/ directory: db.*x\/Chart.yaml, line 5: A dependency that Chart.yaml lists is missing/,
    ],
    "a subchart, in a folder whose name the shell would run": [
      {
        "$(reboot) '/Chart.yaml": dependency,
        "$(reboot) '/charts/db/Chart.yaml": CHART.replace("mine", "db"),
        "$(reboot) '/charts/db/templates/a.yaml": TEMPLATE.replace(".Values.value", '"unseen"'),
      },
      PASSES,
      HAS_VALUE,
    ],
    "CRLF and a BOM": [Object.fromEntries(windows), PASSES, HAS_VALUE],
    "a test without a Helm line": [chart(TEMPLATE), PASSES, '- Nothing is installed `helm list -q is ""`'],
    "an invalid Chart.yaml": [{ ...chart(TEMPLATE), "Chart.yaml": "name: mine" }, "version is required"],
    "a path that leaves the folder": [
      { ...chart(TEMPLATE), "../.kube/config": "x" },
      "cannot save ../.kube/config",
    ],
    "a file with the name of a folder": [{ ...chart(TEMPLATE), templates: "x" }, "cannot save templates"],
    "a folder with the name of a file": [{ templates: "x", ...chart(TEMPLATE) }, "cannot save templates"],
  });

  it("notes the files outside the chart, and does not apply them", async () => {
    const files = filesOf({ ...chart(TEMPLATE, "x/"), "other.yaml": yaml(configMap("other")) });
    const lab = chartLab(`${HAS_VALUE}\n- It is alone \`kubectl get configmaps does not print other\``);
    const results = await testSubmission(lab, files, { execute: runTest });
    expect([results[0]?.passed, noteTexts(results)]).toEqual([
      true,
      ["The test skips other.yaml. It takes only the folder that has Chart.yaml."],
    ]);
  });
});

describe("the guard", () => {
  const provided = "which is provided and must stay as it is";
  const web = workload("Deployment", "web", 1);
  const crd = object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "hats.example.com");
  itGives({
    "a hook that replaces a provided object": [
      chart(hook("pre-install", web, { name: "web" })),
      `templates/a.yaml, line 2: This changes Deployment web, ${provided}`,
    ],
    "an object in a system namespace": [
      chart(yaml(configMap("kube-system/mine"))),
      "templates/a.yaml, line 2: This writes ConfigMap kube-system/mine",
    ],
    "a hook's pod with a generated name and an endless script": [
      chart(
        hook(
          "post-install",
          job(script("i=0; while [ $i -ge 0 ]; do i=$((i+1)); done")),
          { generateName: "job-" },
          { "helm.sh/hook-delete-policy": "hook-succeeded" },
        ),
      ),
      /templates\/a.yaml, line \d+: The container main does more work/,
      `${INSTALL} --timeout 20s || true\nwait 120 s\n${RUNS}`,
    ],
    "a hook of an uninstall": [
      chart(hook("pre-delete", configMap("a"), { name: "a", namespace: "kube-public" })),
      /templates\/a.yaml, line 2: .*a system namespace must stay as it is/,
      `${INSTALL}\n$ helm uninstall one\n${RUNS}`,
    ],
    "a hook of a test": [
      chart(hook("test", web, { name: "web" })),
      provided,
      `${INSTALL}\n$ helm test one || true\n${RUNS}`,
    ],
    "a provided object, which Helm refuses by itself": [chart(yaml(web)), "exists and cannot be imported"],
    "a provided object that the test lets Helm take": [
      chart(yaml(object("v1", "Secret", "login"))),
      provided,
      `${INSTALL} --take-ownership\n${RUNS}`,
    ],
    "a pod that deletes a provided object": [
      chart(adminJob("kubectl delete service web")),
      `deletes Service web, ${provided}`,
      `${INSTALL}\nwait 30 s\n${RUNS}`,
    ],
    "a webhook that blocks the cluster": [
      chart(yaml(webhook("*"))),
      "blocks the API",
      `${INSTALL} || true\nwait 30 s\n${RUNS}`,
    ],
    "too many replicas": [
      chart(yaml(workload("Deployment", "many", 7)).replace("7", "{{ mul 7 100 }}")),
      "templates/a.yaml, line 6: The files ask for more than 100 pods",
    ],
    "too many objects from a loop": [
      chart(`{{ range until 201 }}\n---\n${yaml(configMap("c{{.}}"))}{{ end }}`),
      "more than 200 objects",
    ],
    "controller code": [
      chart(yaml(workload("Deployment", "code", 1, { name: "main", image: "kubarium/controller" }))),
      "A test runs no controller code",
      `${INSTALL}\nwait 30 s\n${RUNS}`,
    ],
    "an image that is not simulated": [
      chart(yaml(workload("Deployment", "own", 1, { ...IDLE, command: undefined, image: "someone/app:1" }))),
      /cannot be tested. templates\/a.yaml, line \d+/,
      `${INSTALL}\n- It runs \`within 60 s own.ready is 1\``,
    ],
    "an invalid definition in crds": [{ ...chart(TEMPLATE), "crds/a.yaml": yaml(crd) }, "hats.example.com"],
    "the test's own change to a provided object": [
      chart(TEMPLATE),
      PASSES,
      `${INSTALL} && kubectl label service web a=b\n${RUNS}`,
    ],
  });
});

describe("the size after reading", () => {
  const tooLarge = "is too large once it is read";
  const aliases = (text: string): string => `a: &a ${text}\nb: [${"*a,".repeat(90)}]\n`;
  itGives({
    "aliases in the values": [
      { ...chart(TEMPLATE, "x/"), "x/values.yaml": aliases("x".repeat(100_000)) },
      `x/values.yaml ${tooLarge}`,
    ],
    "aliases in a template's result": [
      chart(TEMPLATE + aliases('{{ repeat 100000 "x" }}'), "x/"),
      `x/templates/a.yaml ${tooLarge}`,
    ],
    "long paths in a template's result": [
      chart(`${TEMPLATE}? {{ repeat 100000 "x" }}\n: [{{ repeat 5000 "1," }}]\n`),
      `templates/a.yaml ${tooLarge}`,
    ],
  });
});

describe("the template's line", () => {
  const helpers = '{{ define "loop" }}\n{{ include "loop" . }}\n{{ end }}';
  itGives({
    "an unknown field after a loop": [
      chart(`{{ range until 9 }}\n# {{ . }}\n{{ end }}\n${TEMPLATE.replace("\ndata:", "\ndate:")}`, "x/"),
      /x\/templates\/a.yaml, line 8: .*date/,
    ],
    "an object without a name": [chart(TEMPLATE.replace("name:", "nam:")), "templates/a.yaml, line 4: "],
    "an unknown kind": [chart(TEMPLATE.replace("ConfigMap", "Configmap")), "templates/a.yaml, line 2: "],
    "an unknown function": [
      chart(TEMPLATE.replace(".Values.value", "qoute .Values.value")),
      /"qoute" not defined.*templates\/a.yaml, line 6: Helm stops at this line/,
    ],
    "a recursion": [
      { ...chart('{{ include "loop" . }}'), "templates/_a.tpl": helpers },
      /templates\/\S+, line \d: Helm stops/,
    ],
    "an endless loop": [
      chart("a: 1\n{{ range until 9999 }}{{ range until 9999 }}{{ end }}{{ end }}"),
      "templates/a.yaml, line 2: Helm stops",
    ],
    "an error behind a line that may fail": [
      chart(TEMPLATE.replace(".Values.value", 'fail "no value"')),
      /Expected: It has the value.*templates\/a.yaml, line 6: .*no value/,
      HAS_VALUE.replace("\n", " || true\n"),
    ],
    "a hook that cannot start": [
      chart(hook("pre-install", job({ ...IDLE, image: "busybox:no-such" }), { name: "job" })),
      /templates\/a.yaml, line \d+: This line writes \S+image of Job job/,
      `${INSTALL} --timeout 30s\n${RUNS}`,
    ],
  });

  it("blames another release only for an object in the same namespace", async () => {
    const fixed = TEMPLATE.replace("{{ .Release.Name }}", "fixed");
    const failing = hook("pre-install", job({ ...IDLE, image: "busybox:no-such" }), { name: "job" });
    const files = filesOf(chart(`${fixed}{{ if .Values.fails }}\n---\n${failing}{{ end }}`));
    const second = (flags: string): Promise<string> =>
      messageOf(
        chartLab(`${INSTALL}\n$ helm install two ~/app --set value=a ${flags}\n${RUNS}`),
        "task",
        files,
      );
    expect(await second("")).toContain("ConfigMap fixed belongs to the release one");
    expect(await second("-n other --create-namespace --set fails=1 --timeout 30s")).toMatch(/image of Job/);
  });

  it("keeps the chart in the session of a failure, and its objects' lines in the result", async () => {
    const lab = chartLab(`${INSTALL}\n- It fails \`web.ready is 2\``);
    const [task] = await testSubmission(lab, filesOf(chart(`{{/* A */}}\n${TEMPLATE}`, "x/")), {
      execute: runTest,
    });
    const { session = "", rendered = [] } = task?.runs[0] ?? {};
    expect(
      rendered.map(({ file, namespace, name, fields }) => [file, namespace, name, fields.get("data.value")]),
    ).toEqual([["x/templates/a.yaml", "default", "one", 7]]);
    const read = readSession(session);
    assert(read.ok, "the failed run has no session");
    const replay = new TestCluster(
      Cluster.replay(historyOf(read.value), read.value.lines[read.value.current]?.time),
    );
    expect(replay.runLine("helm list -q && cat ~/app/Chart.yaml").printed).toBe(`one\n${CHART}`);
  });
});
