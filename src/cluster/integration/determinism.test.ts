import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { Cluster } from "../cluster";

/** A session with several kinds of command, some issued in the middle of an instant. */
function session(seed: number): ClusterHarness {
  const world = new ClusterHarness({ seed });
  world.do({ type: "power-off", host: "worker-1" });
  world.run(7 * SECOND + 123);
  for (let i = 0; i < 500; i++) world.cluster.kernel.step();
  world.do({ type: "crash-process", host: "master-2", process: "kube-apiserver" });
  world.scale("web", 6);
  world.run(333 * MS);
  world.do({ type: "cut", a: "worker-2", b: "load-balancer", direction: "a-to-b" });
  world.run(60 * SECOND);
  world.do({ type: "heal", a: "worker-2", b: "*" });
  world.run(20 * SECOND);
  return world;
}

describe("a run", () => {
  it("is a function of seed, configuration and commands", () => {
    const first = session(5).cluster;
    expect(session(5).cluster.hash()).toBe(first.hash());
    expect(session(6).cluster.hash()).not.toBe(first.hash());
  });

  it("replays exactly from its history, in full or up to an earlier time", () => {
    const { cluster } = session(7);
    expect(Cluster.replay(cluster.history, cluster.kernel.now).hash()).toBe(cluster.hash());
    const cut = cluster.history.entries[3];
    const earlier = Cluster.replay(cluster.history, (cut?.at ?? 0) - 1);
    expect(earlier.history.entries).toEqual(cluster.history.entries.slice(0, 3));
    expect(Cluster.replay(earlier.history, earlier.kernel.now).hash()).toBe(earlier.hash());
  });

  it("is not changed by a rejected command", () => {
    const world = new ClusterHarness();
    const before = world.cluster.hash();
    expect(world.cluster.apply({ type: "power-off", host: "nowhere" }).ok).toBe(false);
    expect(world.cluster.apply({ type: "crash-process", host: "worker-1", process: "etcd" }).ok).toBe(false);
    expect(world.cluster.history.entries).toEqual([]);
    expect(world.cluster.hash()).toBe(before);
  });

  it("has the same hash with or without observers, even while etcd is down", () => {
    const crash = { type: "crash-process", host: "master-1", process: "etcd" } as const;
    const [alone, watched] = [false, true].map((looks) => {
      const { cluster } = new ClusterHarness({ seed: 0, masters: 1, workers: 1, workload: "none" });
      cluster.apply(crash);
      return Array.from({ length: 9 }, (_, i) => {
        for (let j = 0; j < 4 + i; j++) {
          cluster.kernel.runUntil(cluster.kernel.now + 300 * MS);
          if (looks) cluster.recorded.refresh();
        }
        cluster.apply(crash);
        return cluster.hash();
      });
    });
    expect(watched).toEqual(alone);
  });
});

it("replays scripts, volumes and crashes of user pods exactly", () => {
  const world = new ClusterHarness({ seed: 3, masters: 1, workers: 2, workload: "none" });
  const post = (path: string, body: object): void =>
    expect(world.request({ method: "POST", path, body }).status).toBe(201);
  const metadata = { name: "own", labels: { app: "own" } };
  post("/api/v1/namespaces/default/configmaps", { metadata, data: { "run.sh": SCRIPT } });
  const volumeMounts = [
    { name: "scripts", mountPath: "/scripts" },
    { name: "data", mountPath: "/data" },
  ];
  const command = ["sh", "/scripts/run.sh"];
  const containers = [
    { name: "main", image: "busybox:1.37", command, volumeMounts },
    {
      name: "web",
      image: "nginx:1.28",
      volumeMounts: [{ name: "data", mountPath: "/usr/share/nginx/html" }],
    },
  ];
  const volumes = [
    { name: "scripts", configMap: { name: "own" } },
    { name: "data", emptyDir: {} },
  ];
  const template = { metadata: { labels: metadata.labels }, spec: { containers, volumes } };
  const spec = { replicas: 2, selector: { matchLabels: metadata.labels }, template };
  post("/apis/apps/v1/namespaces/default/deployments", { metadata, spec });
  world.run(30 * SECOND);
  world.do({ type: "power-off", host: "worker-1" });
  world.run(5 * SECOND);
  world.do({ type: "power-on", host: "worker-1" });
  world.do({ type: "crash-process", host: "worker-2", process: "containerd" });
  world.run(50 * SECOND);
  const { cluster } = world;
  expect(Cluster.replay(cluster.history, cluster.kernel.now).hash()).toBe(cluster.hash());
});

const SCRIPT = `
trap 'echo bye; exit 3' TERM
while true; do
  echo $RANDOM $(date) $(wget -q -O - http://localhost | wc -c) >> /data/index.html
  (sleep $((RANDOM % 3)); echo late) &
  nslookup kubernetes.default > /dev/null || echo lost
  [ $(wc -l < /data/index.html) -gt 20 ] && exit $((RANDOM % 2))
  sleep 1
done
`;
