/** Stories about patches, rejected updates and deletions of several kinds. */
import { at } from "../../../../shared/data/record";
import {
  budget,
  daemonSet,
  deployment,
  job,
  object,
  onNode,
  pod,
  replicaSet,
  service,
  statefulSet,
} from "./manifests";
import type { Step, Stories } from "./story-runner";
import { apply, gone, note, patch, unrecorded, ready, until } from "./steps";

const CONTAINER = "/spec/template/spec/containers/0";
const WITH_FINALIZER = { finalizers: ["example.com/hold"] };
const UNSCHEDULED = { schedulerName: "nobody" };
const KINDS = "deploy/a sts/b ds/c rs/d job/work pdb/e netpol/f ing/g cj/h svc/i pod/j";
const GENERATIONS = `get ${KINDS} -o custom-columns=KIND:.kind,GENERATION:.metadata.generation`;
const DELETED = ["cm/a", "deploy/b", "pod/c", "crd/things.example.com"];

const DEFINITION = {
  spec: {
    group: "example.com",
    scope: "Namespaced",
    names: { plural: "things", kind: "Thing" },
    versions: [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }],
  },
};

/** Dry-runs each JSON patch operation separately. */
const dryRunEach = (what: string, shown: string, operations: readonly object[]): Step =>
  operations.map(
    (operation) => `${patch(what, [operation], "json")} --dry-run=server -o 'jsonpath={${shown}}'`,
  );

const firstStatus = note("the first status after scaling", ({ take }) =>
  take.changes
    .filter(({ plural }) => plural === "replicasets")
    .map((change) => at(change.object, "status"))
    .find((status) => at(status, "observedGeneration") === 2),
);

export const WRITES: Stories = {
  "json-operations": [
    apply(deployment("web", { replicas: 0 }, {}, { args: ["a", "b"] })),
    "create cm a --from-literal a=b",
    2,
    dryRunEach("cm a", ".data", [
      { op: "copy", from: "/data/a", path: "/data/b" },
      { op: "copy", from: "/data/absent", path: "/data/b" },
      { op: "move", from: "/data/absent", path: "/data/b" },
      { op: "test", path: "/data/a", value: "c" },
      { op: "add", path: "/data/b" },
      { op: "add", path: "/metadata/labels/a", value: "b" },
      { op: "replace", path: "/data/a", value: null },
      { op: "replace", path: "/metadata/name", value: "b" },
      { op: "add", path: "/unknown", value: "b" },
    ]),
    dryRunEach("deploy web", ".spec.template.spec.containers[0].args", [
      ...["add", "replace", "remove"].flatMap((op) =>
        ["-", "-1", "2"].map((index) => ({ op, path: `${CONTAINER}/args/${index}`, value: "c" })),
      ),
      { op: "add", path: `${CONTAINER}/env/-`, value: { name: "A" } },
      { op: "replace", path: `${CONTAINER}/resources/limits`, value: { cpu: "1" } },
      { op: "replace", path: `${CONTAINER}/resources/limits/cpu`, value: "1" },
      { op: "add", path: "/spec/template/spec/securityContext/runAsUser", value: 1 },
      { op: "remove", path: CONTAINER },
    ]),
  ],
  generations: [
    apply(
      deployment("a", { replicas: 0 }),
      statefulSet("b", { replicas: 0 }),
      daemonSet("c", {}, onNode("nowhere")),
      replicaSet("d", { replicas: 0 }),
      job("true", { suspend: true }),
      budget("e", "e", { minAvailable: 1 }),
      object("networking.k8s.io/v1", "NetworkPolicy", "f", { spec: { podSelector: {} } }),
      service("i"),
      pod("j", UNSCHEDULED),
    ),
    "create ingress g --default-backend i:80",
    "create cronjob h --image nginx --schedule '0 0 29 2 *'",
    2,
    [
      `annotate ${KINDS} a=b`,
      `label ${KINDS} a=b`,
      "annotate deploy/a a-",
      "set image pod/j cj/h '*=nginx:1.28'",
    ].map((line) => [line, 1, GENERATIONS]),
  ],
  "job-changes": [
    apply(job("true", { suspend: true })),
    2,
    [
      { completions: 2 },
      { parallelism: -1 },
      { completionMode: "Indexed" },
      { backoffLimitPerIndex: 1 },
      { managedBy: "example.com/a" },
      { selector: null },
      { podFailurePolicy: { rules: [{ action: "Ignore" }] } },
      { successPolicy: { rules: null } },
      { template: { spec: onNode("worker-1") } },
      { template: { spec: { tolerations: [{}] } } },
    ].map((spec) => `${patch("job work", { spec })} --dry-run=server`),
  ],
  deleting: [
    apply(
      object("v1", "ConfigMap", "a"),
      deployment("b", { replicas: 0 }),
      pod("c", UNSCHEDULED),
      object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "things.example.com", DEFINITION),
    ),
    2,
    DELETED.map((what) => [
      patch(what, { metadata: WITH_FINALIZER }),
      `delete ${what} --wait=false`,
      `get ${what} -o 'jsonpath={.metadata.generation},{.metadata.deletionGracePeriodSeconds}'`,
      2,
      `delete ${what} --wait=false`,
      `get ${what} -o 'jsonpath={.metadata.generation},{.metadata.deletionGracePeriodSeconds}'`,
      patch(what, { metadata: { finalizers: ["example.com/other"] } }),
      patch(what, { metadata: { finalizers: null } }),
      `get ${what} -o name`,
    ]),
  ],
  "passing-states": [
    apply(replicaSet("web", { replicas: 1 }), statefulSet("db")),
    ready(2),
    "scale rs web --replicas 2",
    ready(3),
    firstStatus,
    unrecorded(`${patch("pod db-0", { status: { phase: "Failed" } })} --subresource status`),
    5,
    ready(3),
    "get events --field-selector involvedObject.kind=StatefulSet -o custom-columns=TYPE:.type,REASON:.reason",
    apply(pod("lacks", { volumes: [{ name: "a", persistentVolumeClaim: { claimName: "absent" } }] })),
    ["a", "b"].map((name) => [
      3,
      apply(
        object("v1", "PersistentVolumeClaim", name, {
          spec: {
            storageClassName: "none",
            accessModes: ["ReadWriteOnce"],
            resources: { requests: { storage: "1Gi" } },
          },
        }),
      ),
    ]),
    3,
    note(
      "writes of FailedScheduling",
      ({ take }) =>
        take.changes.filter((change) => at(change.object, "reason") === "FailedScheduling").length,
    ),
    "delete pod lacks",
    until("it is gone", gone("pods", "lacks")),
  ],
};
