/** Reads the actor from the start of a caption's English sentence, since a text may name one that no value holds. */
import type { ShownCaption } from "../picture";
import type { Truth } from "../truth/truth";
import { factOf } from "./claim-checks";
import type { Contradiction } from "./rule";
import { termsOf, wordsOf } from "./wording";

interface Actor {
  readonly english: RegExp;
  /** Must occur in the German sentence. */
  readonly german: RegExp;
  /** Matches the user of its writes. Absent if it writes no objects. */
  readonly user?: RegExp;
  /** The loop that made the write must have its name. */
  readonly isLoop?: true;
}

const ADMIN = /^kubernetes-admin/;
/** The terminal may use another person's kubeconfig. Components and ServiceAccounts have the prefix `system:`. */
const PERSON = /^(?!system:|.*-controller-manager$)./;
const MANAGER = /-controller-manager$/;

const ACTORS: readonly Actor[] = [
  { english: /^You(?= )/, german: /\bDu\b/, user: PERSON },
  { english: /^Your controller/, german: /Dein Controller/, user: /^system:serviceaccount:/ },
  { english: /^The lesson/, german: /Lektion/, user: ADMIN },
  { english: /^The service account/, german: /ServiceAccount/, user: /^system:serviceaccount:/ },
  { english: /^The scheduler/, german: /Scheduler/, user: /^system:kube-scheduler/ },
  { english: /^The kubelets?\b/, german: /Kubelet/i, user: /^system:node:/ },
  { english: /^The API server(?= )/, german: /API-Server/, user: /^system:apiserver/ },
  { english: /^The cloud(?= (?!API|controller))/, german: /Cloud/, user: /cloud-controller-manager$/ },
  { english: /^The autoscaler/, german: /Autoscaler/, user: MANAGER, isLoop: true },
  { english: /^The (?:pod )?garbage collector/, german: /Garbage Collector/, user: MANAGER, isLoop: true },
  { english: /^The (?:\w+ ){1,3}controller\b/, german: /Controller/, user: MANAGER, isLoop: true },
  { english: /^The volume binder/, german: /Volume-Binder/, user: MANAGER },
  { english: /^The CSI provisioner/, german: /CSI-Provisioner/, user: /cloud-controller-manager$/ },
  { english: /^The CSI attacher/, german: /CSI-Attacher/, user: /cloud-controller-manager$/ },
  { english: /^The CSI resizer/, german: /CSI-Resizer/, user: /cloud-controller-manager$/ },
  { english: /^The local-path provisioner/, german: /local-path-Provisioner/, user: MANAGER },
  { english: /^The load balancer/, german: /Load.Balancer/ },
  { english: /^kube(?:adm|ctl)\b/, german: /kube(?:adm|ctl)/, user: ADMIN },
  { english: /^(?:etcd|etcdctl|kube-proxy)(?= )/, german: /etcd|kube-proxy/ },
];

/** The nouns that follow "The" in a sentence without an actor. A kind needs no entry. */
const NOUNS = [
  "API is",
  "API server’s",
  "certificate",
  "claim",
  "clock",
  "cloud API",
  "cluster",
  "command",
  "container",
  "control plane",
  "disks?",
  "disruption budget",
  "first user request",
  "image",
  "last old pod",
  "learner",
  "link",
  "(?:liveness|startup) probe",
  "machine",
  "namespace",
  "network",
  "pod",
  "provider’s etcd",
  "registry",
  "rollout",
  "shutdown",
  "taint",
];

const WITHOUT_ACTOR = new RegExp(
  `^(?:The (?:[A-Z][a-z]\\w+|${NOUNS.join("|")})|An?|All|Both|No|Users?|Leader election|Rolling back|` +
    "Your (?:request|change)|Kubarium|etcd’s|\\d+)\\b",
);

const actorOf = (text: string): Actor | undefined => ACTORS.find(({ english }) => english.test(text));

/** A sentence begins with a known actor, which the German one names too, or with something that does not act. */
export function unknownActor({ key, values, text, german }: ShownCaption): Contradiction {
  // This sentence is a problem's message, which describes a state.
  if (key === "problem-remains") return undefined;
  const actor = actorOf(text);
  if (actor) return !actor.german.test(german) && `the German sentence names another actor: ${german}`;
  return (
    !WITHOUT_ACTOR.test(text) &&
    !termsOf(values).includes(wordsOf(text)[0] ?? "") &&
    "its subject is neither a value, nor in ACTORS or NOUNS of rules/actors.ts"
  );
}

const lettersOf = (text: string): string => text.toLowerCase().replaceAll(/^the |controller$|[^a-z]/g, "");

/** The actor of a caption about a write made that write. */
export function otherWriter(caption: ShownCaption, truth: Truth): Contradiction {
  const fact = factOf(caption, truth);
  const actor = actorOf(caption.text);
  if (fact?.kind !== "object" || fact.at !== caption.at || !actor) return undefined;
  const { user } = fact.data;
  const loop = truth.loopOf(fact.id);
  const name = lettersOf(actor.english.exec(caption.text)?.[0] ?? "");
  const isActor = actor.user?.test(user) && (!actor.isLoop || loop === "" || lettersOf(loop).includes(name));
  return !isActor && `${user} ${loop && `(${loop}) `}wrote ${fact.subject}`;
}
