/**
 * Checks that four popular demo apps become ready and serve their front pages through their Services. Images, ports
 * and Service names match the real manifests; the rest is abbreviated.
 */
import { expect, it } from "vitest";
import { inspect } from "../scene/inspection/inspect";
import type { Container, Deployment, Pod, PodSpec } from "../kubernetes/api/types";
import { SECOND } from "../machine/kernel/time";
import { ClusterHarness } from "../testing/harness/cluster-harness";

interface Part {
  readonly image: string;
  /** The container port. */
  readonly port?: number;
  /** The Service port. Defaults to `port`. */
  readonly service?: number;
  readonly replicas?: number;
  readonly env?: Readonly<Record<string, string>>;
  readonly container?: Partial<Container>;
  readonly pod?: Partial<PodSpec>;
}

type Application = Readonly<Record<string, Part>>;

/** Runs as non-root with a read-only root filesystem. */
const locked = {
  securityContext: { runAsNonRoot: true, runAsUser: 1000, readOnlyRootFilesystem: true },
} as const;
const scratch = (mountPath: string) => ({
  container: { volumeMounts: [{ name: "data", mountPath }] },
  pod: { volumes: [{ name: "data", emptyDir: {} }] },
});

const boutique = (name: string): string =>
  `us-central1-docker.pkg.dev/google-samples/microservices-demo/${name}:v0.10.6`;
const grpc = (port: number): Partial<Container> => ({
  ...locked,
  readinessProbe: { grpc: { port } },
  livenessProbe: { grpc: { port } },
});
const speaks = (name: string, port: number, service = port): Part => ({
  image: boutique(name),
  port,
  service,
  env: { PORT: String(port) },
  container: grpc(port),
});

const BOUTIQUE: Application = {
  emailservice: speaks("emailservice", 8080, 5000),
  checkoutservice: speaks("checkoutservice", 5050),
  recommendationservice: speaks("recommendationservice", 8080),
  paymentservice: speaks("paymentservice", 50_051),
  productcatalogservice: speaks("productcatalogservice", 3550),
  cartservice: speaks("cartservice", 7070),
  currencyservice: speaks("currencyservice", 7000),
  shippingservice: speaks("shippingservice", 50_051),
  adservice: speaks("adservice", 9555),
  "redis-cart": { image: "redis:alpine", port: 6379, ...scratch("/data") },
  frontend: {
    image: boutique("frontend"),
    port: 8080,
    service: 80,
    env: {
      PORT: "8080",
      PRODUCT_CATALOG_SERVICE_ADDR: "productcatalogservice:3550",
      CURRENCY_SERVICE_ADDR: "currencyservice:7000",
      CART_SERVICE_ADDR: "cartservice:7070",
    },
    container: { ...locked, readinessProbe: { httpGet: { path: "/_healthz", port: 8080 } } },
  },
  loadgenerator: {
    image: boutique("loadgenerator"),
    env: { FRONTEND_ADDR: "frontend:80", USERS: "10" },
    pod: {
      initContainers: [
        {
          name: "frontend-check",
          image: "busybox:latest",
          command: ["sh", "-c", "until wget -q -O /dev/null http://frontend:80; do sleep 1; done"],
        },
      ],
    },
  },
};

const socks = (name: string, version: string, port: number, container: Partial<Container> = {}): Part => ({
  image: `weaveworksdemos/${name}:${version}`,
  port,
  container,
});
const mongo: Part = { image: "mongo", port: 27_017, ...scratch("/tmp") };

const SOCKS: Application = {
  carts: socks("carts", "0.4.8", 80, locked),
  "carts-db": mongo,
  catalogue: socks("catalogue", "0.3.5", 80, { command: ["/app"], args: ["-port=80"] }),
  "catalogue-db": { ...socks("catalogue-db", "0.3.0", 3306), env: { MYSQL_ROOT_PASSWORD: "fake_password" } },
  "front-end": {
    ...socks("front-end", "0.3.12", 8079, { readinessProbe: { httpGet: { path: "/", port: 8079 } } }),
    service: 80,
  },
  orders: socks("orders", "0.4.7", 80, locked),
  "orders-db": mongo,
  payment: socks("payment", "0.4.3", 80, { livenessProbe: { httpGet: { path: "/health", port: 80 } } }),
  "queue-master": socks("queue-master", "0.3.1", 80),
  rabbitmq: { image: "rabbitmq:3.6.8-management", port: 5672 },
  "session-db": { image: "redis:alpine", port: 6379 },
  shipping: socks("shipping", "0.4.8", 80),
  user: socks("user", "0.4.7", 80),
  "user-db": socks("user-db", "0.3.0", 27_017),
};

