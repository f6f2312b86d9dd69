/** The kinds that **Add…** creates: each with a manifest of working defaults, and its fields. */
import { textsIn } from "../../../../../shared/data/record";
import { encodeBase64 } from "../../../../../shared/encoding/base64";
import { baseName } from "../../../../../shared/text/path";
import { quotedWords, shellLine } from "../../../../../shared/text/shell-word";
import type { CreatableKind } from "../../../core/navigation/layers";
import { editFieldsOf, replicasField } from "./edit-fields";
import { inGroup, scalarField, textOf, type FormField } from "./fields";
import { getAt, setAt, textAt } from "./object-path";

export interface CreateForm {
  /** The workload kinds that the object can target. If omitted, `workload` is undefined. */
  readonly workloadKinds?: readonly string[];
  readonly manifest: (workload: unknown) => unknown;
  readonly fields: (manifest: unknown) => readonly FormField[];
}

const WEB_IMAGE = "kubarium/web:1.0";
const POD = "spec.template.spec";

/** The paths under which the API server reports an invalid label that repeats the name. */
const LABEL_PATHS = [
  "metadata.labels",
  "spec.selector",
  "spec.template.labels",
  "spec.template.metadata.labels",
];

/** @param mirrorPaths paths of other fields that repeat the name */
function nameField(...mirrorPaths: readonly string[]): FormField {
  const field = scalarField("name", "metadata.name");
  return {
    ...field,
    errorPaths: [...field.errorPaths, ...mirrorPaths, ...(mirrorPaths.length > 0 ? LABEL_PATHS : [])],
    write: (object, value) =>
      mirrorPaths.reduce(
        (result, path) => setAt(result, path, textOf(value).trim()),
        field.write(object, value),
      ),
  };
}

const NAMESPACE = inGroup("more", scalarField("namespace", "metadata.namespace"));

const metadataOf = (name: string, workload?: unknown): object => ({
  name,
  namespace: textAt(workload, "metadata.namespace") || "default",
});

/** The container's name, as `kubectl create deployment` derives it. */
export const containerNameOf = (image: string): string =>
  baseName(image)
    .replace(/[:@].*/s, "")
    .toLowerCase();

const CONTAINER = `${POD}.containers[0]`;
const PORT = `${CONTAINER}.ports[0].containerPort`;
const imageField = scalarField("image", `${CONTAINER}.image`, { type: "image" });

/** An image field that also updates the container's name and default port. */
const workloadImageField: FormField = {
  ...imageField,
  write(object, value) {
    const image = textOf(value).trim();
    const name =
      containerNameOf(image)
        .replaceAll(/[^a-z\d]+/g, "-")
        .replaceAll(/^-|-$/g, "") || "app";
    return setAt(
      setAt(imageField.write(object, image), `${CONTAINER}.name`, name),
      PORT,
      image.startsWith("kubarium/") ? 8080 : 80,
    );
  },
};

const containerPortField = scalarField("port", PORT, { type: "text" }, { format: "integer" });
const portField: FormField = {
  ...containerPortField,
  write: (object, value) =>
    textOf(value).trim() === ""
      ? setAt(object, `${CONTAINER}.ports`, undefined)
      : containerPortField.write(object, value),
};

function workloadForm(kind: string, name: string, spec: object): CreateForm {
  const labels = { app: name };
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: "web", image: WEB_IMAGE, ports: [{ containerPort: 8080 }] }] },
  };
  const mirrorPaths = [
    "metadata.labels.app",
    "spec.selector.matchLabels.app",
    "spec.template.metadata.labels.app",
  ];
  return {
    manifest: () => ({
      apiVersion: "apps/v1",
      kind,
      metadata: { ...metadataOf(name), labels },
      spec: { ...spec, selector: { matchLabels: labels }, template },
    }),
    fields: () => [
      nameField(...mirrorPaths, ...("serviceName" in spec ? ["spec.serviceName"] : [])),
      workloadImageField,
      ...("replicas" in spec ? [replicasField] : []),
      portField,
      ...NAMESPACE,
    ],
  };
}

