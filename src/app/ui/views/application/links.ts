/** Decides which lines are drawn, and the state of each. */
import { denialReason } from "../../../i18n/policy-denial";
import { applicationMessages } from "../../../i18n/application";
import type { ApplicationNode, CallEdge } from "../../../../scene/application/types";
import type { Problem } from "../../../../scene/model/problems";
import { workloadIdOf } from "../shared/focus";
import { isGhost } from "../shared/kit/pod-state";
import { notesOf } from "./card-content";
import type { Card, Link, Note, Tier } from "./drawing";
import { podErrorsOf } from "./pod-errors";
import { endpointsOf, targetOf, workloadsBehind, type Sources } from "./sources";

/** Users count as blocked only once the nodes have dropped their packets. */
const denialOf = ({ hidesReasons, scene }: Sources, call: CallEdge | undefined): CallEdge["denial"] =>
  hidesReasons || (call?.from === "users" && scene.traffic.shutOutBy.length === 0) ? undefined : call?.denial;

export function denialNotes(sources: Sources, call: CallEdge): Note[] {
  const denial = denialOf(sources, call);
  if (denial === undefined) return [];
  const [namespace = "", name = ""] = denial.policy.split("/");
  const reason = call.from === "users" && "ip" in denial ? "" : denialReason(denial);
  const text = `${applicationMessages().blockedBy(name)} ${reason}`.trim();
  return [{ text, state: "blocked", check: { kind: "NetworkPolicy", namespace, name, field: denial.field } }];
}

/** The Service for which the users' ingress controller returns an error, because it has no endpoint. */
function emptyBackendOf(sources: Sources): string | undefined {
  const { nodes, edges, scene } = sources;
  const { service = "" } = scene.traffic;
  const call = edges.find(
    ({ from, state, failure }) => from === "users" && state === "failing" && Number(failure) >= 500,
  );
  const id = `Service/${service}`;
  const node = nodes.get(id);
  const isEmpty =
    node &&
    !node.aliasOf &&
    !scene.services[service]?.readyEndpoints &&
    endpointsOf(sources, node).length === 0;
  return isEmpty && nodes.get(call?.to ?? "")?.rules?.some(({ to }) => to === id) ? id : undefined;
}

/** True if the call is refused by only some pods of its Service: those of a workload that it should not select. */
export const isPartlyRefused = ({ to, failure, denial }: CallEdge, links: readonly Problem[] = []): boolean =>
  failure === "refused" &&
  denial === undefined &&
  links.some(
    ({ key, values, link }) => key === "closed-port" && values.cause === "others-listen" && link?.from === to,
  );

/** True if a later line shows the failure: that of an ExternalName, of a route's rule, or to a pod. */
function failsBehind(sources: Sources, call: CallEdge, target: string): boolean {
  const node = sources.nodes.get(target);
  if (node?.aliasOf) return sources.nodes.has(node.aliasOf) && call.failure !== "no-dns";
  if (node?.role === "route") return call.from === "users" && emptyBackendOf(sources) !== undefined;
  if (isPartlyRefused(call, sources.broken.get(target))) return true;
  return typeof call.failure === "number" && Boolean(node?.selects?.length) && podErrorsOf(call).length > 0;
}

/** A call that only passes on a later error is not broken itself. */
function callLink(sources: Sources, from: string, to: string, call: CallEdge | undefined): Link {
  const { state = "idle" } = call ?? {};
  const failure = denialOf(sources, call) ? "blocked" : "broken";
  return {
    from,
    to,
    call,
    meaning: "request",
    state:
      state === "idle"
        ? "idle"
        : call && state === "failing" && !failsBehind(sources, call, to)
          ? failure
          : "ok",
    isSucceeding: state === "ok" || state === "recovered",
  };
}

const isLookup = (problem: Problem): problem is Problem<"wrong-namespace" | "unknown-host"> =>
  problem.key === "wrong-namespace" || problem.key === "unknown-host";

