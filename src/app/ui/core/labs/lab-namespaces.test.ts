import { expect, it } from "vitest";
import { loadLab } from "../../../../testing/labs/lab-suite";
import { labNamespaces } from "./lab-namespaces";

const lab = await loadLab("networking");
const PODS = ["kube-system", "edge", "backend", "default"].map((namespace) => ({ namespace }));

const withSolution = (...texts: readonly string[]): typeof lab => ({
  ...lab,
  tasks: lab.tasks.map((task) => ({
    ...task,
    solution: texts.map((text, at) => ({ name: `${at}.yaml`, text })),
  })),
});

it("shows the namespaces in which the student writes objects", () => {
  expect(labNamespaces(lab, PODS)).toBe("default,backend");
  const shop = withSolution("kind: Namespace", "{ kind: Pod, metadata: { namespace: shop } }", "[", "text");
  expect(labNamespaces(shop, PODS)).toBe("shop");
});

it("shows the namespaces of the provided pods if the lab has no solutions", () => {
  expect(labNamespaces(withSolution(), PODS)).toBe("default,backend,edge");
});
