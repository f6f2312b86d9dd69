import { expect, it } from "vitest";
import { engineOf, enginePackages, isOfEngine } from "./engine.mjs";

it("counts what decides how a run goes, and nothing else", () => {
  const files = [
    "src/sim/kernel/rng.ts",
    "src/shared/own.ts",
    ".ci/schema-facts.txt",
    "src/world/istio/images.ts",
    "src/world/kubernetes-docs/sites/kubernetes.io/examples/pods/simple-pod.yaml",
    "src/sim/kernel/rng.test.ts",
    "src/sim/kernel/README.md",
    "src/sim/testing/world.ts",
    "src/ui/app/app.ts",
  ];
  expect(files.filter(isOfEngine)).toEqual(files.slice(0, 5));
});

it("gives equal sources the same id, however their lines end", () => {
  const id = engineOf([["a", "one\ntwo\n"]]);
  expect(id).toMatch(/^[0-9a-f]{12}$/);
  expect(engineOf([["a", "one\r\ntwo\r\n"]])).toBe(id);
  expect(engineOf([["a", "one\ntwo"]])).not.toBe(id);
  expect(engineOf([["b", "one\ntwo\n"]])).not.toBe(id);
});

it("counts the packages that the simulation may import, and not those of its tests or of the page", () => {
  const names = enginePackages();
  for (const name of ["@prometheus-io/lezer-promql", "@kubernetes/client-node", "re2js", "yaml"])
    expect(names).toContain(name);
  for (const name of ["vitest", "fast-check", "react", "virtual:"]) expect(names).not.toContain(name);
});
