import { expect, it, vi } from "vitest";
import { runTest } from "../../app/labs/run-test";
import { requestOf } from "../../app/labs/test-submission";
import { SOURCE_FOLDER } from "../../shared/contracts/controller";
import { soakUnless } from "../harness/soak";
import { messageOf } from "./lab-suite";
import {
  adminJob,
  configMap,
  IDLE,
  jobSpec,
  labWith,
  object,
  pod,
  script,
  workload,
  yaml,
} from "./submission-fixtures";

const LAB = labWith("wait 120 s\n- web runs `web.ready is 1`");
const MANY = 100_000;
const PODS = /^mine\.yaml, line \d+: The files ask for more than 100 pods/;
const BUSY = /^mine\.yaml, line \d+: The container main does more work/;
const COUNT = "i=0; while [ $i -ge 0 ]; do i=$((i+1)); done";
const BIG = "x=$(yes | head -c 900000); i=0; while true; do i=$((i+1));";
const SAMPLE_SIZE = 3;

const running = (text: string, replicas = 1): string =>
  yaml(workload("Deployment", "mine", replicas, script(text)));
const times = (count: number, make: (name: string) => object): readonly object[] =>
  Array.from({ length: count }, (_, i) => make(`n${i}`));

const CASES: Readonly<Record<string, readonly [manifests: string, message: string | RegExp]>> = {
  "a Deployment's replicas": [
    running("true", MANY),
    /^mine\.yaml, line 6: The files ask for more than 100 pods/,
  ],
  "an endless init container": [
    yaml(pod("a", { ...IDLE, name: "idle" }, { initContainers: [script(COUNT)] })),
    BUSY,
  ],
  "the pods of several Deployments": [yaml(...times(3, (name) => workload("Deployment", name, 90))), PODS],
  "a StatefulSet's replicas": [yaml(workload("StatefulSet", "mine", MANY)), PODS],
  "a Job's parallelism": [
    yaml(object("batch/v1", "Job", "a", { spec: jobSpec(IDLE, { parallelism: MANY }) })),
    PODS,
  ],
  "a CronJob's parallelism": [
    yaml(
      object("batch/v1", "CronJob", "a", {
        spec: { schedule: "@yearly", jobTemplate: { spec: jobSpec(IDLE, { parallelism: MANY }) } },
      }),
    ),
    PODS,
  ],
  "an autoscaler's minimum": [
    yaml(
      object("autoscaling/v2", "HorizontalPodAutoscaler", "a", {
        spec: {
          scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "web" },
          minReplicas: MANY,
          maxReplicas: MANY,
        },
      }),
    ),
    PODS,
  ],
  "replicas that a Job sets": [
    adminJob(`kubectl create deployment a --image=nginx:1.27 --replicas=${MANY}`),
    PODS,
  ],
  "many containers": [
    yaml(pod("a", IDLE, { containers: times(301, (name) => ({ ...IDLE, name })) })),
    "more than 300 containers",
  ],
  "many objects": [yaml(...times(201, configMap)), "more than 200 objects"],
  "a Job of many completions": [
    yaml(
      object("batch/v1", "Job", "a", {
        spec: jobSpec(script("true"), { parallelism: 50, completions: MANY }),
      }),
    ),
    /more work than a test allows|more than 1000 objects/,
  ],
  "an endless probe": [
    yaml(
      pod("a", { ...IDLE, livenessProbe: { exec: { command: ["sh", "-c", COUNT] }, timeoutSeconds: 60 } }),
    ),
    BUSY,
  ],
  "a script that fills variables": [running(`${BIG} eval "v$i=\\$(echo \\$i\\$x)"; done`), BUSY],
  "a script that fills the disk": [running(`${BIG} echo $i$x | tr y z > /tmp/$i; done`), BUSY],
  "a script that fills its log": [
    running(`x=$(seq 100000 | tr -d '\\n'); while true; do echo "$RANDOM$x"; done`),
    BUSY,
  ],
  "a script that fills an array": [running("awk 'BEGIN { while (1) a[i++] = i }'"), BUSY],
  "a loop of API requests": [adminJob("while true; do kubectl get all -A -o yaml >/dev/null; done"), BUSY],
  "twenty replicas with a loop that pauses": [running("while true; do date; sleep 1; done", 20), /^$/],
};

for (const [index, [name, [manifests, message]]] of Object.entries(CASES).entries())
  it(`decides on ${name}`, { timeout: 60_000, ...soakUnless(index < SAMPLE_SIZE) }, async () => {
    expect(await messageOf(LAB, "task", manifests)).toMatch(message);
  });

it("charges for observing many pods that never become ready", async () => {
  const unready = { ...IDLE, readinessProbe: { tcpSocket: { port: 81 } } };
  const lab = labWith("- web runs `for 10 min web.ready is 1`");
  expect(await messageOf(lab, "task", yaml(workload("Deployment", "mine", 95, unready)))).toContain(
    "more work",
  );
  expect(await messageOf(lab, "task", yaml(workload("Deployment", "mine", 20, unready)))).toBe("");
});

it("allows for the work that a large cluster does by itself", async () => {
  const lab = labWith("- web runs `for 15 min web.ready is 1`");
  const large = { ...lab, cluster: { ...lab.cluster, masters: 7, workers: 20 } };
  expect(await messageOf(large, "task", yaml(configMap("a")))).toBe("");
});

it("blames the lab for controller code that runs before the files", async () => {
  const code = configMap("code");
  const source = 'export const watch = { for: "Pod" }; export function reconcile() {}';
  const controller = pod(
    "a",
    {
      name: "main",
      image: "kubarium/controller",
      volumeMounts: [{ name: "code", mountPath: SOURCE_FOLDER }],
    },
    { volumes: [{ name: "code", configMap: { name: "code" } }] },
  );
  const manifests = yaml({ ...code, data: { "controller.js": source } }, controller);
  const rows = [
    `$ kubectl apply -f - <<EOF\n${manifests}EOF`,
    "wait 30 s",
    "apply files",
    "- A `web.ready is 1`",
  ];
  expect(await messageOf(labWith(rows.join("\n")), "task", yaml(configMap("a")))).toMatch(
    /^The lab's setup failed.* controller code/,
  );
});

it("refuses many files without a cluster", async () => {
  const files = Array.from({ length: 501 }, (_, i) => ({ name: `${i}.yaml`, text: "" }));
  expect(await messageOf(LAB, "task", files)).toBe("A test reads at most 500 files.");
});

it("lets no handler of faults swallow a limit, or an error of `pulse`", async () => {
  const onFault = vi.fn();
  const request = requestOf(LAB, { task: "task", test: 0, names: {} }, [
    { name: "a.yaml", text: running(COUNT) },
  ]);
  expect((await runTest(request, { onFault })).failure).toMatchObject({ problem: { type: "busy-script" } });
  const pulse = (): void => {
    throw new Error("stop");
  };
  expect((await runTest(request, { onFault, pulse })).failure).toMatchObject({
    problem: { message: "stop" },
  });
  expect(onFault).not.toHaveBeenCalled();
});
