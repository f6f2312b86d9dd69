/** Adds selectors to the drawn cards, and to the pods the labels that those selectors depend on. */
import { at, isRecord, textIn } from "../../shared/data/record";
import { compareText } from "../../shared/text/compare";
import { controllerOf } from "../../kubernetes/api/objects/meta";
import { compileLabelSelector } from "../../kubernetes/api/requests/selector";
import type { ApiObject, LabelSelector } from "../../kubernetes/api/types";
import type { Folded } from "./fold";
import type { NamespaceGraph } from "./graph";
import { listAt } from "./references";
import { referenceSelectorOf, workloadSelectorOf } from "./selectors";
import { isKind } from "./stored";
import type { Card, Chip } from "./types";

/** Labels that Kubernetes computes, to distinguish the pods of one revision or Job from those of another. */
const GENERATED_KEYS: ReadonlySet<string> = new Set([
  "pod-template-hash",
  "controller-revision-hash",
  "pod-template-generation",
  "batch.kubernetes.io/controller-uid",
  "controller-uid",
]);

const MAX_CLIENTS = 3;

interface DrawnSelector {
  readonly selector: LabelSelector;
  /** The generated keys that exclude no pod from this selector. */
  readonly redundant: readonly string[];
  readonly pods: readonly ApiObject[];
  readonly clients: readonly LabelSelector[];
  /** A workload creates the pods that it selects, so having none is no mismatch. */
  readonly isOfWorkload: boolean;
}

const keysOf = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector): string[] => [
  ...Object.keys(matchLabels),
  ...matchExpressions.map(({ key }) => key),
];

const isWritten = (key: string): boolean => !GENERATED_KEYS.has(key);

/** The keys by which a NetworkPolicy's rules select the pods at the other end of a connection. */
function peerKeysOf(policy: ApiObject): string[] {
  const rules = [...listAt(policy, "spec.ingress"), ...listAt(policy, "spec.egress")];
  return rules
    .flatMap((rule) => [...listAt(rule, "from"), ...listAt(rule, "to")])
    .flatMap((peer) => {
      const labels = at(peer, "podSelector.matchLabels");
      const expressions = listAt(peer, "podSelector.matchExpressions");
      return [
        ...(isRecord(labels) ? Object.keys(labels) : []),
        ...expressions.map((one) => textIn(one, "key")),
      ];
    });
}

function usedKeysOf(object: ApiObject): string[] {
  if (object.kind === "Pod") return [];
  return [
    ...keysOf(workloadSelectorOf(object) ?? {}).filter(isWritten),
    ...keysOf(referenceSelectorOf(object) ?? {}),
    ...(isKind(object, "NetworkPolicy") ? peerKeysOf(object) : []),
  ];
}

/** Empty unless the policy's clients are a few sets of labels in its own namespace, since a part would mislead. */
function clientSelectorsOf(policy: ApiObject): readonly LabelSelector[] {
  if (!isKind(policy, "NetworkPolicy") || !policy.spec.policyTypes?.includes("Ingress")) return [];
  // A rule without peers allows every client.
  const peers = (policy.spec.ingress ?? []).flatMap(({ from = [] }) => (from.length > 0 ? from : [{}]));
  const selectors = peers.flatMap(({ podSelector = {}, namespaceSelector }) =>
    !namespaceSelector && keysOf(podSelector).length > 0 ? podSelector : [],
  );
  const distinct = new Map(selectors.map((one) => [compileLabelSelector(one).toString(), one]));
  return selectors.length === peers.length && distinct.size <= MAX_CLIENTS ? [...distinct.values()] : [];
}

const chipOf = (key: string, text: string): Chip => (isWritten(key) ? { text } : { text, generated: true });

/** Written labels come first, since a card may have no space for all. */
const byImportance = (a: Chip, b: Chip): number =>
  Number(a.generated ?? false) - Number(b.generated ?? false) ||
  Number(b.matches ?? false) - Number(a.matches ?? false) ||
  compareText(a.text, b.text);

class Labeler {
  readonly #graph: NamespaceGraph;
  readonly #usedKeys: ReadonlySet<string>;
  readonly #selectors = new Map<string, DrawnSelector>();
  /** By label key, the pods that a drawn selector with that key matches. */
  readonly #matched = new Map<string, Set<ApiObject>>();
  /** By generated key, the pods for which it decides whether a drawn selector matches. */
  readonly #decided = new Map<string, Set<ApiObject>>();
  /** By pod UID, the card of a group of squares. */
  readonly #groups: Folded["groups"];

  constructor(graph: NamespaceGraph, cards: readonly Card[], groups: Folded["groups"]) {
    this.#graph = graph;
    this.#groups = groups;
    this.#usedKeys = new Set([...graph.objects.values()].flatMap(usedKeysOf));
    for (const { id, role } of cards) {
      const object = role === "pod" ? undefined : graph.objects.get(id);
      if (object) this.#addSelector(id, object);
    }
  }

