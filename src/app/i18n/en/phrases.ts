/** English phrases for controllers' comparisons and actions. */
import type { Noun, Phrases, FixedPhrase } from "../../../scene/narration/phrases";
import { plural } from "./plural";

export interface PhraseMessages {
  /** A phrase without an entry is shown as its key, which is English. */
  readonly fixedPhrases: Readonly<Partial<Record<FixedPhrase, string>>>;
  readonly phrases: { readonly [K in keyof Phrases]: (...values: Phrases[K]) => string };
  readonly compared: (want: string, have: string, action: string) => string;
}

const counted = (count: number, noun: Noun): string => {
  if (count === 1) return `1 ${noun}`;
  return noun === "address" ? `${count} addresses` : `${count} ${noun}s`;
};

export const phrases: PhraseMessages = {
  fixedPhrases: {
    "not here": "not on this node",
    "one that waits for us": "an owner in foreground deletion",
    "a block of addresses": "a pod CIDR",
    "its toleration has run out": "its toleration has expired",
    "its turn to be tainted": "add the taint",
    "write it again": "update it",
    "write what is used": "update the usage",
    "forget the lost ones": "remove dangling owner references",
    "cut them loose": "orphan them",
    "let it go": "release it",
    "wait until nobody uses it": "wait until it is unused",
    "keep it with its data": "retain it",
    "judge each pod's tolerations": "check each pod's tolerations",
    "wait for old pods to end": "wait for old pods to terminate",
  },
  phrases: {
    data: (text) => text,
    balancer: (nodes) => `a load balancer for ${plural(nodes, "node")}`,
    have: counted,
    create: (count, noun) => `create ${counted(count, noun)}`,
    delete: (count, noun) => `delete ${counted(count, noun)}`,
    see: (count, noun) => `wait to observe ${counted(count, noun)}`,
    allow: (count, noun) => `allow ${counted(count, noun)}`,
    write: (count, noun) => `write ${counted(count, noun)}`,
    stop: (count, noun) => `stop ${counted(count, noun)}`,
    suspend: (count, noun) => `suspend ${counted(count, noun)}`,
    remove: (count, noun) => `remove ${counted(count, noun)}`,
    make: (name) => `create ${name}`,
    drop: (name) => `delete ${name}`,
    await: (name) => `wait for ${name}`,
    "drop-old": (name) => `delete ${name}: over the history limit`,
    replace: (create, remove) => `create ${create} and delete ${counted(remove, "pod")}`,
    "on-nodes": (nodes) => `a pod on ${counted(nodes, "node")}`,
    scale: (name, from, to) => `scale ${name} from ${from} to ${to}`,
    "of-template": (pods) => `${pods} of this version`,
    "of-sets": (sets) => sets.map(([pods, name]) => `${pods} of ${name}`).join(", "),
    successes: (completions, parallelism) =>
      `${completions <= 1 ? "one success" : `${completions} successes`}, ${parallelism} in parallel`,
    succeeded: (succeeded, active) => `${succeeded} succeeded, ${active} active`,
    "jobs-active": (jobs) => `${jobs} jobs active`,
    taints: (keys) => `taints ${keys}`,
    "no-taints": (keys) => `without ${keys}`,
    "no-execute": (keys) => `NoExecute taints: ${keys}`,
    token: (name) => `a token for ${name}`,
    give: (what) => `assign ${what}`,
    "wait-seconds": (seconds) => `wait ${seconds} s at most`,
    "wait-until": (time) => `wait until ${time}`,
    autoscale: (reason) => `scale: ${reason}`,
  },
  compared: (want, have, action) => `desired ${want} · actual ${have} → ${action}`,
};
