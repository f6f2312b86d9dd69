/** Right solutions and near misses for the lab `architecture`. */
import { stringify } from "yaml";
import { describeLab, lacks, loadLab } from "./lab-suite";

const NGINX = { name: "nginx", image: "nginx:1.27" };
const LABELS = { app: "web" };
const HELLO = "gcr.io/google-samples/hello-app:1.0";

interface WorkloadOptions {
  readonly kind?: string;
  readonly name?: string;
  readonly namespace?: string;
  readonly labels?: object;
  /** Fields of the workload's spec, of the pod's spec, and of its container. */
  readonly spec?: object;
  readonly pod?: object;
  readonly container?: object;
}

function workload(options: WorkloadOptions = {}): object {
  const { kind = "Deployment", name = "web", namespace, labels = LABELS, spec, pod, container } = options;
  const template = { metadata: { labels }, spec: { containers: [{ ...NGINX, ...container }], ...pod } };
  return {
    apiVersion: "apps/v1",
    kind,
    metadata: { name, namespace },
    spec: { selector: { matchLabels: labels }, template, ...spec },
  };
}

const barePod = (name: string, labels: object = LABELS, container: object = NGINX): object => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, labels },
  spec: { containers: [container] },
});

const service = (spec: object = {}, name = "web"): object => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name },
  spec: { selector: LABELS, ports: [{ port: 80 }], ...spec },
});

const balancer = (spec: object = {}, name = "web"): object =>
  service({ type: "LoadBalancer", ...spec }, name);

const file = (...objects: readonly object[]): string =>
  objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join("---\n");

const tolerating = (tolerationSeconds: number): object => ({
  tolerations: ["unreachable", "not-ready"].map((condition) => ({
    key: `node.kubernetes.io/${condition}`,
    operator: "Exists",
    effect: "NoExecute",
    tolerationSeconds,
  })),
});

const busybox = (name: string, script: string): object => ({
  name,
  image: "busybox:1.36",
  command: ["sh", "-c", script],
});

const DENY_INGRESS = {
  apiVersion: "networking.k8s.io/v1",
  kind: "NetworkPolicy",
  metadata: { name: "deny" },
  spec: { podSelector: { matchLabels: LABELS }, policyTypes: ["Ingress"] },
};

const IMITATION = busybox("page", "echo 'Welcome to nginx!' > /tmp/index.html; httpd -f -p 80 -h /tmp");
const HTTPD = workload({ spec: { replicas: 2 }, container: { image: "httpd:2.4" } });
const TWO_REPLICAS = workload({ spec: { replicas: 2 } });

const OWN_LABELS = { tier: "front", "app.kubernetes.io/name": "site" };
/** Other labels and names, a sidecar that comes first, a probe, and pods that are slow to stop. */
const ELABORATE = workload({
  labels: OWN_LABELS,
  spec: { replicas: 3 },
  pod: {
    terminationGracePeriodSeconds: 200,
    containers: [
      busybox("logs", "sleep infinity"),
      {
        name: "server",
        image: "docker.io/library/nginx:1.27",
        ports: [{ name: "site", containerPort: 80 }],
        readinessProbe: { httpGet: { port: "site" }, initialDelaySeconds: 15 },
        lifecycle: { preStop: { sleep: { seconds: 150 } } },
      },
    ],
  },
});
const ELABORATE_PORTS = {
  selector: OWN_LABELS,
  ports: [
    { name: "https", port: 443 },
    { name: "http", port: 80, targetPort: "site" },
  ],
};
/** Without a probe, its pod is ready long before it listens. */
const LATE_LISTENER = workload({
  container: { command: ["sh", "-c", "sleep 25; exec nginx -g 'daemon off;'"] },
});
const ONE_PER_WORKER = ["worker-1", "worker-2"].map((nodeName, i) =>
  workload({ name: i === 0 ? "web" : "spare", labels: { ...LABELS, nodeName }, pod: { nodeName } }),
);

