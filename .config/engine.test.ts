import { expect, it } from "vitest";
import { hashSources, enginePackages, isEngineFile } from "./engine.mjs";

it("includes only files that affect a run", () => {
  const files = [
    "src/machine/kernel/rng.ts",
    "src/shared/data/own.ts",
    ".config/schema-facts.txt",
    "src/world/istio/images.ts",
    "src/world/kubernetes-docs/sites/kubernetes.io/examples/pods/simple-pod.yaml",
    "src/machine/kernel/rng.test.ts",
    "src/machine/kernel/README.md",
    "src/testing/harness/cluster-harness.ts",
    "src/app/ui/app/app.ts",
  ];
  expect(files.filter(isEngineFile)).toEqual(files.slice(0, 5));
});

it("hashes equal sources alike, regardless of line endings", () => {
  const id = hashSources([["a", "one\ntwo\n"]]);
  expect(id).toMatch(/^[0-9a-f]{12}$/);
  expect(hashSources([["a", "one\r\ntwo\r\n"]])).toBe(id);
  expect(hashSources([["a", "one\ntwo"]])).not.toBe(id);
  expect(hashSources([["b", "one\ntwo\n"]])).not.toBe(id);
});

it("includes the simulation's packages, but not those of tests or the UI", () => {
  const names = enginePackages();
  for (const name of ["@prometheus-io/lezer-promql", "@kubernetes/client-node", "re2js", "yaml"])
    expect(names).toContain(name);
  for (const name of ["vitest", "fast-check", "react", "virtual:"]) expect(names).not.toContain(name);
});
