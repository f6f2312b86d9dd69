/** Tests kuberc defaults and aliases. */
import { beforeAll, expect, it } from "vitest";
import { KubectlStation } from "../../../testing/harness/kubectl";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";

const FILE = "/home/operator/.kube/kuberc";
let station: KubectlStation;
beforeAll(() => {
  station = new KubectlStation(new ClusterHarness({ masters: 1, workers: 2, cloud: false }));
});

const names = (line: string, env = {}): string => station.run(line, { env }).out;

it("saves and applies defaults and aliases", () => {
  expect(names("kuberc view")).toBe(
    `kuberc file not found at ${FILE}\n` +
      "Would you like to generate a default kuberc file with recommended options? (y/N): ",
  );
  expect(names("kuberc set --section defaults --command get --option output=name")).toBe(`Updated ${FILE}\n`);
  expect(names("get nodes")).toBe("node/master-1\nnode/worker-1\nnode/worker-2\n");
  expect(names("get nodes -o jsonpath={.items[0].metadata.name}")).toBe("master-1");
  expect(names("get nodes", { KUBERC: "off" })).toMatch(/^NAME /);
  const again = station.run("kuberc set --section defaults --command get --option output=wide");
  expect(again.err).toBe('error: defaults for command "get" already exist, use --overwrite to replace\n');
  const alias =
    "kuberc set --section aliases --name getn --command get --prependarg nodes --option output=name";
  expect(names(alias)).toBe(`Updated ${FILE}\n`);
  expect(names("getn worker-1")).toBe("node/worker-1\n");
  expect(names("getn worker-1 -o jsonpath={.metadata.name}")).toBe("worker-1");
  expect(names("kuberc view")).toBe(station.files.get(FILE));
  expect(names("kuberc view -o json")).toMatch(/^\{\n {4}"kind": "Preference",\n {4}"apiVersion": /);
});

it("rejects invalid preferences", () => {
  station.files.set("/home/operator/rc", "apiVersion: v1\nkind: Pod\n");
  const stderrOf = (line: string): string => station.run(line).err;
  expect(stderrOf("get nodes --kuberc=rc")).toBe(
    "error occurred while applying preferences kuberc error kuberc: no valid preferences found in rc, use --v=5 to " +
      "see details\n",
  );
  expect(stderrOf("kuberc set --section frob")).toBe(
    'error: --section must be "defaults", "aliases", or "credentialplugin", got: frob\n',
  );
});