/** The broken link that explains why a workload's call fails. */
export const isAboutCall = (problem: Problem, { to }: CallEdge): boolean =>
  isLookup(problem) ? to === `address/${problem.values.host}` : to === problem.link?.to;

function workloadCalls(sources: Sources, id: string): Link[] {
  return sources.edges
    .filter(({ from }) => from === id)
    .map((call) => ({
      ...callLink(sources, id, call.to, call),
      notes: [
        ...notesOf(sources.broken.get(id)?.filter((problem) => isAboutCall(problem, call))),
        ...denialNotes(sources, call),
      ],
    }));
}

function usersLinks(sources: Sources, entries: readonly Card[]): Link[] {
  const { entry, isEntryClosed, edges } = sources;
  if (entry === undefined) return [];
  if (isEntryClosed) return [{ from: "users", to: entry, meaning: "request", state: "broken" }];
  const last = callLink(
    sources,
    "users",
    entry,
    edges.find(({ from }) => from === "users"),
  );
  if (!entries.some(({ role }) => role === "balancer")) return [last];
  const first: Link = { ...last, to: "balancer", state: last.state === "idle" ? "idle" : "ok" };
  return [first, { ...last, from: "balancer" }];
}

function ruleLinks(sources: Sources, { id, rules = [] }: Card): Link[] {
  const problems = sources.broken.get(id) ?? [];
  const isIgnored = problems.some(({ key }) => key === "no-controller");
  return rules.flatMap(({ to, port, percent }, rule): Link[] => {
    if (to === undefined || !sources.nodes.has(to)) return [];
    const call = sources.edges.find((edge) => edge.from === id && edge.to === to && edge.rule === rule);
    const isOfRule = ({ key, values, link }: Problem): boolean =>
      key === "broken-backend" &&
      link?.to === to &&
      (values.missing !== "port" || values.servicePort === port);
    const isBroken =
      isIgnored || problems.some(isOfRule) || (id === sources.entry && to === emptyBackendOf(sources));
    const link = { ...callLink(sources, id, to, call), rule, percent };
    return [isBroken ? { ...link, state: "broken", isSucceeding: false } : link];
  });
}

/** The pods accepted the connection, whatever they responded. */
const reachesPods = ({ total, failed, failure }: CallEdge): boolean =>
  total > failed || (total > 0 && (typeof failure === "number" || failure === "timeout"));

const callsTo = ({ edges }: Sources, id: string): CallEdge[] =>
  edges.filter(({ to, onward }) => to === id || onward?.includes(id));

function aliasLink(sources: Sources, from: string, to: string): Link {
  const [busiest] = callsTo(sources, from).sort((a, b) => b.failed - a.failed || b.total - a.total);
  const call = busiest?.failure === "no-dns" ? undefined : busiest;
  const link: Link = { ...callLink(sources, from, to, call), call: undefined, isAlias: true };
  return sources.broken.has(from) ? { ...link, state: "broken", isSucceeding: false } : link;
}

/** While pods return errors, each line shows the results of its own pod. */
function stateAtPod(calls: readonly CallEdge[], uid: string): Partial<Link> {
  if (calls.flatMap(podErrorsOf).length === 0) return {};
  const call = calls.find((one) => podErrorsOf(one).some(({ pod }) => pod === uid));
  if (call) return { state: "broken", isSucceeding: false, isPodError: true, call };
  const own = calls.flatMap(({ results = [] }) => results).filter(({ pod }) => pod === uid);
  return own.length === 0
    ? { state: "idle", isSucceeding: false }
    : { isSucceeding: own.some(({ failure }) => !failure) };
}

