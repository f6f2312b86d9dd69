import { expect, it } from "vitest";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { scan } from "./vulnerabilities";

const terminal = new PageTerminal(new ClusterHarness({ masters: 1, workers: 1, traffic: 0 }).cluster, "test");
function ask(line: string) {
  const typed = terminal.type(line);
  typed.finish(60);
  return typed;
}

it.each([
  "centos:7",
  "golang:1.10",
  "vulnerables/web-dvwa",
  "ubuntu:18.04",
  "busybox:1.28",
  "debian:jessie",
  "somebody/nginx:1.28",
  "nginx@sha256:0123",
  "registry.k8s.io/etcd:3.3.10",
  "aquasec/kube-bench",
  "constructor:1",
])("has no data for %s", (image) => {
  expect(scan(image)).toBeUndefined();
});

it.each(["nginx:alpine", "docker.io/library/nginx:1.19", "registry.k8s.io/kube-proxy:v1.30.0"])(
  "has a sample for %s",
  (image) => {
    expect(scan(image)?.packages.size).toBeGreaterThan(0);
  },
);

it.each([
  "trivy image -q",
  "trivy image -q -f json",
  "trivy image -f cyclonedx",
  "trivy image -f spdx-json",
  "bom generate --image",
  "bom generate --format json --image",
])("%s labels its output as a sample, both on the terminal and in the file", (command) => {
  expect(ask(`${command} nginx:1.19 -o report`).err).toContain("teaching sample");
  expect(ask("cat report").out).toContain("teaching sample");
  const { out } = ask(`${command} centos:7`);
  expect(out).toContain("not known");
  expect(out).not.toMatch(/debian|libc6|Clean|│ +0 /);
});

it("never reports an unknown image as clean", () => {
  expect(ask("trivy image -s CRITICAL --exit-code 3 centos:7 > report; echo $?").out).toBe("3\n");
  const { out } = ask("kubectl run old --image=centos:7; trivy k8s --report summary");
  expect(out).toMatch(/Pod\/old +│ +\? /);
  expect(out).toContain("teaching sample");
});
