/** The objects of the three exercises. Their starter code and solutions are in `exercise-code.ts`. */
import type { Manifest } from "../../shared/kubernetes/controller-manifests";

export const EXERCISE_IDS = ["site", "scheduler", "mirror"] as const;
export type ExerciseId = (typeof EXERCISE_IDS)[number];

interface Exercise {
  /** Applied before the controller starts. */
  readonly setup: readonly Manifest[];
  /** The objects to reconcile. */
  readonly samples: readonly Manifest[];
}

export const SCHEDULER_NAME = "mine";
export const MIRROR_LABELS = { mirror: "true" } as const;

const POD_SPEC = { containers: [{ name: "web", image: "kubarium/web:1" }] };
const ANY_OBJECT = { type: "object", "x-kubernetes-preserve-unknown-fields": true };

const SITE_SCHEMA = {
  type: "object",
  required: ["spec"],
  properties: {
    spec: {
      type: "object",
      required: ["replicas", "pod"],
      properties: { replicas: { type: "integer", minimum: 0 }, pod: ANY_OBJECT },
    },
    status: ANY_OBJECT,
  },
};

const SITE_DEFINITION: Manifest = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "sites.kubarium.dev" },
  spec: {
    group: "kubarium.dev",
    scope: "Namespaced",
    names: { kind: "Site", plural: "sites", singular: "site" },
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
        subresources: { status: {} },
        additionalPrinterColumns: [{ name: "Replicas", type: "integer", jsonPath: ".spec.replicas" }],
        schema: { openAPIV3Schema: SITE_SCHEMA },
      },
    ],
  },
};

export const sampleSite = (name: string, replicas: number, pod: object = POD_SPEC): Manifest => ({
  apiVersion: "kubarium.dev/v1",
  kind: "Site",
  metadata: { name, namespace: "default" },
  spec: { replicas, pod },
});

export const samplePod = (name: string, schedulerName: string = SCHEDULER_NAME): Manifest => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace: "default" },
  spec: { schedulerName, ...POD_SPEC },
});

export const sampleNamespace = (name: string, labels: Readonly<Record<string, string>> = {}): Manifest => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name, labels },
});

export const SAMPLE_SITE: Manifest = sampleSite("shop", 3);

export const SAMPLE_CONFIG_MAP: Manifest = {
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "settings", namespace: "default", labels: MIRROR_LABELS },
  data: { color: "blue" },
};

export const EXERCISES: Readonly<Record<ExerciseId, Exercise>> = {
  site: { setup: [SITE_DEFINITION], samples: [SAMPLE_SITE] },
  scheduler: { setup: [], samples: ["app-1", "app-2", "app-3"].map((name) => samplePod(name)) },
  mirror: {
    setup: [
      sampleNamespace("team-a", MIRROR_LABELS),
      sampleNamespace("team-b", MIRROR_LABELS),
      sampleNamespace("team-c"),
    ],
    samples: [SAMPLE_CONFIG_MAP],
  },
};
