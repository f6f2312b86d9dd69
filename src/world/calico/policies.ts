/** Translates Calico NetworkPolicies and GlobalNetworkPolicies, as a single tier. */
import { objectKey, type PluginPolicy, type PluginRule, type Pod } from "../kit/api";
import { definitionOf } from "../kit/custom-kinds";
import {
  addressesOf,
  labelsOfNamespace,
  rangesOf,
  type Plugin,
  type PolicyInputs,
} from "../kit/network-plugin";
import { numberAt, type Custom } from "../kit/operands";
import { at, compareText, listIn, recordsIn, textIn, textsIn } from "../kit/shared";
import { calicoSelector } from "./selector";

const PREFIX = "projectcalico.org";
/** The `order` that Calico assigns to Kubernetes NetworkPolicies. */
const OF_KUBERNETES = 1000;

/** Builds a pod predicate from the selectors of a policy or rule endpoint. `home` is the policy's namespace. */
function chosen(by: unknown, home: string | undefined, world: PolicyInputs): (pod: Pod) => boolean {
  const [byPod, byNamespace] = [textIn(by, "selector"), textIn(by, "namespaceSelector")];
  const [ofPod, ofNamespace] = [calicoSelector(byPod), calicoSelector(byNamespace)];
  const accounts = textsIn(at(by, "serviceAccounts.names"));
  return (pod) => {
    const { namespace, labels } = pod.metadata;
    const account = pod.spec.serviceAccountName ?? "";
    if (byNamespace === "" && (home ?? namespace) !== namespace) return false;
    const own = { ...labels, [`${PREFIX}/namespace`]: namespace, [`${PREFIX}/serviceaccount`]: account };
    return (
      (accounts.length === 0 || accounts.includes(account)) &&
      ofPod?.(own) === true &&
      ofNamespace?.({ ...labelsOfNamespace(pod, world), [`${PREFIX}/name`]: namespace }) === true
    );
  };
}

const namesPods = (end: unknown): boolean =>
  ["selector", "namespaceSelector", "serviceAccounts"].some((field) => at(end, field) !== undefined);

function rulesOf(
  { metadata, spec }: Custom,
  way: PluginPolicy["way"],
  pod: Pod,
  world: PolicyInputs,
): PluginRule[] {
  return recordsIn(at(spec, way.toLowerCase())).flatMap((rule) => {
    const { source, destination, action } = rule;
    const [near, far] = way === "Ingress" ? [destination, source] : [source, destination];
    if (action === "Log" || (namesPods(near) && !chosen(near, metadata.namespace, world)(pod))) return [];
    const nets = textsIn(at(far, "nets"));
    const within = namesPods(far)
      ? addressesOf(world.pods.filter(chosen(far, metadata.namespace, world)))
      : nets.length > 0
        ? nets
        : ["0.0.0.0/0"];
    const ports = listIn(at(destination, "ports"));
    return {
      // `Pass` falls through to the namespace's profile, which allows all traffic.
      allows: action !== "Deny",
      peers: [{ within, except: textsIn(at(far, "notNets")) }],
      protocol: textIn(rule, "protocol") || undefined,
      ports: ports.length === 0 ? undefined : ports.flatMap((port) => rangesOf(port, world.pods)),
    };
  });
}

function waysOf({ spec }: Custom): readonly PluginPolicy["way"][] {
  const types = textsIn(at(spec, "types"));
  const has = (way: string): boolean => listIn(at(spec, way.toLowerCase())).length > 0;
  return (["Ingress", "Egress"] as const).filter((way) =>
    types.length > 0 ? types.includes(way) : has(way) || (way === "Ingress" && !has("Egress")),
  );
}

const orderOf = ({ spec }: Custom): number => numberAt(spec, "order", Number.MAX_SAFE_INTEGER);

export const CALICO: Plugin = {
  kinds: [
    definitionOf(`${PREFIX}/v3`, "NetworkPolicy", "networkpolicies", true),
    definitionOf(`${PREFIX}/v3`, "GlobalNetworkPolicy", "globalnetworkpolicies"),
  ],
  translate: (policies, pod, world) =>
    policies
      .filter(({ metadata, spec }) => chosen(spec, metadata.namespace, world)(pod))
      .sort((a, b) => orderOf(a) - orderOf(b) || compareText(a.metadata.name, b.metadata.name))
      .flatMap((policy) =>
        waysOf(policy).map((way) => ({
          name: objectKey(policy),
          pod: objectKey(pod),
          way,
          isEarly: orderOf(policy) < OF_KUBERNETES,
          rules: rulesOf(policy, way, pod, world),
        })),
      ),
};
