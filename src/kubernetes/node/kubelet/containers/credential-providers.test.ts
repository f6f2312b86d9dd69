import { expect, it } from "vitest";
import { matchesImage } from "./credential-providers";

it.each([
  ["*.dkr.ecr.*.amazonaws.com", "1.dkr.ecr.eu-west-1.amazonaws.com/app", true],
  ["*.io", "registry.k8s.io/pause", false],
  ["app*.k8s.io", "apps.k8s.io/x", true],
  ["a*b*a.io", "aba.io/x", true],
  ["ab*ba.io", "aba.io/x", false],
  ["registry.io:8080/path", "registry.io:8080/path/app", true],
  ["registry.io:8080/path", "registry.io:8080/other", false],
  ["registry.io", "registry.io:8080/app", false],
])("%s for %s: %s", (pattern, image, matches) => {
  expect(matchesImage(pattern, image)).toBe(matches);
});
