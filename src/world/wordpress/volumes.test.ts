import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { KubectlStation } from "../../testing/harness/kubectl";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { inspect } from "../../scene/inspection/inspect";
import { SceneBuilder } from "../../scene/scene-builder";

/** WordPress or its database, as in the Kubernetes tutorial: one replica with a claim. */
const part = (name: string, image: string, folder: string, env: object[], port: number): object[] => [
  {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name },
    spec: { selector: { app: name }, ports: [{ port }] },
  },
  {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name: `${name}-claim` },
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "20Gi" } } },
  },
  {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name },
    spec: {
      selector: { matchLabels: { app: name } },
      strategy: { type: "Recreate" },
      template: {
        metadata: { labels: { app: name } },
        spec: {
          containers: [{ name, image, env, volumeMounts: [{ name: "data", mountPath: folder }] }],
          volumes: [{ name: "data", persistentVolumeClaim: { claimName: `${name}-claim` } }],
        },
      },
    },
  },
];

it("moves the volumes of WordPress and its database off a failed node", () => {
  const world = new ClusterHarness({ masters: 1, workload: "none" });
  const kubectl = new KubectlStation(world);
  const scene = new SceneBuilder(world.cluster);
  const views = () => Object.values(scene.snapshot().volumes);
  const objects = [
    ...part("mysql", "mysql:8.0", "/var/lib/mysql", [{ name: "MYSQL_ROOT_PASSWORD", value: "x" }], 3306),
    ...part(
      "wordpress",
      "wordpress:6-apache",
      "/var/www/html",
      [{ name: "WORDPRESS_DB_HOST", value: "mysql" }],
      80,
    ),
  ];
  world.until("there is a class", () => kubectl.run("get sc").out.includes("standard"));
  kubectl.run("apply -f -", { stdin: objects.map((object) => JSON.stringify(object)).join("\n---\n") });
  const ready = () => kubectl.run("get deploy").out.match(/1\/1/g)?.length === 2;
  world.until("both are ready", ready, 240 * SECOND);
  expect(views().map(({ name, state }) => `${name} ${state}`)).toEqual([
    "mysql-claim used",
    "wordpress-claim used",
  ]);
  kubectl.run("exec deploy/mysql -- sh -c 'echo ours > /var/lib/mysql/note'");
  const host = views()[0]?.node ?? "";
  const [volume = ""] = views().map(({ id }) => id);

  world.do({ type: "power-off", host });
  world.run(360 * SECOND);
  const pending = Object.values(scene.snapshot().pods).find(
    (pod) => pod.name.startsWith("mysql") && pod.node !== host,
  );
  // The cluster cannot confirm that the dead machine has released its disk.
  expect(pending?.look).not.toBe("ready");
  expect(views()[0]).toMatchObject({ state: "attaching", node: host });
  const { why } = inspect(world.cluster, { kind: "pod", uid: pending?.uid ?? "" });
  expect(why.reasons[0]).toMatchObject({ key: "attached-elsewhere", values: { name: "mysql-claim", host } });

  kubectl.run(`taint node ${host} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`);
  world.until("both are ready again", ready, 400 * SECOND);
  expect(kubectl.run("exec deploy/mysql -- cat /var/lib/mysql/note").out).toBe("ours\n");
  expect(views()[0]).toMatchObject({ state: "used", from: { node: host } });
  const told = scene.snapshot().captions.map(({ key }) => key);
  expect(told.filter((key) => /^(?:claims|volumes)-|pods-back/.test(key)).slice(0, 2)).toEqual([
    "claims-made",
    "claims-made",
  ]);
  expect(told).toContain("pods-back");
  const { summary } = inspect(world.cluster, { kind: "volume", id: volume });
  expect(Object.fromEntries(summary)).toMatchObject({ phase: "Bound", size: "20Gi", policy: "Delete" });
});
