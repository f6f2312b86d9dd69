import { describe, expect, it } from "vitest";
import { smallTerminal } from "../../testing/harness/page-terminal";

const apply = (text: string): string => `kubectl apply -f - <<'EOF'\n${text}\nEOF`;

const webhook = (kind: string, service: string, more = ""): string => `
apiVersion: admissionregistration.k8s.io/v1
kind: ${kind}WebhookConfiguration
metadata: {name: hooks}
webhooks:
- name: hook.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: ${service}}
  rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
  ${more}`;

describe("a webhook", () => {
  const run = smallTerminal();
  const service = "{namespace: default, name: gone, path: /x}";
  const failed =
    'Error from server (InternalError): Internal error occurred: failed calling webhook "hook.example.com": ' +
    'failed to call webhook: Post "https://gone.default.svc:443/x?timeout=10s": ';

  it("blocks only matching requests when it is unreachable", () => {
    run(apply(webhook("Validating", service)));
    expect(run("kubectl run a --image=nginx")).toBe(`${failed}service "gone" not found\n`);
    expect(run("kubectl create configmap a")).toBe("configmap/a created\n");
    run("kubectl create service clusterip gone --tcp=443");
    expect(run("kubectl run a --image=nginx")).toBe(`${failed}no endpoints available for service "gone"\n`);
  });

  it("is skipped according to its objectSelector and failurePolicy", () => {
    run(apply(webhook("Validating", service, "objectSelector: {matchLabels: {seen: 'yes'}}")));
    expect(run("kubectl run a --image=nginx")).toBe("pod/a created\n");
    expect(run("kubectl run b --image=nginx -l seen=yes")).toContain("no endpoints");
    run(apply(webhook("Validating", service, "failurePolicy: Ignore")));
    expect(run("kubectl run b --image=nginx -l seen=yes")).toBe("pod/b created\n");
  });
});
