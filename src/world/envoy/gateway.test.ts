import texts from "virtual:sites";
import { describe, expect, it } from "vitest";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const EG = "https://github.com/envoyproxy/gateway/releases/download/v1.6.0";
const ROUTE = `apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: split}
spec:
  parentRefs: [{name: eg}]
  hostnames: [split.example]
  rules:
  - matches: [{path: {type: PathPrefix, value: /old}}]
    filters:
    - type: URLRewrite
      urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /new}}
    backendRefs: [{name: backend, port: 3000}]
  - matches: [{path: {type: PathPrefix, value: /missing}}]
    backendRefs: [{name: nobody, port: 80}]
  - matches: [{headers: [{name: version, value: two}]}]
    backendRefs: [{name: web, port: 80}]
`;

const SECOND_GATEWAY = `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: second}
spec:
  gatewayClassName: eg
  listeners: [{name: http, protocol: HTTP, port: 8080}]
`;

describe("Gateway API controller", () => {
  const world = new ClusterHarness({ masters: 1, workers: 2 });
  const operator = new Operator(world);
  const run = (line: string): string => operator.type(line).screen;

  it("installs from the quickstart manifests and creates a proxy for each Gateway", () => {
    expect(Object.keys(texts)).toContain("github.com/envoyproxy/gateway/releases/quickstart.yaml");
    expect(operator.type(`kubectl apply --server-side -f ${EG}/install.yaml`)).toMatchObject({ code: 0 });
    run(
      "kubectl wait --timeout=5m -n envoy-gateway-system deployment/envoy-gateway --for=condition=Available",
    );
    expect(operator.type(`kubectl apply -f ${EG}/quickstart.yaml`)).toMatchObject({ code: 0 });
    operator.until("kubectl get gateway eg", "True");
    expect(run("kubectl get gatewayclass")).toMatch(
      /eg +gateway\.envoyproxy\.io\/gatewayclass-controller +True/,
    );
    expect(run("kubectl get pods -n envoy-gateway-system")).toMatch(/envoy-default-eg-\S+ +1\/1 +Running/);
  });

  it("routes by host, path and headers", () => {
    run("export GATEWAY_HOST=$(kubectl get gateway/eg -o jsonpath='{.status.addresses[0].value}')");
    const ask = (host: string, path: string, more = ""): string =>
      run(`curl -s ${more} -w '%{http_code}' -H 'Host: ${host}' http://$GATEWAY_HOST${path}`);
    operator.until("curl -s -H 'Host: www.example.com' http://$GATEWAY_HOST/get", '"path": "/get"');
    expect(ask("other.example", "/get")).toBe("404");
    operator.apply(ROUTE);
    world.run(3_000_000);
    expect(ask("split.example", "/old/a?b=c")).toContain('"path": "/new/a"');
    expect(ask("split.example", "/missing")).toBe("500");
    expect(ask("split.example", "/", "-H 'version: two'")).toMatch(/^web-.*200$/s);
    expect(ask("split.example", "/")).toBe("404");
    expect(run("kubectl describe httproute split")).toMatch(/Reason: +BackendNotFound/);
  });

  it("retries failed writes", () => {
    run("kubectl delete clusterrolebinding eg-gateway-helm-envoy-gateway-rolebinding");
    operator.apply(SECOND_GATEWAY);
    world.run(20_000_000);
    expect(run("kubectl get gateway second")).not.toMatch("True");
    run(`kubectl apply --server-side -f ${EG}/install.yaml`);
    operator.until("kubectl get gateway second", "True");
  });

  it("deletes the proxy when its Gateway is deleted", () => {
    run("kubectl delete gateway eg second");
    const left = operator.until("kubectl get svc -n envoy-gateway-system -o name | wc -l", "1");
    expect(left.trim()).toBe("1");
  });
});
