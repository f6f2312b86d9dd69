import { strToU8 } from "fflate";
import { expect, it } from "vitest";
import { podDetailOf } from "../../scene/pod/pod-detail";
import { DUMP_REQUEST } from "../../shared/contracts/twin";
import { Cluster } from "../../cluster/cluster";
import { DEFAULT_CLUSTER } from "../../cluster/default-cluster";
import { readSession } from "../../cluster/history/read-session";
import { MINUTE, SECOND } from "../../machine/kernel/time";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { readTwin } from "./read-twin";

const pod = (name: string, spec: object): string =>
  `kubectl run ${name} --image=nginx:1.29 --overrides='${JSON.stringify({ spec })}'`;
const only = (container: object): object => ({
  containers: [{ name: "app", image: "nginx:1.29", ...container }],
});

const LINES = [
  "kubectl run typo --image=nginx:1.91",
  "kubectl create deployment nowhere --image=registry.example.com/shop:1 --replicas=2",
  "kubectl create deployment half --image=nginx:1.29 --replicas=2",
  "kubectl set image deployment/half nginx=nginx:1.92",
  "kubectl run never --image=redis:7 --image-pull-policy=Never",
  pod("shouts", only({ image: "NGINX" })),
  "kubectl run private --image=quay.io/shop/private:1",
  "kubectl run crashes --image=busybox:1.37 -- sh -c 'exit 3'",
  "kubectl run done --image=busybox:1.37 --restart=Never -- true",
  "kubectl run failed --image=busybox:1.37 --restart=Never -- false",
  "kubectl run sleeps --image=busybox:1.37 -- sleep 100000",
  pod("unready", only({ readinessProbe: { tcpSocket: { port: 81 } } })),
  pod("big", only({ resources: { requests: { cpu: "64" } } })),
  pod("first-typo", { initContainers: [{ name: "first", image: "busybox:1.91" }] }),
  pod("first-fails", { initContainers: [{ name: "first", image: "busybox:1.37", command: ["false"] }] }),
  pod("first-waits", {
    initContainers: [{ name: "first", image: "busybox:1.37", command: ["sleep", "100000"] }],
  }),
  pod("beside", {
    containers: [
      { name: "app", image: "nginx:1.29" },
      { name: "logs", image: "busybox:1.92" },
    ],
  }),
  pod("unset", only({ envFrom: [{ configMapRef: { name: "missing" } }] })),
  "kubectl create secret generic login --from-literal=user=me",
  pod("keyless", only({ env: [{ name: "A", valueFrom: { secretKeyRef: { name: "login", key: "word" } } }] })),
  `kubectl create configmap site --from-literal=nginx.conf='events {} http { server { listen 8080; return 200; } }'`,
  pod("configured", {
    ...only({
      readinessProbe: { httpGet: { port: 8080 } },
      volumeMounts: [{ name: "site", mountPath: "/etc/nginx/nginx.conf", subPath: "nginx.conf" }],
    }),
    volumes: [{ name: "site", configMap: { name: "site" } }],
  }),
  "kubectl create secret generic db --from-literal=POSTGRES_PASSWORD=secret",
  pod("db", only({ image: "postgres:17", envFrom: [{ secretRef: { name: "db" } }] })),
  "ssh worker-1 mkdir -p /var/lib/kubelet/seccomp",
  `echo '{"defaultAction":"SCMP_ACT_LOG"}' > log; scp log worker-1:/var/lib/kubelet/seccomp/`,
  pod("confined", {
    nodeName: "worker-1",
    securityContext: { seccompProfile: { type: "Localhost", localhostProfile: "log" } },
  }),
  "kubectl run visitor --image=alpine:3.22 --restart=Never --command -- sh -c 'sleep 100000'",
];

function screenOf(cluster: Cluster, line: string): string {
  const typed = new PageTerminal(cluster, "test").type(line);
  while (typed.code === undefined) cluster.kernel.runUntil(cluster.kernel.now + SECOND);
  expect(typed.code, typed.screen).toBe(0);
  return typed.screen;
}

/** Pod names, readiness and status. States that alternate during a backoff count as one. */
const statesIn = (cluster: Cluster): readonly string[] =>
  screenOf(cluster, "kubectl get pods -A --no-headers")
    .replaceAll("ErrImagePull", "ImagePullBackOff")
    .replaceAll("CrashLoopBackOff", "Error")
    .split("\n")
    .map((line) => line.split(/\s+/).slice(0, 4).join(" "));

/** Builds a twin of the cluster and runs it for ten minutes. */
async function twinOf(first: Cluster): Promise<Cluster> {
  const dump = screenOf(first, `kubectl ${DUMP_REQUEST.join(" ")}`);
  const twin = await readTwin([{ path: "cluster.json", bytes: () => strToU8(dump) }], "own");
  const session = readSession(JSON.stringify(twin));
  if (!session.ok) throw new Error(session.error);
  const second = new Cluster(session.value.config, { rounds: true });
  second.boot();
  second.kernel.runUntil(second.kernel.now + 10 * MINUTE);
  return second;
}

it("a twin of a simulated cluster has the same pod states ten minutes later", async () => {
  const first = new Cluster({ ...DEFAULT_CLUSTER, traffic: 0 });
  first.boot();
  for (const line of LINES) screenOf(first, line);
  first.kernel.runUntil(first.kernel.now + 3 * MINUTE);
  const twin = await twinOf(first);
  expect(statesIn(twin)).toEqual(statesIn(first));
  for (const { metadata, status } of twin.recorded.pods.values()) {
    const { namespace, name } = metadata;
    const running = podDetailOf(twin, { namespace, name })?.containers.filter(
      ({ role, actual }) => role === "container" && actual.kind === "running",
    );
    expect(running?.length, name).toBe(
      status.containerStatuses?.filter(({ state }) => state?.running).length ?? 0,
    );
  }
});

it("keeps one pod's image pull failing although another pod has the image", async () => {
  const first = new Cluster({ ...DEFAULT_CLUSTER, masters: 1, workload: "none", traffic: 0 });
  first.boot();
  for (const name of ["with", "without"]) screenOf(first, pod(name, only({ imagePullPolicy: "Always" })));
  first.kernel.runUntil(first.kernel.now + MINUTE);
  const denied = { name: "app", ready: false, state: { waiting: { reason: "ImagePullBackOff" } } };
  const patch = JSON.stringify({ status: { phase: "Pending", conditions: [], containerStatuses: [denied] } });
  first.recorded.refresh();
  first.apply({ type: "power-off", host: first.recorded.pods.get("default/without")?.spec.nodeName ?? "" });
  screenOf(first, `kubectl patch pod without --subresource=status --type=merge -p '${patch}'`);
  expect(statesIn(await twinOf(first)).slice(0, 2)).toEqual([
    "default with 1/1 Running",
    "default without 0/1 ImagePullBackOff",
  ]);
});
