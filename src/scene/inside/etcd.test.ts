import { expect, it } from "vitest";
import { memberOf } from "../../cluster/components/member-of";
import { Rng } from "../../machine/kernel/rng";
import { SECOND } from "../../machine/kernel/time";
import { performRandomAction } from "../../testing/harness/swarm/actions";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { itSampled } from "../../testing/harness/soak";
import { lookInside } from "./inside";
import type { InsideQuery } from "./types";

function inside(world: ClusterHarness, more: Partial<InsideQuery> = {}) {
  const picture = lookInside(world.cluster, { component: "etcd", ...more })?.picture;
  if (picture?.kind !== "etcd") throw new Error("no etcd");
  return { ...picture, entry: picture.masters.write! };
}

function write(world: ClusterHarness, name: string): void {
  const body = { metadata: { name }, stringData: { word: "sesame" } };
  world.do({
    type: "http",
    id: name,
    request: { method: "POST", path: "/api/v1/namespaces/default/secrets", body },
  });
  world.run(SECOND / 4);
}

it("shows an entry missing on a dead member, its value, and an entry without quorum", () => {
  const world = new ClusterHarness({}, { rounds: true });
  const { hosts } = inside(world).masters;
  const [dead = "", other = ""] = hosts.filter(
    (host) => memberOf(world.cluster.kernel.network.host(host))?.role !== "leader",
  );
  world.do({ type: "power-off", host: dead });
  world.run(20 * SECOND);
  write(world, "one");
  const { entry, keys } = inside(world);
  expect(entry).toMatchObject({ kind: "Secret", name: "one", deed: "create", state: "committed", voters: 3 });
  expect(entry.copies).toEqual(hosts.map((host) => (host === dead ? "missing" : "applied")));
  expect(world.get("/api/v1/namespaces/default/secrets/one").body).toMatchObject({
    metadata: { resourceVersion: String(entry.revision) },
  });
  expect(keys?.value?.text).toContain("word: sesame");
  expect(inside(world, { detail: "/registry/pods/" }).keys?.children).toContainEqual({
    name: "default/",
    keys: 3,
  });
  expect(inside(world, { round: entry.id, at: entry.at }).entry.state).toBe("waiting");

  world.do({ type: "cut", a: entry.leader, b: other, direction: "both" });
  write(world, "two");
  expect(inside(world).entry).toMatchObject({ name: "two", state: "waiting" });
  world.run(8 * SECOND);
  expect(inside(world).entry).toMatchObject({ name: "two", state: "late" });
});

it("shows only ciphertext for values encrypted at rest", () => {
  const world = new ClusterHarness({ masters: 1 }, { rounds: true });
  const providers = [{ aescbc: { keys: [{ name: "first", secret: btoa("0123456789abcdef") }] } }];
  const resources = [{ resources: ["secrets"], providers }];
  const config = { apiVersion: "apiserver.config.k8s.io/v1", kind: "EncryptionConfiguration", resources };
  const file = "/etc/kubernetes/pki/encryption.yaml";
  const flag = `/- kube-apiserver/a\\    - --encryption-provider-config=${file}`;
  const line =
    `echo '${JSON.stringify(config)}' | ssh master-1 tee ${file}; ` +
    `ssh master-1 "sed -i '${flag}' /etc/kubernetes/manifests/kube-apiserver.yaml"`;
  world.do({ type: "shell", id: "a", session: "a", line, width: 80 });
  world.run(60 * SECOND);
  write(world, "one");
  const { keys, entry } = inside(world);
  expect(entry.copies).toEqual(["applied"]);
  expect(keys?.value?.text).toMatch(/^k8s:enc:aescbc:v1:first:/);
  expect(JSON.stringify(keys)).not.toContain("sesame");
});

itSampled([1], [2])(
  "marks an entry as committed only after a quorum has stored it, in random run %i",
  (seed) => {
    const world = new ClusterHarness({ seed }, { rounds: true });
    const rng = new Rng(seed, "visits");
    for (let step = 0; step < 12; step++) {
      performRandomAction(world.cluster, rng);
      world.run(3 * SECOND);
      const entries = [inside(world).entry, inside(world, { at: world.now - SECOND }).entry];
      for (const { state, copies, voters } of entries) {
        const have = copies.filter((replica) => replica === "stored" || replica === "applied").length;
        expect(state === "committed" ? have > voters / 2 : !copies.includes("applied")).toBe(true);
      }
    }
  },
);

it.each([
  [1, 1],
  [3, 2],
  [5, 3],
])("with %i members, shows the instant at which %i have stored an entry", (masters, quorum) => {
  const world = new ClusterHarness({ masters }, { rounds: true });
  write(world, "one");
  const { copies, copiesAtQuorum } = inside(world).entry;
  expect(copies.filter((replica) => replica === "applied")).toHaveLength(masters);
  expect(copiesAtQuorum?.filter((replica) => replica === "stored")).toHaveLength(quorum);
});
