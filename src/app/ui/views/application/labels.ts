/** The texts of names and calls, shared by the picture, its headline and its Mermaid export. */
import { applicationMessages } from "../../../i18n/application";
import type {
  ApplicationGraph,
  ApplicationNode,
  CallEdge,
  RouteRule,
} from "../../../../scene/application/types";
import { own } from "../../../../shared/data/own";
import { baseName } from "../../../../shared/text/path";
import type { Card } from "./drawing";

/** Adds the namespace to a name from outside the displayed one. */
export function nameOf(graph: ApplicationGraph, { role, namespace, name }: ApplicationNode): string {
  if (role === "users") return applicationMessages().users;
  return namespace === "" || namespace === graph.namespace ? name : `${name}.${namespace}`;
}

export function nameOfId(graph: ApplicationGraph, id: string): string {
  const node = graph.nodes.find((candidate) => candidate.id === id);
  return node ? nameOf(graph, node) : id;
}

/** The longest kinds are shortened. */
export const kindOf = ({ kind }: Pick<Card, "kind">): string =>
  own(applicationMessages().kinds, kind) ?? kind;

export const titleOf = ({ kind, name, namespace }: Card): string =>
  `${kind} ${name}${namespace ? `.${namespace}` : ""}`.trim();

export const ruleTarget = ({ to, percent }: Pick<RouteRule, "to" | "percent">): string =>
  `${percent === undefined ? "" : `${percent}% `}${to === undefined ? "" : `→ ${baseName(to)}`}`;

export function rateOf({ total, perSecond }: CallEdge): string {
  const words = applicationMessages();
  return total === 0
    ? words.idle
    : words.rate(perSecond < 3 ? Math.round(perSecond * 10) / 10 : Math.round(perSecond));
}

/** Beside the users' last responses, only a share of those is a figure. */
function shareOf(edge: CallEdge): string {
  const words = applicationMessages();
  const { total, failed } = edge.ofResponses?.failed ? edge.ofResponses : edge;
  if (failed === total) return words.allFail;
  if (edge.ofResponses?.failed === 0) return words.partlyFail;
  return words.someFail(Math.min(99, Math.ceil((100 * failed) / total)));
}

/** The share of failed calls and their error, or "" if none failed. */
export function failureOf(edge: CallEdge): string {
  const { failure, usesNodeDns } = edge;
  if (failure === undefined) return "";
  const words = applicationMessages();
  const error =
    typeof failure === "number" ? `HTTP ${failure}` : words.failures[usesNodeDns ? "unknown-host" : failure];
  return `${shareOf(edge)} · ${error}`;
}

export const callText = (call: CallEdge): string =>
  [rateOf(call), failureOf(call)].filter(Boolean).join(" · ");
