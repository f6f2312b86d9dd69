/** Cilium: the operator creates the CRDs, the agent enforces policies, and `cilium-dbg` shows the agent's state. */
import { plain } from "../kit/responses";
import {
  fitsRule,
  namespaces,
  networkPolicies,
  pods,
  selectsPod,
  type ApiObject,
  type PluginPolicy,
  type ResourceDefinition,
} from "../kit/api";
import type { RestClient } from "../kit/client";
import { define } from "../kit/custom-kinds";
import type { Host, Task } from "../kit/kernel";
import { hasAddress, syncFirewallRules } from "../kit/network-plugin";
import { httpGuards, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { compareText, compileExpression, ExpressionError, longHash } from "../kit/shared";
import { inColumns } from "../kit/shell";
import { listedRules } from "./listing";
import { CILIUM, identityOf } from "./policies";

export function* ciliumOperator(client: RestClient): Task {
  for (const def of CILIUM.kinds)
    yield* define(client, def, { shortNames: [def.namespaced ? "cnp" : "ccnp"] });
}

/** An invalid regular expression matches nothing. */
function isWholly(expression: string, text: string): boolean {
  try {
    return compileExpression(`^(?:${expression})$`).test(text);
  } catch (e) {
    if (e instanceof ExpressionError) return false;
    throw e;
  }
}

/** Denies a request if every rule that allows its connection has L7 rules that do not match it. */
function refusal(
  policies: readonly PluginPolicy[],
  asked: ProgramRequest,
  { context, process }: Call,
): ProgramResponse | undefined {
  if (asked.ip === process.host.ip || asked.ip === process.ip) return undefined;
  const key = `${context.sandbox.namespace}/${context.sandbox.name}`;
  const fitting = policies
    .filter(({ pod, way }) => pod === key && way === "Ingress")
    .flatMap(({ rules }) => rules)
    .filter((rule) => fitsRule(rule, { ip: asked.ip, protocol: "TCP", port: asked.port }));
  const isLetIn = fitting.some(
    ({ http }) =>
      http?.some(({ method, path }) => isWholly(method, asked.method) && isWholly(path, asked.text)) ?? true,
  );
  return isLetIn || fitting.length === 0 ? undefined : plain("Access denied\r\n", 403);
}

/** Each agent's policy revision counter. */
const revisions = new WeakMap<Host, number>();

export function ciliumAgent(client: RestClient): Task {
  const { process } = client;
  let revision = 1;
  revisions.set(process.host, revision);
  return syncFirewallRules(
    client,
    CILIUM,
    (policies) =>
      httpGuards.set(process.host, (asked, call) =>
        process.alive ? refusal(policies, asked, call) : undefined,
      ),
    () => revisions.set(process.host, ++revision),
  );
}

/** Hashes a string to a number in the specified range. */
const numberOf = (text: string, first: number, count: number): string =>
  String(first + (Number.parseInt(longHash(text, 1), 16) % count));

/** `cilium-dbg endpoint list`, `cilium-dbg policy get` */
export function* ciliumDbg(client: RestClient, { words, out, err, process }: Call): Task<number> {
  const command = words.slice(1).join(" ");
  if (command !== "endpoint list" && command !== "policy get") {
    err(`${words[0]}: of its commands the simulation has "endpoint list" and "policy get"\n`);
    return 1;
  }
  const all = function* <T extends ApiObject>(def: ResourceDefinition<T>): Task<readonly T[]> {
    const found = yield* client.list(def, undefined);
    return found.ok ? found.value.items : [];
  };
  const world = {
    pods: (yield* all(pods)).filter(hasAddress),
    namespaces: yield* all(namespaces),
    nodes: [],
  };
  const plainOnes = yield* all(networkPolicies);
  const own = [];
  for (const def of CILIUM.kinds) own.push(...(yield* all(def)));
  if (command === "policy get") {
    if (plainOnes.length > 0)
      err("NetworkPolicies are obeyed, but the simulation lists only Cilium's own kinds\n");
    out(`${JSON.stringify(own.flatMap(listedRules), undefined, 2)}\n`);
    out(`Revision: ${revisions.get(process.host) ?? 1}\n`);
    return 0;
  }
  const rows = [
    [
      "ENDPOINT",
      "POLICY (ingress)",
      "POLICY (egress)",
      "IDENTITY",
      "LABELS (source:key[=value])",
      "IPv6",
      "IPv4",
      "STATUS",
    ],
    ["", "ENFORCEMENT", "ENFORCEMENT"],
    [numberOf(process.host.name, 1, 4000), "Disabled", "Disabled", "1", "reserved:host", "", "", "ready"],
  ];
  for (const pod of world.pods.filter(({ spec }) => spec.nodeName === process.host.name)) {
    const ways = new Set([
      ...CILIUM.translate(own, pod, world).map(({ way }) => way),
      ...plainOnes.filter((one) => selectsPod(one, pod)).flatMap(({ spec }) => spec.policyTypes ?? []),
    ]);
    const labels = [...identityOf(pod, world)]
      .filter(([key]) => key !== "pod-template-hash")
      .map(([key, value]) => `k8s:${key}=${value}`)
      .sort(compareText);
    const [first = "", ...more] = labels;
    const enforced = ["Ingress", "Egress"].map((way) => (ways.has(way) ? "Enabled" : "Disabled"));
    const [id, identity] = [numberOf(pod.metadata.uid, 1, 4000), numberOf(labels.join(), 256, 65_000)];
    rows.push([id, ...enforced, identity, first, "", pod.status.podIP ?? "", "ready"]);
    rows.push(...more.map((label) => ["", "", "", "", label]));
  }
  out(
    inColumns(
      rows.map((row) => row.map((cell) => `${cell}  `)),
      1,
      new Set(rows[0]?.keys()),
    ),
  );
  return 0;
}