  #addSelector(id: string, object: ApiObject): void {
    const ofWorkload = workloadSelectorOf(object);
    const selector = ofWorkload ?? referenceSelectorOf(object);
    if (!selector) return;
    const pods = this.#graph.pods.matching(selector);
    const labels = Object.entries(selector.matchLabels ?? {});
    const generated = ofWorkload ? labels.flatMap(([key]) => (isWritten(key) ? [] : key)) : [];
    const keys = keysOf(selector);
    for (const key of keys) addPods(this.#matched, key, pods);
    const matchLabels = Object.fromEntries(labels.filter(([key]) => isWritten(key)));
    // A Job has no other requirement. Testing every pod for each Job would take quadratic time.
    const isOnlyTerm = generated.length === keys.length;
    const candidates =
      isOnlyTerm || generated.length === 0 ? pods : this.#graph.pods.matching({ ...selector, matchLabels });
    const decides = isOnlyTerm || candidates.length > pods.length;
    if (decides) for (const key of generated) addPods(this.#decided, key, candidates);
    this.#selectors.set(id, {
      selector,
      redundant: decides ? [] : generated,
      pods,
      clients: clientSelectorsOf(object),
      isOfWorkload: ofWorkload !== undefined,
    });
  }

  #shows(pod: ApiObject, key: string): boolean {
    if (this.#usedKeys.has(key)) return true;
    // The labels of a pod without a controller determine which controller would adopt it.
    return isWritten(key) ? !controllerOf(pod) : this.#decided.get(key)?.has(pod) === true;
  }

  #labelsOf(pods: readonly ApiObject[]): Chip[] {
    const tallies = new Map<string, { readonly chip: Chip; count: number }>();
    for (const pod of pods) {
      for (const [key, value] of Object.entries(pod.metadata.labels ?? {})) {
        if (!this.#shows(pod, key)) continue;
        const matches = this.#matched.get(key)?.has(pod) === true;
        const id = `${key}=${value} ${matches}`;
        const tally = tallies.get(id);
        if (tally) tally.count++;
        else
          tallies.set(id, {
            chip: { ...chipOf(key, `${key}=${value}`), ...(matches && { matches }) },
            count: 1,
          });
      }
    }
    return [...tallies.values()]
      .map(({ chip, count }) => (count < pods.length ? { ...chip, count } : chip))
      .sort((a, b) => (b.count ?? pods.length) - (a.count ?? pods.length) || byImportance(a, b));
  }

  #termsOf({ selector, redundant, pods, isOfWorkload }: Omit<DrawnSelector, "clients">): Chip[] {
    const isShown = (key: string): boolean =>
      !redundant.includes(key) || pods.some((pod) => this.#shows(pod, key));
    const tested = (chip: Chip, term: LabelSelector): Chip =>
      isOfWorkload || pods.length > 0 || this.#graph.pods.matching(term).length > 0
        ? chip
        : { ...chip, unmet: true };
    return [
      ...Object.entries(selector.matchLabels ?? {}).flatMap(([key, value]) =>
        isShown(key) ? tested(chipOf(key, `${key}=${value}`), { matchLabels: { [key]: value } }) : [],
      ),
      ...(selector.matchExpressions ?? []).map((one) => {
        const term = { matchExpressions: [one] };
        return tested({ text: compileLabelSelector(term).toString() }, term);
      }),
    ].sort(byImportance);
  }

  /** A group of squares stands for its pods if all of them are targets. */
  #targetsOf(pods: readonly ApiObject[]): string[] {
    const uids = pods.map(({ metadata }) => metadata.uid ?? "");
    return [...Map.groupBy(uids, (uid) => this.#groups.get(uid))].flatMap(([group, some]) =>
      group?.folded?.count === some.length ? group.id : some,
    );
  }

  label(cards: readonly Card[]): Card[] {
    const { objects } = this.#graph;
    const members = Map.groupBy(this.#groups.keys(), (uid) => this.#groups.get(uid)?.id);
    return cards.map((card) => {
      const drawn = this.#selectors.get(card.id);
      if (drawn) {
        const allowed = drawn.clients.map((selector) =>
          this.#termsOf({ selector, redundant: [], pods: [], isOfWorkload: false }),
        );
        const selecting = { ...card, selector: this.#termsOf(drawn), targets: this.#targetsOf(drawn.pods) };
        return allowed.length > 0 ? { ...selecting, allowed } : selecting;
      }
      if (card.role !== "pod") return card;
      const pods = (members.get(card.id) ?? [card.id]).flatMap((uid) => objects.get(uid) ?? []);
      return { ...card, labels: this.#labelsOf(pods) };
    });
  }
}

function addPods(sets: Map<string, Set<ApiObject>>, key: string, pods: readonly ApiObject[]): void {
  const set = sets.get(key) ?? new Set();
  for (const pod of pods) set.add(pod);
  sets.set(key, set);
}

/** Only the selectors of `cards` count as matching. */
export const withLabels = (graph: NamespaceGraph, cards: readonly Card[], groups: Folded["groups"]): Card[] =>
  new Labeler(graph, cards, groups).label(cards);
