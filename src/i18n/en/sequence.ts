import type { LabelKey, RaftKey, RowKind, WaitKey } from "../../scene/sequence/types";

/** `what`: the words on the arrow. */
interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly what: string;
  readonly name: string;
  readonly value: string;
}

/** The sentence, and the smaller line. */
type ArrowCaption = (arrow: Arrow) => readonly [string, string];
type ArrowCaptionKey =
  | RaftKey
  | WaitKey
  | "unbound"
  | "bound"
  | "start"
  | "conflict"
  | "refused"
  | "lease"
  | "event"
  | "status"
  | "count";

const labels: Readonly<Record<Exclude<LabelKey, "raw" | "told">, (name: string, value: string) => string>> = {
  create: (name) => `create ${name}`,
  change: (name) => `change ${name}`,
  delete: (name) => `delete ${name}`,
  remove: (name) => `remove ${name} for good`,
  scale: (name, to) => `scale ${name} to ${to}`,
  image: (name, image) => `${name}: ${image}`,
  bind: (name, node) => `bind ${name} to ${node}`,
  evict: (name) => `evict ${name}`,
  status: (name) => `status of ${name}`,
  count: (name, ready) => `${name}: ${ready} ready`,
  ready: (name) => `${name} is ready`,
  unready: (name) => `${name} is not ready`,
  restarted: (name) => `${name} has restarted`,
  done: (name) => `${name} is done`,
  cordon: (name) => `cordon ${name}`,
  uncordon: (name) => `uncordon ${name}`,
  silent: (name) => `${name} is silent`,
  taint: (name) => `taint ${name}`,
  untaint: (name) => `untaint ${name}`,
  lease: (name) => `take the Lease ${name}`,
  event: (reason) => `Event ${reason}`,
  added: (name) => `${name} is new`,
  changed: (name) => `${name} changed`,
  deleted: (name) => `${name} is deleted`,
  tainted: (name) => `${name} has a taint`,
  unbound: () => "a pod without a node",
  bound: (_, node) => `a pod for ${node}`,
  start: (name) => `start ${name}`,
  conflict: (status) => status,
  refused: (status) => status,
  "pre-vote": (_, term) => `PreVote · term ${term}`,
  "would-vote": () => "I would vote for you",
  "ask-vote": (_, term) => `RequestVote · term ${term}`,
  vote: () => "vote granted",
  "no-vote": () => "vote refused",
  append: (_, term) => `AppendEntries · term ${term}`,
  commit: () => "AppendEntries, empty",
  ack: () => "success",
  leads: (host, term) => `${host} leads etcd in term ${term}`,
  heartbeat: () => "no heartbeat",
  toleration: () => "the toleration",
  expiry: () => "the Lease runs out",
  timeout: () => "an election timer ends",
  "back-off": () => "the back-off",
  readiness: () => "not ready yet",
  shutdown: () => "the pod shuts down",
  time: () => "time passes",
};

const byKind: Readonly<Record<RowKind, ArrowCaption>> = {
  write: ({ from, what }) => [`${from} writes: ${what}.`, "The API server stores it in etcd."],
  request: ({ from, to, what }) => [`${from} asks ${to}.`, what],
  answer: ({ from, to, what }) => [`${from} answers ${to}.`, what],
  watch: ({ to, what }) => [`${to} hears: ${what}.`, "It has a watch open, so each change is sent to it."],
  note: ({ what }) => [what, ""],
  wait: ({ what }) => [what, ""],
};

