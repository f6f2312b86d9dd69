import { describe, expect, it } from "vitest";
import type { ConfigMap } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { KubectlStation } from "../../testing/harness/kubectl";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import {
  fetchUrl,
  parseUrl,
  type HttpOptions,
  type HttpOutcome,
  type Url,
} from "../../machine/userland/network/http";

const PODS = "https://kubernetes.default.svc/api/v1/namespaces/default/pods";
const ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";
const DNS = {
  servers: ["10.96.0.10"],
  searches: ["default.svc.cluster.local", "svc.cluster.local", "cluster.local"],
  ndots: 5,
};

/** Fetches a URL from inside a `web` pod. */
function fetchFromPod(
  world: ClusterHarness,
  url: string,
  token = "",
  options: Partial<HttpOptions> = {},
): HttpOutcome {
  const pod = [...world.cluster.recorded.pods.values()].find((p) => p.metadata.labels?.["app"] === "web");
  const host = world.cluster.kernel.network.host(pod?.spec.nodeName ?? "");
  const process = host.processes.get(`${pod?.metadata.name}/web`);
  if (process === undefined) throw new Error("no pod of web runs");
  const request = {
    url: parseUrl(url) as Url,
    headers: token === "" ? {} : { authorization: `Bearer ${token}` },
  };
  const names = { hosts: () => "127.0.0.1 localhost", dns: DNS };
  let outcome: HttpOutcome | undefined;
  world.cluster.kernel.external(() => {
    const thread = process.spawn("ask", fetchUrl(process, request, { names, timeout: 0, ...options }));
    thread.done.addWaiter({ settled: () => (outcome = thread.done.value) });
  });
  world.until(`an answer to ${url}`, () => outcome !== undefined);
  return outcome as HttpOutcome;
}

describe("from inside a pod", () => {
  const world = new ClusterHarness({ masters: 1 });
  const json = { "content-type": "application/json" };

  it("the API is reachable by DNS name, and authorizes the token's account by its roles", () => {
    const station = new KubectlStation(world);
    const read = (file: string): string => station.run(`exec deploy/web -- cat ${ACCOUNT}/${file}`).out;
    const trust = read("ca.crt");
    const token = read("token");
    expect(fetchFromPod(world, PODS)).toMatchObject({ ok: false, failure: "untrusted" });
    expect(fetchFromPod(world, PODS, "", { trust })).toMatchObject({ status: 403 });
    const refused = fetchFromPod(world, PODS, token, { trust });
    expect(refused).toMatchObject({ status: 403 });
    expect(refused.ok && refused.body).toContain(
      'User \\"system:serviceaccount:default:default\\" cannot list',
    );
    world.request({
      method: "POST",
      path: "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings",
      headers: json,
      body: {
        apiVersion: "rbac.authorization.k8s.io/v1",
        kind: "RoleBinding",
        metadata: { name: "view" },
        roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "view" },
        subjects: [{ kind: "ServiceAccount", name: "default", namespace: "default" }],
      },
    });
    world.run(1 * SECOND);
    expect(fetchFromPod(world, PODS, token, { trust })).toMatchObject({ status: 200 });
  });

  it("DNS follows the CoreDNS ConfigMap once the change reaches its pods", () => {
    expect(fetchFromPod(world, "http://shop.example.com:8080")).toMatchObject({ failure: "unknown-host" });
    const path = "/api/v1/namespaces/kube-system/configmaps/coredns";
    const { data } = world.get(path).body as ConfigMap;
    const web = "web.default.svc.cluster.local";
    const corefile = data?.["Corefile"]?.replace("ready", `ready\n    rewrite name shop.example.com ${web}`);
    const headers = { "content-type": "application/merge-patch+json" };
    world.request({ method: "PATCH", path, headers, body: { data: { Corefile: corefile } } });
    world.run(150 * SECOND);
    expect(fetchFromPod(world, "http://shop.example.com")).toMatchObject({ status: 200 });
  });

  it("a lookup without CoreDNS fails with no-dns, not unknown-host", () => {
    expect(fetchFromPod(world, "http://nobody")).toMatchObject({ failure: "unknown-host" });
    const path = "/apis/apps/v1/namespaces/kube-system/deployments/coredns/scale";
    const headers = { "content-type": "application/merge-patch+json" };
    world.request({ method: "PATCH", path, headers, body: { spec: { replicas: 0 } } });
    world.run(40 * SECOND);
    expect(fetchFromPod(world, "http://web")).toMatchObject({ failure: "no-dns" });
  });
});
