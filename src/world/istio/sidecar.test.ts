import { expect, it } from "vitest";
import { smallTerminal } from "../../testing/harness/page-terminal";

const WEBHOOK = `
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: hooks}
webhooks:
- name: hook.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: istio-system, name: istiod, path: /inject}}
  rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
  namespaceSelector: {matchLabels: {istio-injection: enabled}}`;

it("injects the sidecar only in namespaces that enable injection", () => {
  const ask = smallTerminal();
  ask("kubectl create namespace istio-system");
  ask(
    "kubectl create deployment istiod -n istio-system --image=docker.io/istio/pilot:1.28.0 --port=15017 && " +
      "kubectl expose deployment istiod -n istio-system --port=443 --target-port=15017 && " +
      "kubectl rollout status deployment istiod -n istio-system",
  );
  ask(`kubectl apply -f - <<'EOF'${WEBHOOK}\nEOF`);
  ask("kubectl create namespace mesh && kubectl label namespace mesh istio-injection=enabled");
  ask("kubectl run web --image=nginx -n mesh; kubectl run web --image=nginx");
  // This istiod sends no configuration, so its proxies wait.
  expect(ask("sleep 20; kubectl get pod web -n mesh --no-headers")).toMatch(/^web +0\/2 +Init:1\/2 +0 /);
  expect(ask("kubectl get pod web --no-headers")).toMatch(/^web +1\/1 +Running +0 /);
  const image = "kubectl get pod web -n mesh -o jsonpath='{.spec.initContainers[1].image}'";
  expect(ask(image)).toBe("docker.io/istio/proxyv2:1.28.0");
});