function podLinks(sources: Sources, front: ApplicationNode, tier: Tier): Link[] {
  const ends = { from: front.id, to: tier.key };
  const endpoints = new Set(front.kind === "Service" ? endpointsOf(sources, front) : []);
  const calls = callsTo(sources, front.id);
  const call = calls.find(({ total }) => total > 0) ?? calls[0];
  // The line stays green for a port that works, beside the note on another.
  const usesOtherPort =
    (front.ports?.length ?? 0) > 1 &&
    calls.some(({ total }) => total > 0) &&
    calls.every(({ failed }) => failed === 0);
  const isBroken =
    !usesOtherPort && sources.broken.get(front.id)?.some((one) => targetOf(one) === tier.key) === true;
  const state = isBroken ? "broken" : calls.some(reachesPods) ? "ok" : "idle";
  const isSucceeding = state === "ok" && calls.some(({ total, failed }) => total > failed);
  const links = tier.pods.flatMap((drawn): Link[] => {
    if (!drawn || drawn.isGone || !endpoints.has(drawn.pod.uid)) return [];
    const link = { ...ends, pod: drawn.pod.uid, meaning: "request", call } as const;
    // The Service still lists a pod whose machine has failed, and sends connections there.
    return [
      isGhost(drawn.pod, sources.truth)
        ? { ...link, state: "broken" }
        : { ...link, state, isSucceeding, ...(!isBroken && stateAtPod(calls, link.pod)) },
    ];
  });
  if (links.length > 0) return links;
  const servesHiddenPods = sources.pods.get(tier.key)?.some(({ uid }) => endpoints.has(uid));
  return servesHiddenPods
    ? [{ ...ends, meaning: "request", state, isSucceeding, call }]
    : [{ ...ends, meaning: "refers", state: isBroken ? "broken" : "idle" }];
}

function usedLinks({ nodes }: Sources, tier: Tier, card: Card): Link[] {
  const ends = { from: tier.key, to: card.key };
  const use = nodes.get(tier.key)?.uses?.find(({ id }) => id === card.id);
  const state = card.notes.length > 0 ? "broken" : "idle";
  const links = tier.pods.flatMap((drawn): Link[] => {
    if (!drawn || drawn.isGone || !use?.pods?.includes(drawn.pod.uid)) return [];
    if (card.node !== undefined && card.node !== drawn.pod.node) return [];
    const { uid: pod, phase } = drawn.pod;
    const isMounted = use.storage !== undefined && phase === "Running";
    return [
      isMounted
        ? { ...ends, pod, meaning: "mounts", state: "ok" }
        : { ...ends, pod, meaning: "refers", state },
    ];
  });
  return links.length > 0 ? links : [{ ...ends, meaning: "refers", state }];
}

/** An EndpointSlice lists a pod that the selector no longer matches until its controller has updated it. */
function servedTiers(sources: Sources, front: ApplicationNode): string[] {
  if (front.kind !== "Service") return [];
  return endpointsOf(sources, front).map((uid) => workloadIdOf(sources.scene, uid));
}

export function linksOf(sources: Sources, entries: readonly Card[], tiers: readonly Tier[]): Link[] {
  const byKey = new Map(tiers.map((tier) => [tier.key, tier]));
  const frontLinks = ({ id, change }: Card): Link[] => {
    const node = sources.nodes.get(id);
    if (node === undefined || change === "gone") return [];
    if (node.aliasOf) return sources.nodes.has(node.aliasOf) ? [aliasLink(sources, id, node.aliasOf)] : [];
    return [...new Set([...workloadsBehind(sources, node), ...servedTiers(sources, node)])].flatMap((to) => {
      const tier = byKey.get(to);
      return tier ? podLinks(sources, node, tier) : [];
    });
  };
  return [
    ...usersLinks(sources, entries),
    ...entries.flatMap((card) => (card.change === "gone" ? [] : ruleLinks(sources, card))),
    ...tiers.flatMap((tier) => [
      ...tier.fronts.flatMap(frontLinks),
      ...tier.used.flatMap((card) => usedLinks(sources, tier, card)),
      ...workloadCalls(sources, tier.key),
    ]),
  ];
}
