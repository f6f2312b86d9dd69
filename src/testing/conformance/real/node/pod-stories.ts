/** Stories of single pods. Containers run for 8 s or more, so that the slow guest reports them as running. */
import { at } from "../../../../shared/data/record";
import { has, until } from "../stories/steps";
import { uidOf, type Step, type Stories } from "../stories/story-runner";
import {
  container,
  containerStatuses,
  deleteWhenReady,
  NODE,
  onNode,
  pod,
  requestDeletion,
  resize,
  UNTIL_TERM,
  untilEnded,
  untilEvent,
  untilGone,
  untilPod,
  untilReady,
  untilRestarted,
} from "./steps";

const NEVER = { restartPolicy: "Never" };
const ON_FAILURE = { restartPolicy: "OnFailure" };
const BOUND = { nodeName: NODE };
const IGNORE_TERM = "exec sleep 9999";
const FAILING_HOOK = { exec: { command: ["sh", "-c", "echo oh; exit 3"] } };
const MOUNT = { volumeMounts: [{ name: "v", mountPath: "/v" }] };
const HOST_PORT = { ports: [{ containerPort: 80, hostPort: 8080 }] };

const server = (fields?: object): object => container(UNTIL_TERM, fields);
const exits = (code: number, name = "app"): object => container(`sleep 8; exit ${code}`, { name });
const volume = (source: object): object => ({ volumes: [{ name: "v", ...source }] });
const grace = (seconds: number): object => ({ terminationGracePeriodSeconds: seconds });
const stopsAfter = (seconds: number): string => `trap 'sleep ${seconds}; exit 0' TERM; sleep 9999 & wait`;
const sidecar = (name: string, script: string): object =>
  container(script, { name, restartPolicy: "Always" });
const preStop = (seconds: number): object =>
  container(IGNORE_TERM, { lifecycle: { preStop: { exec: { command: ["sleep", String(seconds)] } } } });
const cannotStart = (fields: object): Step[] => [pod(server(fields)), untilEvent("Failed", 3), 2];

const RESTARTS: Stories = {
  "back-off": [pod(exits(1)), untilRestarted(7, "running", 1000)],
  "always-0": [pod(exits(0)), untilRestarted(3)],
  "on-failure-1": [pod(exits(1), ON_FAILURE), untilRestarted(3)],
  "init-crash-loop": [pod(server(), { initContainers: [exits(1, "one")] }), untilRestarted(3)],
  "no-command": [pod(server({ command: ["nosuch"] })), untilRestarted(4, "waiting")],
};

const LIFECYCLE: Stories = {
  plain: [pod(server()), deleteWhenReady],
  "never-0": [pod(exits(0), NEVER), untilEnded],
  "never-1": [pod(exits(1), NEVER), untilEnded],
  "on-failure-0": [pod(exits(0), ON_FAILURE), untilEnded],
  "init-containers": [pod(server(), { initContainers: [exits(0, "one"), exits(0, "two")] }), untilReady()],
  "init-fails": [pod(server(), { ...NEVER, initContainers: [exits(1, "one")] }), untilEnded],
  "not-found-in-shell": [pod(container("sleep 8; nosuch"), NEVER), untilEnded],
  "no-command-never": [pod(server({ command: ["/no/such"] }), NEVER), untilEnded],
  "active-deadline": [pod(server(), { activeDeadlineSeconds: 30 }), untilEnded],
  "oom-kill": [
    pod(container("sleep 8; exec tail /dev/zero", { resources: { limits: { memory: "32Mi" } } }), NEVER),
    untilEnded,
  ],
  "empty-dir-eviction": [
    pod(
      container(`sleep 8; dd if=/dev/zero of=/v/f bs=1M count=5; ${UNTIL_TERM}`, MOUNT),
      volume({ emptyDir: { sizeLimit: "1Mi" } }),
    ),
    untilEnded,
  ],
};

const PROBES_AND_HOOKS: Stories = {
  liveness: [
    pod(server({ livenessProbe: { exec: { command: ["cat", "/tmp/ok"] }, timeoutSeconds: 8 } })),
    untilRestarted(1),
  ],
  readiness: [
    pod(
      container(
        `sleep 15; echo ok >/tmp/ok.html; httpd -p 80 -h /tmp; sleep 12; rm /tmp/ok.html; ${UNTIL_TERM}`,
        {
          readinessProbe: { httpGet: { path: "/ok.html", port: 80 }, periodSeconds: 5, timeoutSeconds: 4 },
        },
      ),
    ),
    untilReady(),
    untilPod("is not ready", (it) => !has(it, "Ready")),
  ],
  startup: [pod(server({ startupProbe: { tcpSocket: { port: 80 }, timeoutSeconds: 4 } })), untilRestarted(1)],
  "post-start": [
    pod(container(IGNORE_TERM, { lifecycle: { postStart: FAILING_HOOK } }), grace(5)),
    untilRestarted(2, "waiting"),
  ],
};

