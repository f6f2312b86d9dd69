import type { LabelKey, RaftKey, RowKind, WaitKey } from "../../../scene/sequence/types";

/** `what` is the arrow's label. */
interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly what: string;
  readonly name: string;
  readonly value: string;
}

/** Returns a sentence and its detail line. */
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
  remove: (name) => `remove ${name} from etcd`,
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
  silent: (name) => `${name} is unreachable`,
  taint: (name) => `taint ${name}`,
  untaint: (name) => `untaint ${name}`,
  lease: (name) => `acquire Lease ${name}`,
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
  "would-vote": () => "pre-vote granted",
  "ask-vote": (_, term) => `RequestVote · term ${term}`,
  vote: () => "vote granted",
  "no-vote": () => "vote rejected",
  append: (_, term) => `AppendEntries · term ${term}`,
  commit: () => "AppendEntries, empty",
  ack: () => "success",
  leads: (host, term) => `${host} leads etcd in term ${term}`,
  heartbeat: () => "no heartbeat",
  toleration: () => "toleration period",
  expiry: () => "the Lease expires",
  timeout: () => "election timeout",
  "back-off": () => "back-off",
  readiness: () => "not ready yet",
  shutdown: () => "the pod shuts down",
  time: () => "time passes",
};

const byKind: Readonly<Record<RowKind, ArrowCaption>> = {
  write: ({ from, what }) => [`${from} writes: ${what}.`, "The API server stores it in etcd."],
  request: ({ from, to, what }) => [`${from} sends a request to ${to}.`, what],
  answer: ({ from, to, what }) => [`${from} responds to ${to}.`, what],
  watch: ({ to, what }) => [`${to} is notified: ${what}.`, "It receives each change through an open watch."],
  note: ({ what }) => [what, ""],
  wait: ({ what }) => [what, ""],
};

/** For a wait, `value` is its duration. */
const byLabel: Readonly<Record<ArrowCaptionKey, ArrowCaption> & Partial<Record<LabelKey, ArrowCaption>>> = {
  unbound: ({ to }) => [
    `${to} finds a pod without a node.`,
    "It watches all pods, and schedules those that have no node.",
  ],
  bound: ({ to }) => [
    `${to} finds its pod.`,
    "It is not called directly. Components communicate by writing to and watching the API server.",
  ],
  start: ({ from, name }) => [`${from} has containerd start ${name}.`, "This call is local to the node."],
  conflict: () => [
    "The API server rejects the write: the object has changed.",
    "The client had a stale version. It must read the object again and retry.",
  ],
  refused: ({ name, value }) => [`The API server rejects the request: ${name}.`, value],
  lease: ({ from }) => [
    `${from} acquires the Lease.`,
    "It writes its own identity as the holder. Only the first such write succeeds.",
  ],
  event: ({ from, name }) => [
    `${from} records the Event ${name}.`,
    "Events are informational messages for users.",
  ],
  status: ({ from, name }) => [
    `${from} updates the status of ${name}.`,
    "The status describes the actual state, and the spec the desired state.",
  ],
  count: ({ from, name, value }) => [
    `${from} reports: ${value} ready.`,
    `Other components read this from the status of ${name}.`,
  ],
  "pre-vote": ({ from }) => [
    `${from} checks whether it could win an election.`,
    "It has no contact with a leader. A pre-vote does not increase the term.",
  ],
  "would-vote": ({ from }) => [`${from} grants its pre-vote.`, "It has no contact with a leader either."],
  "ask-vote": ({ from, value }) => [
    `${from} is a candidate in term ${value}.`,
    "It votes for itself, and requests votes from the other members.",
  ],
  vote: ({ from }) => [`${from} grants its vote.`, "Each member has one vote in a term."],
  "no-vote": ({ from }) => [
    `${from} rejects the vote request.`,
    "It has already voted, or it has a newer term or log.",
  ],
  append: ({ from }) => [
    `${from} sends new log entries.`,
    "An entry is committed once a quorum has it on disk.",
  ],
  commit: ({ from }) => [
    `${from} sends its commit index.`,
    "The follower can apply the entries up to that index.",
  ],
  ack: ({ from }) => [`${from} confirms.`, "Its log matches the leader's up to this entry."],
  heartbeat: ({ value }) => [
    `No heartbeat arrives for ${value}.`,
    "A failed node cannot report its failure. The controller measures the time since its last heartbeat.",
  ],
  toleration: ({ value }) => [`The pods tolerate the taint for ${value}.`, "The node may still recover."],
  expiry: ({ value }) => [
    `The Lease expires after ${value}.`,
    "Standby instances wait until the leader has failed to renew it.",
  ],
  timeout: ({ value }) => [
    `No message arrives from a leader for ${value}.`,
    "Each member has a random election timeout, which makes split votes unlikely.",
  ],
  "back-off": ({ value }) => [`The kubelet waits ${value}.`, "It waits longer after each failure."],
  readiness: ({ value }) => [
    `The pod becomes ready after ${value}.`,
    "A running pod is not necessarily ready.",
  ],
  shutdown: ({ value }) => [`The pod terminates after ${value}.`, ""],
  time: ({ value }) => [`The next step follows after ${value}.`, "Row spacing does not represent time."],
};

export const sequence = {
  labels,
  byKind,
  byLabel,
  title: "Sequence diagram",
  depth: "Level of detail",
  depths: { decisions: "Decisions", writes: "All writes", messages: "Every message" },
  since: (what: string) => `since: ${what}`,
  election: (term: string) => `the election of term ${term}`,
  ages: { old: (name: string) => `old ${name}`, new: (name: string) => `new ${name}` },
  lastAction: "The last action",
  you: "you",
  youDid: (what: string) => `you: ${what}`,
  apiServer: "API server",
  managed: "managed",
  withEtcd: "with etcd",
  controller: "controller",
  machines: (count: number) => `${count} nodes`,
  /** Lane names for use in a sentence. */
  the: (name: string) => `the ${name}`,
  theController: (name: string) => `the ${name} controller`,
  on: (name: string, host: string) => `${name} on ${host}`,
  lookInside: (name: string) => `${name}: look inside`,
  fromTo: (from: string, to: string) => `${from} to ${to}`,
  again: (what: string) => `retry: ${what}`,
  retried: "The retry succeeds, because it is based on the latest version.",
  lost: "lost",
  isLost: (to: string) => `This message never reaches ${to}.`,
  legend: {
    request: "request",
    watch: "watch event",
    answer: "response",
    write: "written to etcd",
  },
  empty: "Change something in the cluster to see the messages between components.",
  noRows: {
    decisions: "So far, no component has made a decision because of this.",
    writes: "So far, this has caused no write to the API server.",
    messages: "So far, this has caused no message between components.",
  },
  showMessages: "Show every message",
  quiet: "Heartbeats, probes and user traffic are hidden.",
  cut: (rows: number) => `Only the first ${rows} rows are shown.`,
  forgotten: "Part of this trace is no longer recorded.",
  replay: "Replay",
  replaying: "Replaying in the background…",
  request: "Request",
  answer: "Response",
  none: "Not recorded in the trace.",
  close: "Close",
  previous: "Previous row",
  next: "Next row",
};

export type SequenceMessages = typeof sequence;