const VOTE: Application = {
  vote: { image: "dockersamples/examplevotingapp_vote", port: 80, service: 8080 },
  result: { image: "dockersamples/examplevotingapp_result", port: 80, service: 8081 },
  worker: { image: "dockersamples/examplevotingapp_worker" },
  redis: { image: "redis:alpine", port: 6379, ...scratch("/data") },
  db: {
    image: "postgres:15-alpine",
    port: 5432,
    env: { POSTGRES_USER: "postgres", POSTGRES_PASSWORD: "postgres" },
    ...scratch("/var/lib/postgresql/data"),
  },
};

const GUESTBOOK: Application = {
  "redis-leader": { image: "docker.io/redis:6.0.5", port: 6379 },
  "redis-follower": {
    image: "us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower:v2",
    port: 6379,
    replicas: 2,
  },
  frontend: {
    image: "us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5",
    port: 80,
    replicas: 3,
    env: { GET_HOSTS_FROM: "dns" },
  },
};

const APPLICATIONS = { boutique: BOUTIQUE, "sock-shop": SOCKS, vote: VOTE, guestbook: GUESTBOOK };

function install(world: ClusterHarness, namespace: string, parts: Application): void {
  const post = (path: string, body: object): void =>
    expect(world.request({ method: "POST", path, body }).status).toBe(201);
  post("/api/v1/namespaces", { apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
  for (const [name, part] of Object.entries(parts)) {
    const { image, port, service = port, replicas = 1, env = {}, container, pod } = part;
    const labels = { app: name };
    const ports = port === undefined ? [] : [{ containerPort: port }];
    const variables = Object.entries(env).map(([key, value]) => ({ name: key, value }));
    const containers = [{ name: "server", image, ports, env: variables, ...container }];
    const template = { metadata: { labels }, spec: { ...pod, containers } };
    post(`/apis/apps/v1/namespaces/${namespace}/deployments`, {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name },
      spec: { replicas, selector: { matchLabels: labels }, template },
    });
    if (port === undefined) continue;
    const spec = { selector: labels, ports: [{ port: service, targetPort: port }] };
    post(`/api/v1/namespaces/${namespace}/services`, {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name },
      spec,
    });
  }
}

/** Fetches URLs from a pod and returns the output. */
function visit(world: ClusterHarness, urls: readonly string[]): string {
  const command = ["sh", "-c", urls.map((url) => `wget -q -O - '${url}'; echo`).join("\n")];
  const spec = { restartPolicy: "Never", containers: [{ name: "main", image: "busybox:1.37", command }] };
  const path = "/api/v1/namespaces/default/pods";
  world.request({
    method: "POST",
    path,
    body: { apiVersion: "v1", kind: "Pod", metadata: { name: "visitor" }, spec },
  });
  const phase = (): string => ((world.get(`${path}/visitor`).body as Pod).status.phase ?? "") as string;
  world.until("the visitor has seen it all", () => phase() === "Succeeded", 60 * SECOND);
  return String(world.get(`${path}/visitor/log`).body);
}

it("runs popular demo applications from their manifests", () => {
  const world = new ClusterHarness({ masters: 1, workers: 3, workload: "none" });
  for (const [namespace, parts] of Object.entries(APPLICATIONS)) install(world, namespace, parts);
  const waiting = (): readonly string[] =>
    (world.get("/apis/apps/v1/deployments").body as { readonly items: readonly Deployment[] }).items
      .filter(({ spec, status }) => (status.readyReplicas ?? 0) < (spec.replicas ?? 1))
      .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
  for (let i = 0; i < 30 && waiting().length > 0; i++) world.run(10 * SECOND);
  expect(waiting()).toEqual([]);

  const pages = visit(world, [
    "http://frontend.boutique",
    "http://front-end.sock-shop",
    "http://vote.vote:8080",
    "http://frontend.guestbook",
    "http://frontend.guestbook/guestbook.php?cmd=set&key=messages&value=hello",
    "http://frontend.guestbook/guestbook.php?cmd=get&key=messages",
  ]);
  const titles = [...pages.matchAll(/<title>(.*)<\/title>/g)].map(([, title]) => title);
  expect(titles).toEqual(["Online Boutique", "WeaveSocks", "Cats vs Dogs!", "Guestbook"]);
  expect(pages).toContain('{"data":"hello"}');

  // Unmodeled images are labeled as such.
  const all = (world.get("/api/v1/pods").body as { readonly items: readonly Pod[] }).items;
  const row = (name: string): string | undefined => {
    const uid = all.find(({ metadata }) => metadata.name.startsWith(`${name}-`))?.metadata.uid ?? "";
    return inspect(world.cluster, { kind: "pod", uid }).summary.find(([key]) => key === "stand-in")?.[1];
  };
  expect([row("adservice"), row("redis-cart")]).toEqual(["server", undefined]);
});
