import { expect, it } from "vitest";
import { solutionOf } from "../../app/lessons/format/lab";
import { loadLab, messageOf } from "./lab-suite";
import { configMap, labWith, object, yaml } from "./submission-fixtures";

const WEB = { podSelector: { matchLabels: { app: "web" } } };
const CLIENT = { podSelector: { matchLabels: { run: "client" } } };
const HTTP = { ports: [{ port: 80 }] };
const ACCEPTS = "web accepts only client:80";
const CALLS = "client calls only web:80, *:53";
const PASSES = /^$/;

const policy = (name: string, spec: object): string =>
  `${yaml(object("networking.k8s.io/v1", "NetworkPolicy", name, { spec }))}---\n`;
const from = (...peers: readonly object[]): string =>
  policy("in", { ...WEB, ingress: [{ from: peers, ...HTTP }] });
const egress = (...rules: readonly object[]): string => policy("out", { ...CLIENT, egress: rules });
const matching = (key: string, operator: string, ...values: readonly string[]): object => ({
  matchExpressions: [{ key, operator, values }],
});
const MARKED = yaml({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name: "default", labels: { a: "b" } },
});

const CASES: Readonly<
  Record<string, readonly [restriction: string, files: string, message: string | RegExp]>
> = {
  "a second value of a label": [
    ACCEPTS,
    from({ podSelector: matching("run", "In", "client", "debug") }),
    /run=debug in the namespace default, on port 80.*ingress\[0\]/,
  ],
  "a range with exceptions": [
    ACCEPTS,
    from(CLIENT, { ipBlock: { cidr: "172.16.0.0/16", except: ["172.16.0.0/17", "172.16.192.0/18"] } }),
    "172.16.128.1",
  ],
  "a range of UDP ports": [CALLS, egress({ ports: [{ protocol: "UDP", port: 53, endPort: 54 }] }), "54/UDP"],
  "a namespace that is selected by a marker": [
    ACCEPTS,
    from({ ...CLIENT, namespaceSelector: matching("a", "Exists") }) + MARKED,
    PASSES,
  ],
  "a label that no namespace has": [
    ACCEPTS,
    from({ ...CLIENT, namespaceSelector: matching("a", "In", "b", "c") }) + MARKED,
    "a new namespace with a=c",
  ],
  "an empty namespace": [
    ACCEPTS,
    from({ ...CLIENT, namespaceSelector: { matchLabels: { team: "a" } } }),
    "in the namespace shop",
  ],
  "any value of a pod's label": [ACCEPTS, from({ podSelector: matching("run", "Exists") }), "run=any-value"],
  "an IPv6 range": [CALLS, egress({ to: [{ ipBlock: { cidr: "2001:db8::/32" } }] }), "2001:db8:0:0:0:0:0:1"],
  "ports that the other end closes": [CALLS, egress({ to: [WEB] }) + from(CLIENT), PASSES],
  "a Service's address": [CALLS, egress({ to: [{ ipBlock: { cidr: "10.96.0.10/32" } }] }), PASSES],
  "the named port of DNS": [CALLS, egress({ ports: [{ protocol: "UDP", port: "dns" }] }), PASSES],
  "another replica of the workload itself": [ACCEPTS, from(CLIENT, WEB), "a new pod with app=web"],
  "no policy": [ACCEPTS, yaml(configMap("mine")), "No NetworkPolicy in the namespace default selects"],
  "a missing workload": ["db accepts only client", from(CLIENT), "needs a ready pod of db"],
};

for (const [name, [restriction, files, message]] of Object.entries(CASES))
  it(`decides on ${name}`, async () => {
    expect(await messageOf(labWith(`- Nobody else \`${restriction}\``), "task", files)).toMatch(message);
  });

it("tries the hosts and paths of an IngressRoute", async () => {
  const lab = await loadLab("networking");
  const match = "Host(`admin.example`) && PathPrefix(`/staff`)";
  const spec = { routes: [{ kind: "Rule", match, services: [{ name: "web", port: 80 }] }] };
  const text = yaml(object("traefik.io/v1alpha1", "IngressRoute", "admin", { spec }));
  expect(await messageOf(lab, "ingress", [...solutionOf(lab), { name: "admin.yaml", text }])).toContain(
    "admin.example/staff reached",
  );
});

it.each([
  ["web accepts only client:http", "wrong-condition"],
  ["web serves only shop.example", "wrong-condition"],
  ["web serves only shop.example at {address}", "unknown-placeholder"],
])("refuses a lab with %s", (restriction, problem) => {
  expect(() => labWith(`- Nobody else \`${restriction}\``)).toThrow(problem);
});
