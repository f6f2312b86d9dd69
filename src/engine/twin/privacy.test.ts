import { strToU8 } from "fflate";
import { describe, expect, it } from "vitest";
import type { Twin } from "../../shared/contracts/twin";
import { resources } from "../../kubernetes/api/registry";
import { isTaken } from "../../kubernetes/api/renewal/kinds";
import type { Shape } from "../../kubernetes/api/schema/shape";
import { shapeOf } from "../../kubernetes/api/schema/shapes";
import { Cluster } from "../../cluster/cluster";
import { readSession } from "../../cluster/history/read-session";
import { MINUTE, SECOND } from "../../machine/kernel/time";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { twinOf } from "./read-twin";
import { readDump } from "./reading/read-dump";
import { KEPT_FIELDS } from "./repair/allowlist";

async function read(items: readonly object[]): Promise<Twin> {
  const dump = await readDump([{ path: "a.json", bytes: () => strToU8(JSON.stringify(items)) }]);
  return twinOf(dump, "test");
}

const object = (kind: string, name: string, rest: object, metadata: object = {}): object => ({
  kind,
  metadata: { name, ...metadata },
  ...rest,
});
const pod = (name: string, image: string, container: object, spec: object = {}): object =>
  object("Pod", name, {
    spec: { nodeName: "node-1", containers: [{ name, image, ...container }], ...spec },
    status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }] },
  });
const env = (values: Record<string, string>): object => ({
  env: Object.entries(values).map(([name, value]) => ({ name, value })),
});
const probe = (...command: string[]): object => ({ readinessProbe: { exec: { command } } });
const mounting = (
  name: string,
  image: string,
  mountPath: string,
  data: object,
  container: object = {},
): object[] => [
  object("ConfigMap", name, { data }),
  pod(
    name,
    image,
    { ...container, volumeMounts: [{ name: "c", mountPath }] },
    { volumes: [{ name: "c", configMap: { name } }] },
  ),
];

function containersWith(secret: string): object[] {
  const url = `postgres://u:${secret}@localhost/x?password=${secret}`;
  return [
    env({ POSTGRES_PASSWORD: secret, STRIPE_KEY: secret, X: secret, DB_USER: secret, DATABASE_URL: url }),
    env({
      PASSWORD_DB: secret,
      JAVA_OPTS: `-Dpassword=${secret}`,
      HOOK_URL: `https://example.org/${secret}`,
    }),
    { args: ["--requirepass", secret, `--token=${secret}`, `-p${secret}`, `-Ddb.pw=${secret}`, url] },
    { args: ["-H", `Authorization: Bearer ${secret}`, "-u", `root:${secret}`, `--x=${secret}`] },
    { command: [`/start.sh --password ${secret}`] },
    { command: ["sh", "-c", `redis-cli -a ${secret} ping`] },
    probe("mysqladmin", "ping", `-p${secret}`),
    {
      livenessProbe: {
        httpGet: { port: 80, path: `/${secret}?t=${secret}`, httpHeaders: [{ name: "A", value: secret }] },
      },
    },
    {
      lifecycle: {
        postStart: { exec: { command: ["echo", secret] } },
        preStop: { httpGet: { port: 80, path: `/?t=${secret}` } },
      },
    },
    { envFrom: [{ configMapRef: { name: "files" } }] },
    { securityContext: { windowsOptions: { gmsaCredentialSpec: secret } } },
  ];
}

function objectsWith(secret: string): object[] {
  const annotations = {
    "example.org/a": secret,
    "kubernetes.io/change-cause": secret,
    "nginx.ingress.kubernetes.io/auth-url": `https://u:${secret}@example.org/`,
    "nginx.ingress.kubernetes.io/rewrite-target": `/?token=${secret}`,
  };
  const metadata = { name: "a", annotations };
  const volumes = [
    { name: "git", gitRepo: { repository: secret } },
    { name: "flex", flexVolume: { driver: "a/b", options: { password: secret } } },
    { name: "own", ephemeral: { volumeClaimTemplate: { metadata, spec: {} } } },
  ];
  const template = {
    metadata,
    spec: { containers: [{ name: "a", image: "nginx", ...env({ A: secret }) }], volumes },
  };
  const status = {
    message: secret,
    conditions: [{ type: "Ready", status: "True", message: secret, reason: `for ${secret}` }],
  };
  const containerStatuses = [{ name: "a", state: { terminated: { exitCode: 1, message: secret } } }];
  return [
    ...["nginx:1.27", "registry.example.org/app:1"].flatMap((image, i) =>
      containersWith(secret).map((one, k) => pod(`p${i}-${k}`, image, one)),
    ),
    ...mounting("files", "nginx:1.27", "/etc/a", {
      a: secret,
      b: `${secret}\n`,
      c: `requirepass ${secret}\n`,
      d: `listen 80; # ${secret}\n`,
      e: `password: ${secret}\n`,
    }),
    object("Node", "node-1", { status }, { annotations }),
    object("Pod", "ended", {
      spec: template.spec,
      status: { ...status, phase: "Failed", containerStatuses },
    }),
    object("Ingress", "a", { spec: {} }, metadata),
    object("CronJob", "a", { spec: { schedule: "@daily", jobTemplate: { metadata, spec: { template } } } }),
    object("StatefulSet", "a", { spec: { template, volumeClaimTemplates: [{ metadata }] }, status }),
    object("ControllerRevision", "a", { revision: 1, data: { spec: { template } } }),
    object("ControllerRevision", "b", { revision: 1, data: { spec: { template: { spec: { secret } } } } }),
    object("StorageClass", "a", { provisioner: "kubernetes.io/no-provisioner", parameters: { a: secret } }),
    object("PersistentVolume", "a", {
      spec: { nfs: { server: "a", path: "/" }, mountOptions: [secret] },
      status,
    }),
    object("PriorityClass", "a", { value: 1, description: secret }),
  ];
}