/** Splits a command as a shell would. If a quote is not closed, all quotes are ordinary characters. */
const wordsOf = (command: string): readonly string[] =>
  /["']/.test(command.replaceAll(/"(?:[^"\\]|\\.)*"|'[^']*'/gs, ""))
    ? command.trim().split(/\s+/)
    : quotedWords(command);

/** The fields of a Pod, Job or CronJob whose pod spec is at `pod`. */
function commandFields(pod: string, ...mirrorPaths: readonly string[]): readonly FormField[] {
  const path = `${pod}.containers[0].command`;
  const command: FormField = {
    id: "command",
    control: { type: "text" },
    errorPaths: [path],
    read: (object) => shellLine(textsIn(getAt(object, path))),
    write: (object, value) =>
      setAt(object, path, textOf(value).trim() === "" ? undefined : wordsOf(textOf(value))),
  };
  return [
    nameField(`${pod}.containers[0].name`, ...mirrorPaths),
    scalarField("image", `${pod}.containers[0].image`, { type: "image" }),
    command,
  ];
}

const jobSpec = (name: string, restartPolicy: string): object => ({
  template: { spec: { restartPolicy, containers: [{ name, image: "kubarium/job:1.0" }] } },
});

/** Builds a form with a name field and the fields of the kind's **Edit** tab. */
const namedForm = (apiVersion: string, kind: string, name: string, body: object): CreateForm => ({
  manifest: () => ({ apiVersion, kind, metadata: metadataOf(name), ...body }),
  fields: (manifest) => [nameField(), ...editFieldsOf(manifest), ...NAMESPACE],
});

/** Like `namedForm`, for an object that takes its name and namespace from a workload. */
const formFor = (
  workloadKinds: readonly string[],
  apiVersion: string,
  kind: string,
  specOf: (workload: unknown) => object,
): CreateForm => ({
  workloadKinds,
  manifest: (workload) => ({
    apiVersion,
    kind,
    metadata: metadataOf(textAt(workload, "metadata.name"), workload),
    spec: specOf(workload),
  }),
  fields: (manifest) => [nameField(), ...editFieldsOf(manifest)],
});

const ALL_WORKLOADS = ["Deployment", "StatefulSet", "DaemonSet"];
const SCALABLE = ["Deployment", "StatefulSet"];
const WEB_PODS = { matchLabels: { app: "web" } };

export const CREATE_FORMS: Readonly<Record<CreatableKind, CreateForm>> = {
  Deployment: workloadForm("Deployment", "api", { replicas: 2 }),
  StatefulSet: workloadForm("StatefulSet", "db", { replicas: 2, serviceName: "db" }),
  DaemonSet: workloadForm("DaemonSet", "agent", {}),
  Job: {
    manifest: () => ({
      apiVersion: "batch/v1",
      kind: "Job",
      metadata: metadataOf("report"),
      spec: jobSpec("report", "Never"),
    }),
    fields: () => [...commandFields(POD), ...NAMESPACE],
  },
  CronJob: {
    manifest: () => ({
      apiVersion: "batch/v1",
      kind: "CronJob",
      metadata: metadataOf("backup"),
      spec: { schedule: "* * * * *", jobTemplate: { spec: jobSpec("backup", "OnFailure") } },
    }),
    fields: () => [
      ...commandFields(`spec.jobTemplate.${POD}`),
      scalarField("schedule", "spec.schedule"),
      ...NAMESPACE,
    ],
  },
  Pod: {
    manifest: () => ({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { ...metadataOf("hello"), labels: { run: "hello" } },
      spec: { containers: [{ name: "hello", image: WEB_IMAGE }] },
    }),
    fields: () => [...commandFields("spec", "metadata.labels.run"), ...NAMESPACE],
  },
  Service: formFor(ALL_WORKLOADS, "v1", "Service", (workload) => ({
    type: "ClusterIP",
    selector:
      getAt(workload, "spec.selector.matchLabels") ?? getAt(workload, "spec.template.metadata.labels"),
    ports: [
      {
        port: 80,
        targetPort:
          getAt(workload, PORT) ??
          (textAt(workload, `${CONTAINER}.image`).startsWith("kubarium/") ? 8080 : 80),
      },
    ],
  })),
  Ingress: namedForm("networking.k8s.io/v1", "Ingress", "shop", {
    spec: {
      ingressClassName: "nginx",
      rules: [
        {
          host: "shop.example",
          http: {
            paths: [
              { path: "/", pathType: "Prefix", backend: { service: { name: "web", port: { number: 80 } } } },
            ],
          },
        },
      ],
    },
  }),
  NetworkPolicy: namedForm("networking.k8s.io/v1", "NetworkPolicy", "allow-web", {
    spec: {
      podSelector: { matchLabels: { app: "api" } },
      ingress: [{ from: [{ podSelector: WEB_PODS }], ports: [{ port: 8080 }] }],
    },
  }),
  HorizontalPodAutoscaler: formFor(SCALABLE, "autoscaling/v2", "HorizontalPodAutoscaler", (workload) => ({
    scaleTargetRef: {
      apiVersion: "apps/v1",
      kind: textAt(workload, "kind"),
      name: textAt(workload, "metadata.name"),
    },
    minReplicas: 2,
    maxReplicas: 10,
    metrics: [
      {
        type: "Resource",
        resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 50 } },
      },
    ],
  })),
  PodDisruptionBudget: formFor(SCALABLE, "policy/v1", "PodDisruptionBudget", (workload) => ({
    selector: getAt(workload, "spec.selector"),
    minAvailable: Math.max(1, Number(textAt(workload, "spec.replicas")) - 1),
  })),
  ConfigMap: namedForm("v1", "ConfigMap", "settings", { data: { COLOUR: "blue" } }),
  Secret: namedForm("v1", "Secret", "credentials", { data: { PASSWORD: encodeBase64("changeme") } }),
};