/** Of a wait, `value` is its length. */
const byLabel: Readonly<Record<ArrowCaptionKey, ArrowCaption> & Partial<Record<LabelKey, ArrowCaption>>> = {
  unbound: ({ to }) => [
    `${to} finds a pod without a node.`,
    "It watches all pods, and places those that have none.",
  ],
  bound: ({ to }) => [
    `${to} finds its pod.`,
    "Nobody has called it. Each part writes to the API server, and each part watches it.",
  ],
  start: ({ from, name }) => [`${from} has containerd start ${name}.`, "This call stays on the machine."],
  conflict: () => [
    "The API server refuses: the object has changed since.",
    "The writer had an old version. It must read the new one and try again.",
  ],
  refused: ({ name, value }) => [`The API server refuses: ${name}.`, value],
  lease: ({ from }) => [
    `${from} takes the Lease.`,
    "It writes its own name into it. Only the first such write succeeds.",
  ],
  event: ({ from, name }) => [`${from} records the Event ${name}.`, "Events are notes for people."],
  status: ({ from, name }) => [
    `${from} reports on ${name}.`,
    "The status says what is. The spec says what is wanted.",
  ],
  count: ({ from, name, value }) => [
    `${from} reports: ${value} ready.`,
    `${name} has that in its status, where others read it.`,
  ],
  "pre-vote": ({ from }) => [
    `${from} asks whether it could win.`,
    "It hears of no leader. A pre-vote changes no term yet.",
  ],
  "would-vote": ({ from }) => [`${from} would vote for it.`, "It hears of no leader either."],
  "ask-vote": ({ from, value }) => [
    `${from} is a candidate in term ${value}.`,
    "It votes for itself, and asks the others.",
  ],
  vote: ({ from }) => [`${from} grants its vote.`, "Each member has one vote in a term."],
  "no-vote": ({ from }) => [
    `${from} refuses its vote.`,
    "It has voted already, or it knows something newer.",
  ],
  append: ({ from }) => [
    `${from} sends new entries of its log.`,
    "An entry counts once a majority has it on disk.",
  ],
  commit: ({ from }) => [
    `${from} says how far the log is committed.`,
    "The follower can apply it up to there.",
  ],
  ack: ({ from }) => [`${from} confirms.`, "Its log matches the leader's up to this entry."],
  heartbeat: ({ value }) => [
    `For ${value} no heartbeat comes.`,
    "Nobody reports a lost machine. The controller counts from the last heartbeat that it saw.",
  ],
  toleration: ({ value }) => [
    `The pods tolerate the taint for ${value}.`,
    "The machine may still come back.",
  ],
  expiry: ({ value }) => [
    `After ${value} the Lease is free.`,
    "The others wait until the leader has failed to renew it.",
  ],
  timeout: ({ value }) => [
    `For ${value} no leader is heard.`,
    "Each member waits for a random time, so that one of them is first.",
  ],
  "back-off": ({ value }) => [`The kubelet waits ${value}.`, "It waits longer after each failure."],
  readiness: ({ value }) => [`${value} pass until the pod is ready.`, "To run is not yet to be ready."],
  shutdown: ({ value }) => [`${value} pass until the pod has ended.`, ""],
  time: ({ value }) => [`${value} pass.`, "Rows are steps, not seconds."],
};

export const sequence = {
  labels,
  byKind,
  byLabel,
  title: "Who told whom",
  depth: "How much is shown",
  depths: { decisions: "Decisions", writes: "All writes", messages: "Every message" },
  since: (what: string) => `since: ${what}`,
  election: (term: string) => `the election of term ${term}`,
  ages: { old: (name: string) => `old ${name}`, new: (name: string) => `new ${name}` },
  lastAction: "The last action",
  you: "you",
  youDid: (what: string) => `you: ${what}`,
  apiServer: "API server",
  withEtcd: "with etcd",
  controller: "controller",
  machines: (count: number) => `${count} nodes`,
  /** Lanes within a sentence. */
  the: (name: string) => `the ${name}`,
  theController: (name: string) => `the ${name} controller`,
  on: (name: string, host: string) => `${name} on ${host}`,
  lookInside: (name: string) => `${name}: look inside`,
  fromTo: (from: string, to: string) => `${from} to ${to}`,
  again: (what: string) => `again: ${what}`,
  retried: "The second try succeeds: it builds on the new version.",
  lost: "lost",
  isLost: (to: string) => `This message never reaches ${to}.`,
  legend: {
    request: "asks or writes",
    watch: "hears by a watch",
    answer: "answers",
    write: "written to etcd",
  },
  empty: "Do something to the cluster. Here you then see who tells whom.",
  quiet: "Heartbeats, probes and the requests of users are left out.",
  cut: (rows: number) => `These are the first ${rows} rows. More followed.`,
  forgotten: "The trace has forgotten a part of this.",
  replay: "Live it again",
  replaying: "It is lived again beside your cluster …",
  request: "Request",
  answer: "Answer",
  none: "None is in the trace.",
  close: "Close",
  previous: "Previous row",
  next: "Next row",
};

export type SequenceMessages = typeof sequence;
