import { expect, it } from "vitest";
import { smallTerminal } from "../../testing/harness/page-terminal";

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
  expect(get("no")).toBe("no available server\n");
  expect(ask("kubectl get ingress one -o jsonpath='{.status.loadBalancer.ingress[0].ip}'")).toBe(
    ask("echo -n $IP"),
  );
});
