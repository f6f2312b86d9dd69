import { expect, it } from "vitest";
import { smallTerminal } from "../../testing/harness/page-terminal";

const SITE = "https://raw.githubusercontent.com/metallb/metallb/v0.15.3/config/manifests/metallb-native.yaml";
const object = (kind: string, spec: string): string =>
  `kubectl apply -f - <<EOF\n{apiVersion: metallb.io/v1beta1, kind: ${kind}, metadata: {name: a, ` +
  `namespace: metallb-system}, spec: ${spec}}\nEOF`;

it("assigns pool addresses to Services, and makes advertised addresses reachable", () => {
  const ask = smallTerminal({ cloud: false });
  ask(`kubectl apply -f ${SITE}`);
  ask("kubectl wait -n metallb-system --for=condition=ready pod --selector=app=metallb --timeout=90s");
  ask(
    "kubectl create deployment web --image=nginx --port=80; kubectl expose deployment web --type=LoadBalancer",
  );
  expect(ask("sleep 8; kubectl describe service web")).toContain("AllocationFailed");
  ask(object("IPAddressPool", "{addresses: [192.168.1.240/30]}"));
  expect(ask("sleep 6; kubectl get service web")).toContain("192.168.1.240");
  expect(ask("curl -m 3 192.168.1.240")).toContain("timed out");
  ask(object("L2Advertisement", "{ipAddressPools: [a]}"));
  expect(ask("sleep 6; curl -m 3 192.168.1.240")).toContain("Welcome to nginx");
});
