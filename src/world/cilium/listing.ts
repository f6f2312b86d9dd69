/** Formats a policy as Cilium's agent lists it, with label sources and selector namespaces. */
import type { Custom } from "../kit/operands";
import { at, compareText, isRecord, listIn, recordsIn, textIn } from "../kit/shared";
import { isOfNamespaces, NAMESPACE } from "./policies";

const sourced = (key: string): string => (key.includes(":") ? key : `any:${key}`);

/** @param home the policy's namespace */
function selectorOf(selector: unknown, home: string | undefined): object {
  const equal = at(selector, "matchLabels");
  const labels = Object.entries(isRecord(equal) ? equal : {}).map(
    ([key, value]) => [sourced(key), value] as const,
  );
  const terms = recordsIn(at(selector, "matchExpressions")).map((term) => ({
    ...term,
    key: sourced(textIn(term, "key")),
  }));
  const keys = [...labels.map(([key]) => key), ...terms.map(({ key }) => key)];
  const isWider = keys.some((key) => key.startsWith("reserved:") || isOfNamespaces(key.replace(/^\w+:/, "")));
  if (home !== undefined && !isWider) labels.push([`k8s:${NAMESPACE}`, home]);
  return {
    ...(labels.length > 0 && {
      matchLabels: Object.fromEntries(labels.toSorted(([a], [b]) => compareText(a, b))),
    }),
    ...(terms.length > 0 && { matchExpressions: terms }),
  };
}

function listed(value: unknown, home: string | undefined, key = ""): unknown {
  if (Array.isArray(value)) return value.map((one) => listed(one, home, key));
  if (!isRecord(value)) return value;
  if (/^(?:endpointSelector|(?:from|to)Endpoints)$/.test(key)) return selectorOf(value, home);
  if (key === "nodeSelector") return selectorOf(value, undefined);
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, listed(one, home, name)]));
}

export function listedRules(policy: Custom): readonly object[] {
  const { name, namespace, uid } = policy.metadata;
  const kind = namespace === undefined ? "CiliumClusterwideNetworkPolicy" : "CiliumNetworkPolicy";
  const origin = Object.entries({ "derived-from": kind, name, namespace, uid })
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => ({ key: `io.cilium.k8s.policy.${key}`, value, source: "k8s" }));
  return recordsIn([policy.spec, ...listIn(at(policy, "specs"))]).map((spec) => {
    const { endpointSelector, labels, description, ...rest } = recordsIn([listed(spec, namespace)])[0] ?? {};
    return { endpointSelector, ...rest, labels: [...origin, ...listIn(labels)], description };
  });
}
