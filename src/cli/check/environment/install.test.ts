import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import type { Labels, PodSpec } from "../../../kubernetes/api/types";
import type { Fields } from "../../../engine/twin/reading/objects";
import { labelWorkers, nameOf, isEligible } from "./node-labels";
import { HOSTNAME, ZONE } from "./placement-rules";
import { listOf, readManifests } from "../input/manifests";
import { parseTryOptions } from "../input/options";
import { runCheck } from "../program";
import type { Report } from "../reporters/report";
import { tableOf } from "../reporters/text";

const folder = mkdtempSync(path.join(tmpdir(), "install-"));
afterAll(() => rmSync(folder, { recursive: true }));

function tryThem(flags: string, ...objects: readonly Fields[]): Promise<Report> {
  const { place, text } = listOf(path.join(folder, "all.json"), objects);
  writeFileSync(place, text);
  const options = parseTryOptions([place, ...flags.split(" ")]);
  if (!options.ok || options.value === "help") throw new Error("wrong flags");
  return runCheck(options.value, 0, () => undefined);
}

const of = (apiVersion: string, kind: string, name: string, rest: Fields = {}): Fields => ({
  apiVersion,
  kind,
  metadata: { name },
  ...rest,
});
const main = { name: "main", image: "nginx:1.27" };
const on = (nodeSelector: Labels): PodSpec => ({ containers: [main], nodeSelector });
const taking = (cpu: string): PodSpec => ({ containers: [{ ...main, resources: { limits: { cpu } } }] });
const workload = (app: string, spec: PodSpec): Fields =>
  of("apps/v1", "Deployment", app, {
    spec: { selector: { matchLabels: { app } }, template: { metadata: { labels: { app } }, spec } },
  });
const service = (name: string, selector: Labels, more: Fields = {}): Fields =>
  of("v1", "Service", name, { spec: { selector, ports: [{ port: 80 }], ...more } });

describe("workers", () => {
  const usual = [1, 2, 3].map((n) => ({
    labels: { [HOSTNAME]: `worker-${n}`, [ZONE]: `z${n}` },
    generated: {},
  }));

  it.each<[readonly Labels[], boolean, readonly number[], number]>([
    [[{ pool: "a" }, { disk: "ssd" }], true, [3, 3], 3],
    [[{ pool: "a" }, { pool: "b" }], true, [3, 3], 6],
    [[{ pool: "a" }, { pool: "b" }], false, [1, 1], 3],
    [[{ [ZONE]: "north" }], true, [3], 5],
    [[{ [HOSTNAME]: "nas" }, { [HOSTNAME]: "worker-1" }], true, [1, 1], 3],
    [[{ "kubernetes.io/os": "windows" }], true, [0], 3],
  ])("are labeled to match the selectors %j (mayGrow: %s)", (selectors, mayGrow, homes, all) => {
    const specs = selectors.map(on);
    const workers = labelWorkers(usual, specs, mayGrow);
    expect(specs.map((spec) => workers.filter((one) => isEligible(spec, one)).length)).toEqual(homes);
    expect(new Set(workers.map(nameOf)).size).toBe(all);
  });
});

it("adapts the cluster to valid manifests, and reports only the broken ones", async () => {
  const rbac = "rbac.authorization.k8s.io";
  const resources = { requests: { storage: "1Gi" } };
  const report = await tryThem(
    "--drain nas --restart big",
    workload(
      "web",
      on({ "node-role.kubernetes.io/web": "", "kubernetes.io/arch": "arm64", [ZONE]: "north" }),
    ),
    workload("big", taking("2000")),
    workload("db", {
      ...on({ [HOSTNAME]: "nas" }),
      containers: [{ ...main, volumeMounts: [{ name: "data", mountPath: "/data" }] }],
      serviceAccountName: "db",
      volumes: [{ name: "data", persistentVolumeClaim: { claimName: "data" } }],
    }),
    of("v1", "PersistentVolumeClaim", "data", {
      spec: { accessModes: ["ReadWriteOnce"], resources, volumeName: "old" },
    }),
    of(`${rbac}/v1`, "RoleBinding", "db", {
      roleRef: { apiGroup: rbac, kind: "ClusterRole", name: "edit" },
      subjects: [{ kind: "ServiceAccount", name: "db", namespace: "default" }],
    }),
    service("leader", { app: "db", role: "primary" }),
    service("wrong", { app: "web", role: "primary" }),
    service("names", { app: "web" }, { clusterIP: "None", ports: [{ port: 1234 }] }),
    service("both", { app: "web" }, { ipFamilyPolicy: "RequireDualStack", ipFamilies: ["IPv6", "IPv4"] }),
    of("v1", "ConfigMap", "large", { data: { page: "a ".repeat(150_000) } }),
  );
  expect(report.troubles).toMatchObject([{ id: "Deployment/default/big" }, { id: "Service/default/wrong" }]);
  expect(report.madeUp).toEqual(expect.arrayContaining(["PersistentVolume old", `node label ${ZONE}=north`]));
  expect(tableOf(report)).toMatch(/IPv4 only: Service both.*Skipped: Service leader.*on 5 workers/s);
  expect(report.futures).toMatchObject([{ what: "nas drained", least: { "Deployment/default/db": 0 } }]);
});

it("runs no scenario without a pod", async () => {
  const report = await tryThem("--workers=1", of("v1", "ConfigMap", "alone"));
  expect(report).toMatchObject({ holds: true, futures: [] });
  expect(tableOf(report)).toMatch(/^Nothing to test/);
});

it("refers only to the user's own files and flags in errors", async () => {
  const refused = tryThem("--workers=1", of("v1", "Namespace", "_"), of("v1", "Namespace", "a", { odd: 1 }));
  await expect(refused).rejects.toThrow(/^(?!.*(?:made-up|--validate)).*all\.json/s);
  const chart = path.join(folder, "shop");
  mkdirSync(path.join(chart, "templates"), { recursive: true });
  writeFileSync(path.join(chart, "Chart.yaml"), "name: shop");
  for (const place of [folder, chart, path.join(chart, "templates")])
    await expect(readManifests([place])).rejects.toThrow(`helm template ${chart} |`);
});