const TERMINATION: Stories = {
  sidecars: [
    pod(container(stopsAfter(6)), {
      initContainers: [sidecar("one", stopsAfter(6)), sidecar("two", stopsAfter(6))],
    }),
    deleteWhenReady,
  ],
  "sidecar-of-job": [
    pod(exits(0), { ...NEVER, ...grace(15), initContainers: [sidecar("one", IGNORE_TERM)] }),
    untilEnded,
  ],
  "ignores-term": [pod(container(IGNORE_TERM), grace(20)), deleteWhenReady],
  "pre-stop": [pod(preStop(10), grace(20)), deleteWhenReady],
  "pre-stop-too-long": [pod(preStop(100), grace(15)), deleteWhenReady],
  "pre-stop-fails": [pod(server({ lifecycle: { preStop: FAILING_HOOK } })), deleteWhenReady],
  "ready-while-terminating": [
    pod(
      container('httpd -f -p 80 -h /tmp & trap "kill $!; sleep 9999" TERM; wait', {
        readinessProbe: {
          tcpSocket: { port: 80 },
          initialDelaySeconds: 8,
          periodSeconds: 5,
          timeoutSeconds: 4,
        },
      }),
      grace(27),
    ),
    deleteWhenReady,
  ],
};

const MIRROR_POD = `pod-${NODE}`;
const STATIC_FILE = "/etc/kubernetes/manifests/story.json";
const STATIC_POD = {
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "pod", namespace: "static-pod" },
  spec: { containers: [container(IGNORE_TERM)], ...grace(5) },
};

const CHANGES: Stories = {
  resize: [
    pod(
      server({
        resources: { requests: { cpu: "100m", memory: "64Mi" }, limits: { memory: "64Mi" } },
        resizePolicy: [{ resourceName: "memory", restartPolicy: "RestartContainer" }],
      }),
    ),
    [untilReady(), 4, resize({ requests: { cpu: "200m" } })],
    untilPod("has more CPU", (it) => at(containerStatuses(it)[0], "resources.requests.cpu") === "200m"),
    [5, resize({ requests: { memory: "96Mi" }, limits: { memory: "96Mi" } }), untilRestarted(1), 5],
  ],
  "static-pod": [
    onNode(`echo '${JSON.stringify(STATIC_POD)}' >/tmp/story.json; mv /tmp/story.json ${STATIC_FILE}`),
    [untilReady(MIRROR_POD), 4, (play) => (play.kept = uidOf(play.one("pods"))), requestDeletion(MIRROR_POD)],
    until("the mirror pod is replaced", (play) => ![play.kept, ""].includes(uidOf(play.one("pods"))), 200),
    [untilReady(MIRROR_POD), onNode(`rm ${STATIC_FILE}`), untilGone(MIRROR_POD)],
  ],
};

const NOT_STARTED: Stories = {
  "volume-config-map": [
    pod(server(MOUNT), volume({ configMap: { name: "absent" } })),
    untilEvent("FailedMount", 10, 300),
  ],
  "volume-secret": [
    pod(server(MOUNT), volume({ secret: { secretName: "absent" } })),
    untilEvent("FailedMount", 4),
  ],
  "env-config-map": cannotStart({
    env: [{ name: "A", valueFrom: { configMapKeyRef: { name: "absent", key: "k" } } }],
  }),
  "env-secret": cannotStart({ envFrom: [{ secretRef: { name: "absent" } }] }),
  "run-as-non-root": cannotStart({ securityContext: { runAsNonRoot: true } }),
  "image-never-pulled": cannotStart({ image: "absent.invalid/nothing:1", imagePullPolicy: "Never" }),
  "out-of-cpu": [pod(server({ resources: { requests: { cpu: "100" } } }), BOUND), untilEnded],
  "out-of-memory": [pod(server({ resources: { requests: { memory: "500Gi" } } }), BOUND), untilEnded],
  "node-selector": [pod(server(), { ...BOUND, nodeSelector: { a: "b" } }), untilEnded],
  "host-port": [
    pod(server(HOST_PORT), {}, "first"),
    untilReady("first"),
    pod(server(HOST_PORT), BOUND),
    untilEnded,
  ],
};

export const POD_STORIES: Stories = {
  ...RESTARTS,
  ...LIFECYCLE,
  ...PROBES_AND_HOOKS,
  ...TERMINATION,
  ...CHANGES,
  ...NOT_STARTED,
};