it.each(["zqx", "Zqx9+/=", "a zqx@b:c", "--zqx", "$zqx", "/zqx", "731942"])(
  "removes the secret %j everywhere",
  async (secret) => {
    const twin = await read(objectsWith(secret));
    expect(twin.guesses.map(({ key }) => key)).not.toContain("unreadable");
    expect(JSON.stringify(twin).match(/.{0,50}(?:zqx|731942)/gi)).toBeNull();
  },
);

it("hides a password that is a common word, with the same placeholder everywhere", async () => {
  const twin = await read([
    object("Service", "db", { spec: { ports: [{ port: 3306 }] } }),
    pod("a", "mysql:8", { ...env({ MYSQL_ROOT_PASSWORD: "root" }), ...probe("mysql", "-uroot", "-proot") }),
    pod("b", "example.org/b", env({ DB_URL: "mysql://root:root@db:3306" })),
  ]);
  for (const kept of ['"value":"left-out-1"', '"-uroot","-pleft-out-1"', "mysql://root:left-out-1@db:3306"])
    expect(JSON.stringify(twin)).toContain(kept);
});

it("classifies every string field of the imported kinds", () => {
  const seen = new Set<Shape>();
  const found = new Set<string>();
  /** Other kinds of volumes are replaced. */
  const FOREIGN =
    /^(?!Empty|Config|Secret|Proj|Down|Image|Host|Persistent|Ephemeral|NFS|Local|CSIPersistent).*VolumeSource$/;
  const visit = (shape: Shape | undefined, field: string): void => {
    if (shape === "string") found.add(field);
    if (typeof shape !== "object") return;
    if (!("struct" in shape)) visit("list" in shape ? shape.list : shape.map, field);
    else if (!seen.has(shape) && !FOREIGN.test(shape.struct)) {
      seen.add(shape);
      for (const [name, inner] of Object.entries(shape.fields)) visit(inner, name);
    }
  };
  for (const { apiVersion, kind } of resources.filter(isTaken)) visit(shapeOf(apiVersion, kind), "");
  const others =
    "annotations args bootID command data description error externalID fieldsType gmsaCredentialSpec manager message " +
    "mountOptions operation parameters reason selfLink subresource targetContainerName " +
    "userAnnotations volumeAttributes";
  expect(found).toEqual(new Set([...KEPT_FIELDS, ...others.split(" ")]));
});

describe("modelled programs", async () => {
  const withProbe = { readinessProbe: { httpGet: { port: 8080, path: "/healthz?token=zqx" } } };
  const curl = { name: "report", image: "curlimages/curl:8.8.0", args: ["https://example.org/zqx"] };
  const twin = await read([
    pod("pg", "postgres:16", {
      ...env({
        POSTGRES_PASSWORD: "zqx",
        POSTGRES_USER: "ann",
        POSTGRES_DB: "books",
        TZ: "Europe/Berlin",
        PGDATA: "/var/lib/postgresql/data/pgdata",
      }),
      ...probe("sh", "-c", 'exec pg_isready -U "$POSTGRES_USER" -d books -h 127.0.0.1'),
    }),
    pod("my", "mysql:8", { ...env({ MYSQL_ROOT_PASSWORD: "zqx" }), ...probe("mysqladmin", "ping", "-pzqx") }),
    pod("cache", "redis:7", {
      args: ["--requirepass", "zqx", "--maxmemory", "64mb"],
      ...env({ WORD: "zqx" }),
    }),
    ...mounting(
      "plain",
      "nginx:1.27",
      "/etc/nginx/conf.d",
      { "a.conf": "# zqx\nserver {\n  listen 8080;\n  return 200;\n}\n" },
      withProbe,
    ),
    ...mounting(
      "own",
      "nginx:1.27",
      "/etc/nginx/conf.d",
      { "a.conf": "server { listen 8080; return 200 zqx; }" },
      withProbe,
    ),
    pod(
      "proxy",
      "haproxy:2.4",
      { volumeMounts: [{ name: "c", mountPath: "/usr/local/etc/haproxy" }] },
      { volumes: [{ name: "c", hostPath: { path: "/etc/haproxy" } }] },
    ),
    pod("script", "python:3.12", { command: ["python", "/srv/zqx.py"] }),
    object("Job", "report", {
      spec: {
        selector: { matchLabels: { a: "b" } },
        manualSelector: true,
        template: { metadata: { labels: { a: "b" } }, spec: { restartPolicy: "Never", containers: [curl] } },
      },
    }),
  ]);

  it("are stubbed only if redaction removes something they need", () => {
    expect(twin.deeds.map(({ container }) => container)).toEqual(["own", "proxy", "script", "report"]);
  });

  it("run, and accept clients that had the password", () => {
    const session = readSession(JSON.stringify(twin));
    if (!session.ok) throw new Error(session.error);
    const cluster = new Cluster(session.value.config);
    cluster.boot();
    cluster.kernel.runUntil(cluster.kernel.now + 2 * MINUTE);
    const screenOf = (line: string): string => {
      const typed = new PageTerminal(cluster, "test").type(line);
      while (typed.code === undefined) cluster.kernel.runUntil(cluster.kernel.now + SECOND);
      return typed.screen;
    };
    const pods = screenOf("kubectl get pods");
    expect(pods.match(/1\/1 +Running +0 |Completed/g), pods).toHaveLength(8);
    expect(screenOf("kubectl exec cache -- redis-cli ping")).toContain("NOAUTH");
    expect(screenOf("kubectl exec cache -- sh -c 'redis-cli -a $WORD ping'")).toContain("PONG");
  });
});
