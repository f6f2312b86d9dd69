import { describe, expect, it } from "vitest";
import type { NetworkPolicy, Pod } from "../../api/types";
import { blockingPolicies, type Contact, type PolicyDirection } from "./evaluate";

type Spec = NetworkPolicy["spec"];

const NAMESPACES: Readonly<Record<string, Record<string, string>>> = {
  default: { "kubernetes.io/metadata.name": "default" },
  prod: { "kubernetes.io/metadata.name": "prod", stage: "prod" },
};

function pod(labels: Record<string, string>, namespace = "default", spec: object = {}): Pod {
  const containers = [
    {
      name: "main",
      ports: [
        { name: "http", containerPort: 8080 },
        { containerPort: 53, protocol: "UDP" },
      ],
    },
  ];
  return { metadata: { name: "x", namespace, labels }, spec: { containers, ...spec } } as unknown as Pod;
}

function policy(spec: Partial<Spec>, namespace = "default", name = "p"): NetworkPolicy {
  const whole = { podSelector: {}, policyTypes: ["Ingress", "Egress"], ...spec };
  return { metadata: { name, namespace }, spec: whole } as unknown as NetworkPolicy;
}

const WEB = pod({ app: "web" });
const CLIENT = pod({ app: "client" });
const IN_PROD = pod({ app: "client" }, "prod");
const OUTSIDE = "203.0.113.9";

/** A connection between `web` and somebody: to `web`, or from it. */
function contact(way: PolicyDirection, peer: Pod | undefined, parts: Partial<Contact> = {}): Contact {
  return { way, pod: WEB, peer, ip: peer ? "10.244.1.7" : OUTSIDE, protocol: "TCP", port: 8080, ...parts };
}

const passes = (policies: readonly NetworkPolicy[], one: Contact): boolean =>
  blockingPolicies(policies, one, (namespace) => NAMESPACES[namespace]) === undefined;

const from = (...peers: object[]): Partial<Spec> => ({ ingress: [{ from: peers }] }) as Partial<Spec>;
const ports = (...list: object[]): Partial<Spec> => ({ ingress: [{ ports: list }] }) as Partial<Spec>;
const client = { podSelector: { matchLabels: { app: "client" } } };
const prod = { namespaceSelector: { matchLabels: { stage: "prod" } } };
const block = (cidr: string, ...except: string[]): object => ({ ipBlock: { cidr, except } });

describe("who may come in", () => {
  it.each<[string, Partial<Spec>, boolean, boolean, boolean]>([
    // From a pod of the namespace, one of another, and somebody outside.
    ["nobody, without rules", {}, false, false, false],
    ["nobody, with an empty list of rules", { ingress: [] }, false, false, false],
    ["everybody, by an empty rule", { ingress: [{}] }, true, true, true],
    ["everybody, by empty lists", { ingress: [{ from: [], ports: [] }] }, true, true, true],
    ["pods by label, in this namespace alone", from(client), true, false, false],
    [
      "no pod that has other labels",
      from({ podSelector: { matchLabels: { app: "x" } } }),
      false,
      false,
      false,
    ],
    ["all pods of this namespace", from({ podSelector: {} }), true, false, false],
    ["all pods of other namespaces by label", from(prod), false, true, false],
    ["pods of all namespaces", from({ namespaceSelector: {} }), true, true, false],
    ["pods by both selectors in one entry", from({ ...client, ...prod }), false, true, false],
    ["pods by either of two entries", from(client, prod), true, true, false],
    ["addresses", from(block("203.0.113.0/24")), false, false, true],
    ["addresses but for some", from(block("0.0.0.0/0", "10.0.0.0/8")), false, false, true],
    ["addresses of pods as well", from(block("10.244.0.0/16")), true, true, false],
    ["nobody by a block of the other family", from(block("::/0")), false, false, false],
    [
      "expressions",
      from({ podSelector: { matchExpressions: [{ key: "app", operator: "In", values: ["client", "b"] }] } }),
      true,
      false,
      false,
    ],
  ])("%s", (_what, spec, near, far, outside) => {
    const judged = [CLIENT, IN_PROD, undefined].map((peer) =>
      passes([policy(spec)], contact("Ingress", peer)),
    );
    expect(judged).toEqual([near, far, outside]);
  });

  it.each<[string, Partial<Spec>, boolean]>([
    ["a port", ports({ port: 8080 }), true],
    ["another port", ports({ port: 80 }), false],
    ["a port's name", ports({ port: "http" }), true],
    ["a name that the pod does not have", ports({ port: "https" }), false],
    ["a range", ports({ port: 8000, endPort: 8080 }), true],
    ["a range that ends before", ports({ port: 8000, endPort: 8079 }), false],
    ["a protocol without ports", ports({ protocol: "TCP" }), true],
    ["another protocol", ports({ protocol: "UDP", port: 8080 }), false],
    ["one of several", ports({ port: 1 }, { port: 8080 }), true],
    ["a port, but not to them", { ingress: [{ ports: [{ port: 8080 }], from: [prod] }] }, false],
  ])("by %s", (_what, spec, expected) => {
    expect(passes([policy(spec)], contact("Ingress", CLIENT))).toBe(expected);
  });
});

describe("which pods are isolated", () => {
  it.each<[string, NetworkPolicy, boolean]>([
    ["those that are selected", policy({ podSelector: { matchLabels: { app: "web" } } }), false],
    ["no others", policy({ podSelector: { matchLabels: { app: "db" } } }), true],
    ["none of other namespaces", policy({}, "prod"), true],
    ["not in a direction that is not named", policy({ policyTypes: ["Egress"] }), true],
  ])("%s", (_what, one, expected) => {
    expect(passes([one], contact("Ingress", CLIENT))).toBe(expected);
  });

  it("none on the network of its node", () => {
    const inHost = pod({ app: "web" }, "default", { hostNetwork: true });
    expect(passes([policy({})], contact("Ingress", CLIENT, { pod: inHost }))).toBe(true);
  });

  it("adds up what several policies allow, and names them all when none does", () => {
    const deny = policy({}, "default", "deny");
    const allow = policy(from(client), "default", "allow");
    expect(passes([deny, allow], contact("Ingress", CLIENT))).toBe(true);
    expect(blockingPolicies([deny, allow], contact("Ingress", undefined), () => undefined)).toEqual([
      deny,
      allow,
    ]);
  });
});

describe("who may go out", () => {
  const egress = (rule: object): Partial<Spec> => ({ egress: [rule] }) as Partial<Spec>;

  it.each<[string, Partial<Spec>, Partial<Contact>, boolean]>([
    ["nobody, without rules", {}, {}, false],
    ["to pods by label", egress({ to: [client] }), {}, true],
    ["to a port that the other pod has a name for", egress({ ports: [{ port: "http" }] }), {}, true],
    [
      "not to a name outside, where nobody has names",
      egress({ ports: [{ port: "http" }] }),
      { peer: undefined },
      false,
    ],
    [
      "to name servers",
      egress({ ports: [{ port: 53, protocol: "UDP" }] }),
      { port: 53, protocol: "UDP" },
      true,
    ],
    [
      "not to name servers by TCP's port",
      egress({ ports: [{ port: 53 }] }),
      { port: 53, protocol: "UDP" },
      false,
    ],
  ])("%s", (_what, spec, parts, expected) => {
    expect(passes([policy(spec)], contact("Egress", CLIENT, parts))).toBe(expected);
  });
});
