import { strToU8 } from "fflate";
import { describe, expect, it } from "vitest";
import { syntheticClusterDump } from "./synthetic-dump";
import { readTwin } from "./read-twin";
import { anonymizeTwin } from "./anonymize";

/** An API annotation whose value happens to share words with other names. */
const API_ANNOTATION = '"annotations":{"seccomp.security.alpha.kubernetes.io/pod":"5b1000/default"}';
const text = JSON.stringify({
  kind: "List",
  items: syntheticClusterDump({ masters: 1, workers: 2, pods: 8 }),
})
  .replace('"name":"db-0"', `"name":"db-0",${API_ANNOTATION}`)
  .replaceAll("app-", "payroll-")
  .replaceAll("node-0", "ip-172-31-5-9.ec2.internal");
const twin = await readTwin([{ path: "a.json", bytes: () => strToU8(text) }], "acme");
const renamed = anonymizeTwin(twin);

it("removes identifying names, addresses and uids", () => {
  const made = JSON.stringify(renamed);
  expect(made).not.toMatch(/acme|payroll|shop|172-31/);
  const uids = new Set(renamed.objects.map(({ metadata }) => metadata.uid));
  expect(uids.size).toBe(twin.objects.length);
  expect(twin.objects.filter(({ metadata }) => uids.has(metadata.uid))).toEqual([]);
});

it("preserves the references between objects", () => {
  const shape = ({ objects }: typeof twin): unknown[] => {
    const places = new Map(objects.map((object, i) => [object.metadata.uid, i]));
    return objects.map(({ kind, metadata }) => {
      const owners =
        "ownerReferences" in metadata ? (metadata.ownerReferences as { uid: string; name: string }[]) : [];
      return [kind, owners.map(({ uid, name }) => [places.get(uid), metadata.name.startsWith(name)])];
    });
  };
  expect(shape(renamed)).toEqual(shape(twin));
  const names = new Set(renamed.machines.map(({ name }) => name));
  for (const { kind, spec } of renamed.objects)
    if (kind === "Pod") expect(names).toContain((spec as { nodeName: string }).nodeName);
});

it("keeps system namespaces and modelled images", () => {
  const namespaces = renamed.objects.flatMap(({ kind, metadata }) =>
    kind === "Namespace" ? [metadata.name] : [],
  );
  expect(namespaces).toEqual(["default", "kube-system", expect.stringMatching(/^[a-z]{4}$/)]);
  expect(JSON.stringify(renamed)).toContain('"image":"postgres:17"');
  expect(JSON.stringify(renamed).includes(API_ANNOTATION)).toBe(true);
});

describe("private data is removed", () => {
  const DIGEST = "0a".repeat(32);
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: "billing-0",
      namespace: "shop",
      uid: "u1",
      labels: { AcmeTeam: "PayTeam", "controller-revision-hash": "5b1000" },
      annotations: {
        "cni.projectcalico.org/podIP": "81.2.69.142/32",
        "csi.volume.kubernetes.io/nodeid": '{"csi.acme.example":"i-0fe1acme"}',
        "external-dns.alpha.kubernetes.io/hostname": "pay.acme.example",
        "nginx.ingress.kubernetes.io/affinity": "cookie",
      },
      ownerReferences: [{ apiVersion: "db.acme.example/v1", kind: "AcmeCluster", name: "x", uid: "u2" }],
    },
    spec: {
      nodeName: "node-1",
      dnsPolicy: "ClusterFirst",
      containers: [
        {
          name: "billing",
          image: `registry.acme.example/billing@sha256:${DIGEST}`,
          env: [{ name: "ACME_TOKEN", value: "x" }],
          volumeMounts: [{ name: "conf", mountPath: "/srv/acme/conf" }],
        },
      ],
      volumes: [
        { name: "conf", configMap: { name: "conf", items: [{ key: "Acme.ini", path: "Acme.ini" }] } },
      ],
    },
    status: { phase: "Running", message: "on acme" },
  };
  const service = {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: "out", namespace: "shop", uid: "u3" },
    spec: { type: "ExternalName", externalName: "db.acme.example", externalIPs: ["81.2.69.142"] },
  };
  const made = async (): Promise<typeof twin> => {
    const items = [...syntheticClusterDump({ masters: 1, workers: 2, pods: 8 }), pod, service].map((item) =>
      item["kind"] === "Node"
        ? {
            ...item,
            spec: { ...Object("spec" in item ? item.spec : {}), providerID: "aws:///acme-1a/i-0acme" },
          }
        : item,
    );
    const json = JSON.stringify({ kind: "List", items });
    return anonymizeTwin(await readTwin([{ path: "a.json", bytes: () => strToU8(json) }], "acme"));
  };

  it("from every user-written field", async () => {
    const leaks = JSON.stringify(await made()).match(/.{0,40}(?:acme|payteam|81\.2\.69|0a0a0a0a).{0,20}/gi);
    expect(leaks).toBeNull();
  });

  it("while API values keep their meaning", async () => {
    const { objects } = await made();
    const found = JSON.stringify(objects.find((one) => JSON.stringify(one).includes('"cookie"')));
    for (const kept of ['"dnsPolicy":"ClusterFirst"', '"controller-revision-hash"', "@sha256:7e7e", '"Pod"'])
      expect(found).toContain(kept);
    const [, key = ""] = /"items":\[\{"key":"(\w+\.\w+)"/.exec(found) ?? [];
    const config = objects.find(({ kind, data }) => kind === "ConfigMap" && key in Object(data));
    expect(config).toBeDefined();
    expect(JSON.stringify(objects)).toContain('"providerID":"aws:///');
  });
});
