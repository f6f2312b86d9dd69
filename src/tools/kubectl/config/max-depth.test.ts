import { expect, it } from "vitest";
import { parseKubeconfig } from "./kubeconfig";

it.each(["[".repeat(300), "&a [*a]"])("rejects a kubeconfig that is nested too deeply", (deep) => {
  expect(() => parseKubeconfig(`users: ${deep}`, "config")).toThrow("yaml: exceeded max depth");
});
