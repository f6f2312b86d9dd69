import { expect, it } from "vitest";
import { inspect } from "../../scene/inspection/inspect";
import { SceneBuilder } from "../../scene/scene-builder";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { PageTerminal, smallTerminal } from "../../testing/harness/page-terminal";

const route = (match: string, name: string): string => `
  - match: ${match}
    kind: Rule
    services: [{name: ${name}, port: 80}]`;

it("Traefik routes requests according to Ingresses and IngressRoutes", () => {
  const ask = smallTerminal();
  ask("helm repo add traefik https://traefik.github.io/charts; helm install traefik traefik/traefik --wait");
  for (const name of ["one", "two"])
    ask(
      `kubectl create deployment ${name} --image=hashicorp/http-echo --port=5678 -- /http-echo -text=${name}; ` +
        `kubectl expose deployment ${name} --port=80 --target-port=5678`,
    );
  ask("kubectl create ingress one --rule='one.example.com/*=one:80'");
  ask(`kubectl apply -f - <<'EOF'
apiVersion: traefik.io/v1alpha1
kind: IngressRoute
metadata: {name: two}
spec:
  entryPoints: [web]
  routes:${route("Host(`two.example.com`) && PathPrefix(`/api`)", "two")}${route("Host(`no.example.com`)", "gone")}
EOF`);
  ask("sleep 30; IP=$(kubectl get service traefik -o jsonpath='{.status.loadBalancer.ingress[0].ip}')");
  const get = (host: string, path = "/"): string =>
    ask(`curl -s -m 3 -H 'Host: ${host}.example.com' http://$IP${path}`);
  expect(get("one")).toBe("one\n");
  expect(get("two", "/api/x")).toBe("two\n");
  expect(get("two")).toBe("404 page not found\n");
  expect(get("two", "/apiary")).toBe("two\n");
  expect(get("no")).toBe("404 page not found\n");
  expect(ask("kubectl get ingress one -o jsonpath='{.status.loadBalancer.ingress[0].ip}'")).toBe(
    ask("echo -n $IP"),
  );

  const router = "--annotation traefik.ingress.kubernetes.io/router";
  ask(`kubectl create ingress a --rule='both.example.com/*=one:80' ${router}.entrypoints=websecure`);
  ask(`kubectl create ingress b --rule='both.example.com/*=two:80' ${router}.entrypoints=web`);
  ask(`kubectl create ingress c --rule='tls.example.com/*=one:80' ${router}.tls=true`);
  ask("kubectl create ingress d --rule='rest.example.com/api*=one:80' --default-backend=two:80; sleep 10");
  const getSecurely = (host: string): string =>
    ask(`curl -sk -m 3 -H 'Host: ${host}.example.com' https://$IP/`);
  expect([get("both"), getSecurely("both")]).toEqual(["two\n", "one\n"]);
  expect([get("tls"), getSecurely("tls")]).toEqual(["404 page not found\n", "one\n"]);
  expect([get("rest", "/api"), get("rest")]).toEqual(["one\n", "404 page not found\n"]);
  expect(get("rest", "/apiary")).toBe("one\n");

  const rules = ["*=one:80", "gone*=gone:80", "target*=two:5678", "empty*=empty:80"];
  ask(`kubectl create ingress e ${rules.map((rule) => `--rule='e.example.com/${rule}'`).join(" ")}`);
  ask("kubectl create service clusterip empty --tcp=80; sleep 10");
  expect(["/gone", "/target", "/empty"].map((path) => get("e", path))).toEqual([
    "one\n",
    "one\n",
    "no available server\n",
  ]);
  const log = ask("kubectl logs deployment/traefik");
  expect(log).toContain('error="service not found" ingress=e');
  expect(log).toContain('error="service port not found" ingress=e');
  expect(log).toContain('error="kubernetes service not found: default/gone" ingress=two');
});

const ALIASES = `kubectl apply -f - <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: alias}
spec: {type: ExternalName, externalName: one.default.svc.cluster.local, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: portless}
spec: {type: ExternalName, externalName: one.default.svc.cluster.local}
---
apiVersion: traefik.io/v1alpha1
kind: IngressRoute
metadata: {name: route}
spec:
  routes:${route("Host(`route.example`)", "portless")}
EOF`;

