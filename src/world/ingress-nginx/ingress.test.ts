import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { issue, makeAuthority } from "../../shared/pki/authorities";
import { NO_NAMES } from "../../shared/pki/names";
import { SECOND } from "../../machine/kernel/time";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const CONTROLLER =
  "src/world/ingress-nginx/sites/raw.githubusercontent.com/" +
  "kubernetes/ingress-nginx/deploy/static/provider/cloud/deploy.yaml";

describe("an ingress controller", () => {
  const world = new ClusterHarness({ masters: 1, workers: 2 });
  const operator = new Operator(world);
  const kubectl = (line: string): string => operator.type(`kubectl ${line}`).screen;

  it("serves Ingresses only after it is installed", () => {
    kubectl("create ingress shop --class=nginx --rule=shop.example/*=web:80 --rule=shop.example/api=api:80");
    expect(kubectl("get ingress shop")).toMatch(/shop +nginx +shop\.example +80 /);
    operator.apply(readFileSync(CONTROLLER, "utf8"));
    operator.until("kubectl get pods -n ingress-nginx", "1/1     Running");
    operator.until("kubectl get ingress shop", "203.0.");
  });

  it("routes by host and path", () => {
    const ip = /\d+\.\d+\.\d+\.\d+/.exec(kubectl("get ingress shop"))?.[0] ?? "";
    const ask = (path: string, more = ""): string =>
      operator.type(`curl -s ${more} http://${ip}${path}`).screen;
    expect(ask("/", "-H 'Host: shop.example'")).toMatch(/^web-.*kubarium\/web:1\.0/);
    expect(ask("/")).toContain("<title>404 Not Found</title>");
    expect(ask("/api", "-H 'Host: shop.example'")).toContain("<h1>503 Service Temporarily Unavailable</h1>");
    expect(kubectl("logs -n ingress-nginx deploy/ingress-nginx-controller")).toContain(
      '"GET / HTTP/1.1" 200',
    );
    expect(kubectl("describe ingress shop")).toContain("nginx-ingress-controller  Scheduled for sync");
  });

  it("serves the certificate from the Secret, or a self-signed default", () => {
    const ip = /\d+\.\d+\.\d+\.\d+/.exec(kubectl("get ingress shop"))?.[0] ?? "";
    const at = `--resolve safe.example:443:${ip} https://safe.example/`;
    kubectl("create ingress safe --class=nginx --rule=safe.example/*=web:80,tls=cert");
    world.run(5 * SECOND);
    expect(
      operator.type(`curl -s -o /dev/null -w '%{http_code}' -H 'Host: safe.example' http://${ip}/`).out,
    ).toBe("308");
    expect(operator.type(`curl -k ${at}`).out).toMatch(/^web-/);
    expect(operator.type(`curl ${at}`).err).toContain("SSL certificate problem");
    expect(kubectl("logs -n ingress-nginx deploy/ingress-nginx-controller")).toContain(
      'Error getting SSL certificate "default/cert": local SSL certificate default/cert was not found.',
    );
    const authority = makeAuthority("ours");
    const names = { ...NO_NAMES, dns: ["safe.example"] };
    const { certificate, key } = issue(authority, [["CN", "safe.example"]], ["server auth"], names);
    for (const [name, text] of Object.entries({ crt: certificate, key, ca: authority.certificate }))
      world.do({ type: "write-file", path: `/root/tls.${name}`, text });
    expect(kubectl("create secret tls cert --cert=tls.crt --key=tls.key")).toBe("secret/cert created\n");
    world.run(5 * SECOND);
    expect(operator.type(`curl --cacert tls.ca ${at}`).out).toMatch(/^web-/);
  });

  it("stops routing when scaled to zero", () => {
    const ip = /\d+\.\d+\.\d+\.\d+/.exec(kubectl("get ingress shop"))?.[0] ?? "";
    kubectl("scale -n ingress-nginx deploy/ingress-nginx-controller --replicas=0");
    world.run(60 * SECOND);
    expect(operator.type(`curl -sS -m 5 -H 'Host: shop.example' http://${ip}/`).code).not.toBe(0);
  });
});

it("serves DNS records for every type of Service", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
  const operator = new Operator(world);
  const run = (line: string): string => operator.type(line).screen;
  operator.apply(`apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{name: sql, port: 5432}]}
---
apiVersion: v1
kind: Service
metadata: {name: outside}
spec: {type: ExternalName, externalName: db.example.com}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: kubarium/web:1.0}]}
`);
  operator.until("kubectl get pods", "db-1   1/1     Running");
  run("kubectl run tools --image=nicolaka/netshoot -- sleep 3600");
  operator.until("kubectl get pods", "tools   1/1");
  const ask = (line: string): string => run(`kubectl exec tools -- ${line}`);
  const zone = "default.svc.cluster.local";
  expect(ask("nslookup outside")).toContain(`outside.${zone}\tcanonical name = db.example.com.\n`);
  expect(ask(`dig +short srv _sql._tcp.db.${zone}`).split("\n").sort()).toEqual([
    "",
    `0 50 5432 db-0.db.${zone}.`,
    `0 50 5432 db-1.db.${zone}.`,
  ]);
  const address = ask("dig +short +search db-0.db").trim();
  expect(address).toMatch(/^10\.244\./);
  expect(ask(`host ${address}`)).toContain(`domain name pointer db-0.db.${zone}.`);
  expect(ask("dig kubernetes.default.svc.cluster.local")).toContain("IN\tA\t10.96.0.1\n");
  expect(ask("host nobody")).toContain("Host nobody not found: 3(NXDOMAIN)\n");
});