describeLab(await loadLab("architecture"), {
  deploy: {
    right: {
      "a sidecar, a probe and other labels": file(ELABORATE),
      "a server that listens late": file(LATE_LISTENER),
      "the node's network": file(workload({ pod: { hostNetwork: true } })),
      "a bare pod of the same name beside it": file(barePod("web", { first: "try" }), workload()),
    },
    wrong: {
      "a bare pod": [
        file(barePod("web")),
        "Only a single Pod has that name",
        /^(?!.*deployment\.apps\/web).*pod\/web /s,
      ],
      "a misspelled image": [
        file(workload({ container: { image: "ngnix:1.27" } })),
        "ngnix:1.27",
        /Failed to pull image "ngnix:1.27"/,
      ],
      "no tag": [file(workload({ container: { image: "nginx" } })), "must be nginx:1.27", /Image: +nginx\n/],
      "another name": [
        file(workload({ name: "nginx" })),
        'There is no workload "web"',
        "deployment.apps/nginx",
      ],
      "another namespace": [
        file(
          { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } },
          workload({ namespace: "shop" }),
        ),
        "in the namespace shop",
        /shop +deployment.apps\/web/,
      ],
      "a selector that misses the template": [
        file(workload({ spec: { selector: { matchLabels: { app: "nginx" } } } })),
        /line \d+: .*selector/,
      ],
      "no replicas": [
        file(workload({ spec: { replicas: 0 } })),
        "The number of ready pods of web is 0",
        "0 desired",
      ],
      "a StatefulSet": [
        file(workload({ kind: "StatefulSet" })),
        "is StatefulSet, but must be Deployment",
        "statefulset.apps/web",
      ],
      "a command that replaces nginx": [
        file(workload({ container: { command: ["sleep", "infinity"] } })),
        /port 80/,
        /Command:\s+sleep/,
      ],
      "a read-only root file system": [
        file(workload({ container: { securityContext: { readOnlyRootFilesystem: true } } })),
        /cannot write .*Mount an emptyDir.*securityContext\.readOnlyRootFilesystem/,
        "Read-only file system",
      ],
      "a memory limit in millibytes": [
        file(workload({ container: { resources: { limits: { memory: "64m" } } } })),
        /write 64Mi.*limits\.memory/,
        /memory: +64m/,
      ],
      "a command that exits": [
        file(workload({ container: { command: ["false"] } })),
        /crash|exit/i,
        /Command:\s+false/,
      ],
      "another container that imitates the page": [
        file(workload({ pod: { containers: [{ ...NGINX, command: ["sleep", "infinity"] }, IMITATION] } })),
        "runs busybox:1.36",
        /Command:\s+sleep.*busybox/s,
      ],
      "a slow replacement": [
        file(workload({ pod: { initContainers: [busybox("wait", "sleep 70")] } })),
        "No new pod of web is ready",
        /Init Containers:.*sleep 70/s,
      ],
      "a liveness probe on a path that nginx lacks": [
        file(
          workload({
            container: {
              livenessProbe: { httpGet: { path: "/healthz", port: 80 }, initialDelaySeconds: 30 },
            },
          }),
        ),
        "A pod stays ready",
        "statuscode: 404",
      ],
      "a policy that admits nobody": [
        file(workload(), DENY_INGRESS),
        "NetworkPolicy",
        "isolated for ingress",
      ],
    },
  },
  service: {
    right: {
      "a named target port and other labels": file(ELABORATE, service(ELABORATE_PORTS)),
      "a headless Service": file(TWO_REPLICAS, service({ clusterIP: "None" })),
      "an alias of another Service": file(
        workload(),
        service({}, "site"),
        service({
          type: "ExternalName",
          externalName: "site.default.svc.cluster.local",
          selector: undefined,
        }),
      ),
      "a server that listens late": file(LATE_LISTENER, service()),
      "a StatefulSet, whose pod keeps its name": file(workload({ kind: "StatefulSet" }), service()),
      "a second Deployment behind the Service": file(...ONE_PER_WORKER, service()),
    },
    wrong: {
      "a selector that matches no pod": [
        file(workload(), service({ selector: { app: "nginx" } })),
        "selector",
        /Selector: +app=nginx/,
      ],
      "no Service": [file(workload()), "There is a Service named web", lacks("web")],
      "another name": [
        file(workload(), service({}, "web-service")),
        'There is no Service "web"',
        "web-service",
      ],
      "another port": [
        file(workload(), service({ ports: [{ port: 8080, targetPort: 80 }] })),
        /8080/,
        /\nPort: .*8080/,
      ],
      "another target port": [
        file(
          workload({ container: { ports: [{ containerPort: 8080 }] } }),
          service({ ports: [{ port: 80, targetPort: 8080 }] }),
        ),
        "targetPort",
        /TargetPort: +8080/,
      ],
      "no selector": [file(workload(), service({ selector: undefined })), "selector", /Selector: +<none>/],
      "a label that the client has too": [
        file(
          workload({ labels: { app: "client", role: "web" }, spec: { replicas: 3 } }),
          service({ selector: { app: "client" } }),
        ),
        "does not select the pod of client",
        "client-",
      ],
      "a bare pod, which nothing replaces": [
        file(barePod("web"), service()),
        "their replacements",
        /Endpoints: *(<none>)?\n/,
      ],
      "a Service for another pod": [
        file(workload(), barePod("other", { app: "other" }), service({ selector: { app: "other" } })),
        "from the pod other",
        /Selector: +app=other/,
      ],
      "another server's page": [file(HTTPD, service()), "It works", "httpd:2.4"],
      "a second server behind the Service": [
        file(
          TWO_REPLICAS,
          barePod("hello", LABELS, { name: "hello", image: HELLO, env: [{ name: "PORT", value: "80" }] }),
          service(),
        ),
        "from the pod hello",
        "hello-app",
      ],
      "a late liveness probe for a missing page": [
        file(
          workload({
            spec: { replicas: 3 },
            container: { livenessProbe: { httpGet: { path: "/live", port: 80 }, initialDelaySeconds: 120 } },
          }),
          service(),
        ),
        "livenessProbe",
        "statuscode: 404",
      ],
    },
  },
  expose: {
    right: {
      "two ports and other labels": file(ELABORATE, balancer(ELABORATE_PORTS)),
      "the traffic policy Local": file(workload(), balancer({ externalTrafficPolicy: "Local" })),
      "a fixed node port": file(workload(), balancer({ ports: [{ port: 80, nodePort: 30_080 }] })),
    },
    wrong: {
      "a NodePort Service": [
        file(workload(), service({ type: "NodePort" })),
        "is NodePort",
        /Type: +NodePort/,
      ],
      "the default type": [file(workload(), service()), "is ClusterIP", /Type: +ClusterIP/],
      "a second Service for the users": [
        file(workload(), service(), balancer({}, "public")),
        "is ClusterIP",
        /Type: +ClusterIP/,
      ],
      "another port": [
        file(workload(), balancer({ ports: [{ port: 8080, targetPort: 80 }] })),
        /8080/,
        /\nPort: .*8080/,
      ],
      "a selector that matches no pod": [
        file(workload(), balancer({ selector: { app: "site" } })),
        "selector",
        /Selector: +app=site/,
      ],
      "a load balancer that nobody provides": [
        file(workload(), balancer({ loadBalancerClass: "example.com/none" })),
        "pending",
        "loadBalancerClass: example.com/none",
      ],
      "a source range without the users": [
        file(workload(), balancer({ loadBalancerSourceRanges: ["192.0.2.0/24"] })),
        "loadBalancerSourceRanges",
        "192.0.2.0/24",
      ],
      "another server's page": [file(HTTPD, balancer()), "It works", "httpd:2.4"],
    },
  },
  survive: {
    right: {
      "three replicas and two ports": file(ELABORATE, balancer(ELABORATE_PORTS)),
      "one replica that is evicted early": file(workload({ pod: tolerating(5) }), balancer()),
      "a DaemonSet with the traffic policy Local": file(
        workload({ kind: "DaemonSet" }),
        balancer({ externalTrafficPolicy: "Local" }),
      ),
      "two Deployments on fixed workers": file(...ONE_PER_WORKER, balancer()),
    },
    wrong: {
      "one replica": [
        file(workload(), balancer()),
        /worker-\d loses power.*a ready pod on another node/,
        /web-.*worker-3/,
      ],
      "replicas on one worker": [
        file(
          workload({
            spec: { replicas: 3 },
            pod: { nodeSelector: { "kubernetes.io/hostname": "worker-3" } },
          }),
          balancer(),
        ),
        "worker-3 loses power",
        /(web-.*worker-3.*\n){3}/,
      ],
      "one replica that is evicted too late": [
        file(workload({ pod: tolerating(60) }), balancer()),
        /worker-\d loses power/,
        /web-.*worker-3/,
      ],
      "a Service that keeps unready pods": [
        file(workload({ spec: { replicas: 3 } }), balancer({ publishNotReadyAddresses: true })),
        /worker-1 loses power.*spec.publishNotReadyAddresses/,
        "publishNotReadyAddresses: true",
      ],
      "spare pods that the Service does not select": [
        file(
          workload(),
          workload({ name: "spare", labels: { app: "spare" }, spec: { replicas: 3 } }),
          balancer(),
        ),
        /worker-\d loses power/,
        /web-.*worker-3/,
      ],
      "no external address, so that no request can fail": [
        file(TWO_REPLICAS, service()),
        "is ClusterIP",
        /Type: +ClusterIP/,
      ],
      "another server's page": [file(HTTPD, balancer()), "It works", "httpd:2.4"],
    },
  },
});
