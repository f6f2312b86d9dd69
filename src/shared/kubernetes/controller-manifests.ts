/** The objects that run a user's controller as an ordinary workload. */
import { USER_CONTROLLER } from "../contracts/components";
import { CONTROLLER_IMAGE, SOURCE_FILE, SOURCE_FOLDER } from "../contracts/controller";
import { longHash } from "../encoding/hash";

/** The name of each of these objects, and the value of the pod's label `app`. */
export const CONTROLLER_NAME: string = USER_CONTROLLER;

export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly [field: string]: unknown;
  };
  readonly [field: string]: unknown;
}

interface DeploymentOptions {
  /** Defaults to 1. */
  readonly replicas?: number;
  /** See `FAULT_VARIABLES`. */
  readonly env?: Readonly<Record<string, string>>;
}

const RBAC = "rbac.authorization.k8s.io";
const name = CONTROLLER_NAME;
const metadata = { name, namespace: "default" };

function deployment(source: string, { replicas = 1, env = {} }: DeploymentOptions): Manifest {
  const labels = { app: name };
  // The checksum replaces the pod when the source changes.
  const annotations = { "kubarium.dev/source-checksum": longHash(source, 2) };
  const container = {
    name: "controller",
    image: `${CONTROLLER_IMAGE}:1`,
    env: Object.entries(env).map(([variable, value]) => ({ name: variable, value })),
    volumeMounts: [{ name: "source", mountPath: SOURCE_FOLDER }],
  };
  const spec = {
    serviceAccountName: name,
    containers: [container],
    volumes: [{ name: "source", configMap: { name } }],
  };
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata,
    spec: {
      replicas,
      strategy: { type: "Recreate" },
      selector: { matchLabels: labels },
      template: { metadata: { labels, annotations }, spec },
    },
  };
}

/** Returns the objects in the order in which to apply them. */
export function controllerManifests(source: string, options: DeploymentOptions = {}): Manifest[] {
  const verbs = ["get", "list", "watch", "create", "update", "patch", "delete"];
  return [
    { apiVersion: "v1", kind: "ConfigMap", metadata, data: { [SOURCE_FILE]: source } },
    { apiVersion: "v1", kind: "ServiceAccount", metadata },
    {
      apiVersion: `${RBAC}/v1`,
      kind: "ClusterRole",
      metadata: { name },
      rules: [{ apiGroups: ["*"], resources: ["*"], verbs }],
    },
    {
      apiVersion: `${RBAC}/v1`,
      kind: "ClusterRoleBinding",
      metadata: { name },
      roleRef: { apiGroup: RBAC, kind: "ClusterRole", name },
      subjects: [{ kind: "ServiceAccount", ...metadata }],
    },
    deployment(source, options),
  ];
}
