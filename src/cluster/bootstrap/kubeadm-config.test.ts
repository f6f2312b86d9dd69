import { expect, it } from "vitest";
import { recordsIn } from "../../shared/data/record";
import { readYaml } from "../../kubernetes/api/text/yaml";
import { toYaml } from "../../tools/kubectl/print/yaml";
import { kubeadmConfig } from "./kubeadm-config";
import { kubeProxy } from "./proxy-addon";
import { defaultClusterNetwork } from "../topology";

it("formats ConfigMap YAML exactly as kubectl does", () => {
  const network = defaultClusterNetwork(1);
  const bodies = recordsIn([...kubeadmConfig(network), ...kubeProxy(network)].map(({ body }) => body));
  const files = bodies.flatMap(({ data }) => Object.values(data ?? {}).map(String));
  expect(files).toHaveLength(5);
  for (const file of files) {
    const read = readYaml(file);
    expect(read.ok && toYaml(read.value)).toBe(file);
  }
});
