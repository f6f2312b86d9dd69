import { solutionOf } from "../../app/lessons/format/lab";
import { assert } from "../../shared/assert";
import type { ManifestFile } from "../../shared/contracts/manifests";
import { describeLab, lacks, loadLab } from "./lab-suite";

type Files = readonly ManifestFile[];
type Edit = (files: Files) => Files;

const lab = await loadLab("helm");

/** The lab's whole solution, with these edits. */
const chart = (...edits: readonly Edit[]): Files =>
  edits.reduce((files, edit) => edit(files), solutionOf(lab));

const put =
  (name: string, text: string): Edit =>
  (files) => [...files.filter((file) => file.name !== name), { name, text }];

const replace =
  (template: string, from: string | RegExp, to: string): Edit =>
  (files) => {
    const name = `templates/${template}.yaml`;
    const before = files.find((file) => file.name === name)?.text ?? "";
    const text = before.replace(from, () => to);
    assert(text !== before, `${name} does not have ${String(from)}`);
    return put(name, text)(files);
  };

const inFolder: Edit = (files) => files.map(({ name, text }) => ({ name: `my-chart/${name}`, text }));

const NAME = "{{ .Release.Name }}";
const REPLICAS = "{{ .Values.replicaCount }}";
const REQUIRED = 'required "Set contact to an email address" .Values.contact';
const CHECKSUM = /\{\{ include .*/;
const ANNOTATIONS = / {6}annotations:\n.*\n/;
const PASSWORD = / {2}\{\{- if [^]*/;
const POLICY = "before-hook-creation,hook-succeeded";

const HELPERS = put(
  "templates/_helpers.tpl",
  '{{- define "labels" -}}\napp.kubernetes.io/instance: {{ .Release.Name }}\n{{- end }}\n',
);

const SCHEMA = put(
  "values.schema.json",
  JSON.stringify({ required: ["contact"], properties: { contact: { type: "string", minLength: 1 } } }),
);

const secret = (data: string, annotations = "{}"): Edit =>
  put(
    "templates/secret.yaml",
    `apiVersion: v1\nkind: Secret\nmetadata:\n  name: ${NAME}\n  annotations: ${annotations}\n${data}\n`,
  );
const RANDOM = "stringData:\n  password: {{ randAlphaNum 16 | quote }}";

describeLab(lab, {
  releases: {
    right: {
      "labels from a named template, in a folder": chart(
        HELPERS,
        replace("service", /app: web\n.*/, '{{- include "labels" . | nindent 4 }}'),
        replace("deployment", /matchLabels:\n.*\n.*/, 'matchLabels: {{- include "labels" . | nindent 6 }}'),
        replace("deployment", / labels:\n.*\n.*/, ' labels: {{- include "labels" . | nindent 8 }}'),
        inFolder,
      ),
      "the release's namespace written out": chart(
        replace("service", "metadata:", "metadata:\n  namespace: {{ .Release.Namespace }}"),
      ),
    },
    wrong: {
      "a Service that selects every release's pods": [
        chart(replace("service", `    release: ${NAME}\n`, "")),
        /selects only the pods.*templates\/service.yaml, line 6: This line writes spec.selector/,
        /Selector: +app=web\n/,
      ],
      "a ConfigMap with a fixed name": [
        chart(
          replace("configmap", NAME, "web"),
          replace("deployment", /name: .*\n$/, "name: web\n"),
          inFolder,
        ),
        "my-chart/templates/configmap.yaml, line 4: ConfigMap web belongs to the release oolong",
      ],
      "a volume that names the old ConfigMap": [
        chart(replace("deployment", /name: .*\n$/, "name: web\n")),
        /templates\/deployment.yaml, line 34: This line writes \S*configMap.name/,
        'configmap "web" not found',
      ],
      "the chart's name in place of the release's": [
        chart(replace("deployment", NAME, "{{ .Chart.Name }}")),
        'There is no workload "oolong"',
        "webshop",
      ],
      "a label that only the selector has": [
        chart(replace("deployment", `        release: ${NAME}\n`, "")),
        /templates\/deployment.yaml, line \d+: .*selector/,
      ],
      "a fixed namespace": [
        chart(replace("service", "metadata:", "metadata:\n  namespace: default")),
        "exists and cannot be imported",
      ],
      "a lowercase field of the release": [
        chart(replace("service", NAME, "{{ .release.name }}")),
        "templates/service.yaml, line 4: Helm stops at this line",
      ],
    },
  },
  values: {
    right: {
      "a second container": chart(
        replace(
          "deployment",
          "      volumes:",
          '        - { name: log, image: "busybox:1.36", command: [sleep, infinity] }\n      volumes:',
        ),
      ),
      "an image from printf": chart(
        replace(
          "deployment",
          /image: .*/,
          'image: {{ printf "%s:%v" .Values.image.repository .Values.image.tag }}',
        ),
      ),
    },
    wrong: {
      "a default that replaces 0": [
        chart(replace("deployment", REPLICAS, "{{ .Values.replicaCount | default 1 }}")),
        /With replicaCount=0.*templates\/deployment.yaml, line 6: This line writes spec.replicas/,
        "1 desired",
      ],
      "a mistyped key": [
        chart(replace("deployment", REPLICAS, "{{ .Values.replicas }}")),
        /With replicaCount=3.*templates\/deployment.yaml, line 6/,
        "1 desired",
      ],
      "replicas in quotes": [
        chart(replace("deployment", REPLICAS, "{{ .Values.replicaCount | quote }}")),
        /templates\/deployment.yaml, line 6: .*replicas/,
      ],
      "a fixed repository": [
        chart(replace("deployment", "{{ .Values.image.repository }}", "nginx")),
        /With image.repository.*templates\/deployment.yaml, line 21/,
        /Image: +nginx:1.27-alpine/,
      ],
      "a key below a missing map": [
        chart(replace("deployment", ".Values.image.tag", ".Values.images.tag")),
        /nil pointer.*templates\/deployment.yaml, line 21/,
      ],
    },
  },
  contact: {
    right: {
      "a schema": chart(replace("configmap", REQUIRED, ".Values.contact"), SCHEMA),
      "fail under a condition": chart(
        replace("configmap", REQUIRED, ".Values.contact"),
        put("templates/check.yaml", '{{ if not .Values.contact }}{{ fail "contact is missing" }}{{ end }}'),
      ),
    },
    wrong: {
      "no required": [
        chart(replace("configmap", REQUIRED, ".Values.contact")),
        /Without contact, there is no release.*oolong/,
      ],
      "a default in values.yaml": [
        chart((files) =>
          files.map(({ name, text }) => ({
            name,
            text: name === "values.yaml" ? `${text}contact: a@b.c\n` : text,
          })),
        ),
        "Without contact, there is no release",
      ],
      "a message that does not name the value": [
        chart(replace("configmap", "Set contact to an email address", "Missing")),
        /has the word contact.*templates\/configmap.yaml, line 7/,
      ],
      "a check that accepts an empty value": [
        chart(
          replace("configmap", REQUIRED, ".Values.contact"),
          put("values.schema.json", JSON.stringify({ required: ["contact"] })),
        ),
        "With an empty contact",
      ],
      "quotes inside the file": [
        chart(replace("configmap", "contact.txt: ", "contact.txt: |\n    ")),
        "nothing but the address",
        "Mounts",
      ],
      "another file name": [
        chart(replace("configmap", "contact.txt", "contact")),
        "status 404",
        "contact.txt",
      ],
    },
  },
  message: {
    right: {
      "a block scalar, and a checksum of the value": chart(
        replace("configmap", "{{ .Values.message | quote }}", "|\n    {{ .Values.message }}"),
        replace("deployment", CHECKSUM, "{{ .Values.message | sha256sum }}"),
      ),
      "a checksum by the base path": chart(
        replace(
          "deployment",
          CHECKSUM,
          '{{ include (print .Template.BasePath "/configmap.yaml") . | sha256sum }}',
        ),
      ),
    },
    wrong: {
      "no checksum": [
        chart(replace("deployment", ANNOTATIONS, "")),
        /Within 30 s of an upgrade.*Jasmine is back/,
        lacks("checksum"),
      ],
      "a checksum on the Deployment itself": [
        chart(
          replace("deployment", ANNOTATIONS, ""),
          replace(
            "deployment",
            "metadata:",
            "metadata:\n  annotations: { sum: {{ .Values.message | sha256sum }} }",
          ),
        ),
        "Within 30 s of an upgrade",
        lacks("sum:"),
      ],
      "a message after the old text": [
        chart(replace("configmap", ".Values.message", 'print "Fresh tea " .Values.message')),
        "nothing but that text",
        "Mounts",
      ],
      "a message without quotes": [
        chart(replace("configmap", ".Values.message | quote", ".Values.message")),
        /YAML parse error.*templates\/configmap.yaml, line 6: Helm stops at this line/,
      ],
      "a message between double quotes": [
        chart(replace("configmap", "{{ .Values.message | quote }}", '"{{ .Values.message }}"')),
        /YAML parse error.*templates\/configmap.yaml, line 6: Helm stops at this line/,
      ],
      "a message between single quotes": [
        chart(replace("configmap", "{{ .Values.message | quote }}", "'{{ .Values.message }}'")),
        /YAML parse error.*templates\/configmap.yaml, line 6: Helm stops at this line/,
      ],
      "a random annotation": [
        chart(replace("deployment", CHECKSUM, "{{ randAlpha 8 | quote }}")),
        "changes no value replaces no pod",
        "checksum",
      ],
      "a wrong indentation": [
        chart(replace("deployment", CHECKSUM, "{{ .Values.message | sha256sum | nindent 2 }}")),
        /templates\/deployment.yaml, line 17: Helm stops at this line/,
      ],
    },
  },
  password: {
    alsoInCi: "a password that follows from the time",
    right: {
      "a Secret that only the installation creates": chart(secret(RANDOM, "{ helm.sh/hook: pre-install }")),
      "dig with a default": chart(
        replace(
          "secret",
          PASSWORD,
          '  password: {{ dig "data" "password" (randAlphaNum 16 | b64enc) $old }}\n',
        ),
      ),
    },
    wrong: {
      "no lookup": [chart(secret(RANDOM)), "After an upgrade, the password is still"],
      "an old value that is encoded again": [
        chart(replace("secret", "$old.data.password", "$old.data.password | b64enc")),
        "After an upgrade, the password is still",
      ],
      "a lookup in a fixed namespace": [
        chart(replace("secret", ".Release.Namespace", '"default"')),
        "After an upgrade, the password is still",
      ],
      "a Secret that an upgrade leaves out": [
        chart(
          replace("secret", /^.*/, "{{- if .Release.IsInstall }}"),
          replace("secret", /^data:[^]*/m, `${RANDOM}\n{{- end }}`),
        ),
        /After an upgrade.*not found/,
      ],
      "a password that follows from the name": [
        chart(secret("stringData:\n  password: {{ .Release.Name | sha256sum }}")),
        "differs from the first one",
      ],
      "a password that follows from the time": [
        chart(replace("secret", "randAlphaNum 24", "print .Release.Namespace now | sha256sum")),
        "The password is random",
      ],
      "a short password": [chart(replace("secret", "24", "8")), "The value has 8 characters"],
      "another variable": [
        chart(replace("deployment", "ADMIN_PASSWORD", "PASSWORD")),
        "in the variable ADMIN_PASSWORD",
      ],
    },
  },
  migration: {
    right: {
      "the default policy, and a hook for the installation too": chart(
        replace("migration", /pre-upgrade\n.*/, "pre-install,pre-upgrade"),
      ),
      "a name for each revision": chart(
        replace("migration", "-migration", "-{{ .Release.Revision }}"),
        replace("migration", POLICY, "hook-succeeded"),
      ),
    },
    wrong: {
      "a hook after the upgrade": [
        chart(replace("migration", "pre-upgrade", "post-upgrade")),
        /still serves its old message.*New menu/,
      ],
      "a Job that is no hook": [
        chart(replace("migration", / {2}annotations:\n.*\n.*\n/, "")),
        /exactly once.*templates\/migration.yaml, line \d+/,
        "Status",
      ],
      "a Job that retries": [chart(replace("migration", "  backoffLimit: 0\n", "")), "exactly once"],
      "a failed Job that stays": [
        chart(replace("migration", POLICY, "hook-succeeded")),
        /already exists.*templates\/migration.yaml, line 4/,
      ],
      "the shop's labels on the Job's pod": [
        chart(
          replace(
            "migration",
            "  template:",
            `  template:\n    metadata: { labels: { app: web, release: ${NAME} } }`,
          ),
        ),
        "never selects a Job's pod",
        "Selector",
      ],
      "a command without quotes": [
        chart(replace("migration", " | quote", "")),
        /templates\/migration.yaml, line 19/,
      ],
      "a command between single quotes": [
        chart(replace("migration", "{{ .Values.migration | quote }}", "'{{ .Values.migration }}'")),
        /YAML parse error.*templates\/migration.yaml, line 19/,
      ],
      "a command whose failure is ignored": [
        chart(
          replace(
            "migration",
            "{{ .Values.migration | quote }}",
            '{{ printf "(%s); true" .Values.migration | quote }}',
          ),
        ),
        /the upgrade has failed.*STATUS: deployed/,
      ],
    },
  },
});