it("Traefik ignores a rule for an ExternalName Service, unless the rule's provider allows it", () => {
  const { cluster } = new ClusterHarness({ masters: 1, workers: 1, workload: "none", traffic: 0 });
  const terminal = new PageTerminal(cluster, "test");
  const ask = (line: string): string => {
    const typed = terminal.type(line);
    typed.finish(400);
    return typed.screen;
  };
  const install = (options: string): string =>
    ask(`helm upgrade --install traefik traefik/traefik --wait ${options}; sleep 40`);
  const get = (host: string, path = "/"): string => ask(`curl -s -m 3 -H 'Host: ${host}' http://$IP${path}`);
  const answers = (): string[] => [
    get("shop.example", "/a"),
    get("shop.example", "/p"),
    get("route.example"),
  ];
  const scenes = new SceneBuilder(cluster);
  const broken = (): string[] =>
    scenes
      .snapshot()
      .problems.flatMap(({ key, values }) =>
        key === "broken-backend" ? `${values.service}: ${values.missing}` : [],
      )
      .toSorted((a, b) => a.localeCompare(b));
  ask("helm repo add traefik https://traefik.github.io/charts");
  for (const name of ["one", "two"])
    ask(
      `kubectl create deployment ${name} --image=hashicorp/http-echo --port=5678 -- /http-echo -text=${name}; ` +
        `kubectl expose deployment ${name} --port=80 --target-port=5678`,
    );
  install("");
  ask(ALIASES);
  const rules = ["*=two:80", "a*=alias:80", "p*=portless:80"].map((rule) => `--rule='shop.example/${rule}'`);
  ask(`kubectl create ingress shop ${rules.join(" ")}`);
  ask("sleep 15; IP=$(kubectl get service traefik -o jsonpath='{.status.loadBalancer.ingress[0].ip}')");

  expect(answers()).toEqual(["two\n", "two\n", "404 page not found\n"]);
  expect(broken()).toEqual(["alias: option", "portless: option"]);
  const { reasons } = inspect(cluster, { kind: "service", id: "Ingress/default/shop" }).why;
  expect(reasons.map(({ key }) => key)).toEqual(["broken-backend", "broken-backend"]);
  const ingressHop = (path: string): unknown => {
    get("shop.example", path);
    return scenes.snapshot().lastTrace?.hops.find(({ kind }) => kind === "ingress");
  };
  expect(ingressHop("/a")).toMatchObject({ service: "default/two", ignoredService: "default/alias" });
  expect(ingressHop("/")).not.toHaveProperty("ignoredService");
  const log = ask("kubectl logs deployment/traefik");
  expect(log).toContain(
    'ERR Cannot create service error="externalName services not allowed: default/alias" ingress=shop ' +
      "namespace=default providerName=kubernetes serviceName=alias servicePort=&ServiceBackendPort{Name:,Number:80,}",
  );
  expect(log).toContain(
    'ERR error="externalName services not allowed: default/portless" ingress=route namespace=default ' +
      "providerName=kubernetescrd",
  );

  install("--set providers.kubernetesIngress.allowExternalNameServices=true");
  expect(answers()).toEqual(["one\n", "two\n", "404 page not found\n"]);
  expect(broken()).toEqual(["portless: port"]);
  expect(ask("kubectl logs deployment/traefik")).toContain('error="service port not found"');

  install("--set providers.kubernetesCRD.allowExternalNameServices=true");
  expect(answers()).toEqual(["two\n", "two\n", "one\n"]);

  install("--set 'additionalArguments={--providers.kubernetesIngress.allowexternalnameservices}'");
  expect(answers()).toEqual(["one\n", "two\n", "404 page not found\n"]);

  ask("kubectl create ingress more --rule='more.example/a*=one:80' --rule='more.example/t=one:5678'");
  install("--set providers.kubernetesIngress.strictPrefixMatching=true");
  expect([get("more.example", "/a/b"), get("more.example", "/ab")]).toEqual([
    "one\n",
    "404 page not found\n",
  ]);
  expect(broken()).toContain("one: port");
});
