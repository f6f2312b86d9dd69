/** The texts of cards and edges, shared by the view and its Mermaid export. */
import { trafficMessages } from "../../../i18n/traffic";
import type { TrafficEdge, TrafficNode, TrafficGraph } from "../../../../scene/traffic/types";

/** Adds the namespace to a name from outside the displayed one. */
export function nameOf(view: TrafficGraph, id: string): string {
  const node = view.nodes.find((candidate) => candidate.id === id);
  if (node === undefined) return id;
  if (node.role === "users") return trafficMessages().users;
  return node.namespace === "" || node.namespace === view.namespace
    ? node.name
    : `${node.name}.${node.namespace}`;
}

export function detailOf({ role, kind, ports = [] }: TrafficNode): string {
  if (role === "address") return trafficMessages().noService;
  return ports.length > 0 ? `${kind} · ${ports.join(", ")}` : kind;
}

export function rateOf({ total, perSecond }: TrafficEdge): string {
  const words = trafficMessages();
  return total === 0
    ? words.idle
    : words.rate(perSecond < 3 ? Math.round(perSecond * 10) / 10 : Math.round(perSecond));
}

/** The share of failed calls and their error, or nothing if none failed. */
export function failureLines({ total, failed, failure }: TrafficEdge): string[] {
  if (failure === undefined) return [];
  const words = trafficMessages();
  const percent = Math.min(99, Math.ceil((100 * failed) / total));
  return [
    failed === total ? words.allFail : words.someFail(percent),
    typeof failure === "number" ? `HTTP ${failure}` : words.failures[failure],
  ];
}
