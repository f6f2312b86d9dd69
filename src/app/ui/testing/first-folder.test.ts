/** The store of folders agrees with the cluster and its workstation. */
import { expect, it } from "vitest";
import { SECOND } from "../../../machine/kernel/time";
import { sharedCluster } from "../../../testing/harness/cluster-harness";
import { PageTerminal } from "../../../testing/harness/page-terminal";
import { valuesIn } from "../../../kubernetes/api/text/manifest";
import { workloadRequests } from "../../../cluster/bootstrap/addons";
import type { ClusterConfig } from "../../../cluster/commands";
import { PAGE_CLUSTER } from "../../../cluster/default-cluster";
import type { ManifestFile } from "../../../shared/contracts/manifests";
import { compareFileNames } from "../../../shared/text/compare-file-names";
import { FIRST_FOLDER, FIRST_FOLDER_STARTERS } from "../core/files/first-folder";
import { folderNameFault } from "../core/files/names";

const world = sharedCluster({ masters: 1, workers: 2, workload: PAGE_CLUSTER.workload });

function run(line: string): string {
  const typed = new PageTerminal(world().cluster, "test").type(line);
  typed.finish(120);
  expect(typed.code, typed.screen).toBe(0);
  return typed.out;
}

function write(folder: string, files: readonly ManifestFile[]): void {
  for (const { name, text } of files)
    world().do({ type: "write-file", path: `/root/${folder}/${name}`, text });
}

it("holds exactly the objects of the default workload", () => {
  const bodiesOf = (workload: ClusterConfig["workload"]): string[] =>
    workloadRequests({ ...PAGE_CLUSTER, workload }).map(({ body }) => JSON.stringify(body));
  const addons = bodiesOf("none");
  const created = bodiesOf(PAGE_CLUSTER.workload)
    .filter((body) => !addons.includes(body))
    .map((body): unknown => JSON.parse(body.replace('"namespace":"default",', "")));
  const written = FIRST_FOLDER.files.flatMap(({ text }) => valuesIn(text));
  expect(written.map((read) => read.ok && read.value)).toEqual(created);
});

it("lets no folder take the name of an entry in the workstation's home", () => {
  const names = run("ls -A1 ~").trim().split("\n");
  expect(names).toContain(".kube");
  expect(names.filter((name) => name !== "web" && folderNameFault(name) === undefined)).toEqual([]);
});

it("keeps the running preStop hook when applying a stored folder that has none", () => {
  const stored = FIRST_FOLDER_STARTERS.filter(({ text }) => !text.includes("preStop"));
  expect(stored).toHaveLength(1);
  write("web", stored);
  run("kubectl apply -f ~/web");
  expect(run("kubectl get deployment web -o jsonpath={..preStop.sleep.seconds}")).toBe("5");
});

it("starts no rollout when it is applied, and only scales after the first edit", () => {
  world().run(60 * SECOND);
  const pods = (): string[] => run("kubectl get pods -o name").trim().split("\n");
  const state = (): unknown => [
    pods(),
    run("kubectl get rs -o name; kubectl get service web -o jsonpath={.spec}"),
  ];
  const [before, firstPods] = [state(), pods()];
  write("web", FIRST_FOLDER.files);
  run("kubectl apply -f ~/web");
  world().run(10 * SECOND);
  expect(state()).toEqual(before);
  write(
    "web",
    FIRST_FOLDER.files.map(({ name, text }) => ({ name, text: text.replace("replicas: 3", "replicas: 5") })),
  );
  run("kubectl apply -f ~/web");
  world().run(10 * SECOND);
  expect(pods()).toHaveLength(5);
  expect(pods()).toEqual(expect.arrayContaining(firstPods));
});

it("sorts files as kubectl reads them", () => {
  const names = ["ü.yaml", "base.yaml", "base/z.yaml", "base-2.yaml", "Z.yaml", "10.yaml", "9.yaml"];
  const text = (index: number): string =>
    `{ apiVersion: v1, kind: ConfigMap, metadata: { name: f${index} } }`;
  write(
    "web/order",
    names.map((name, index) => ({ name, text: `# file\n${text(index)}\n` })),
  );
  expect(run("kubectl create -R -f ~/web/order --dry-run=client -o name").trim().split("\n")).toEqual(
    names.toSorted(compareFileNames).map((name) => `configmap/f${names.indexOf(name)}`),
  );
});
