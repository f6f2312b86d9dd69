/** English story captions: a sentence for the stage, and an optional detail line. */
import type { CaptionKey, CaptionMessages } from "../../scene/narration/caption-messages";
import { controllerName } from "../controllers";
import { formatUserAction } from "../action-messages";
import { nameList } from "../name-list";
import { refusalReason, schedulerReasons, type RefusalReason } from "../refusal";
import { exactSpanText } from "../units";
import { faultCaptions } from "./fault-captions";
import { plural } from "./plural";
import { startStopCaptions, TAINTS } from "./start-stop";
import { views } from "./views";
import { masterCaptions } from "./masters";

export type CaptionLines = string | readonly [sentence: string, more: string];

export type CaptionFormatter<K extends CaptionKey, Output> = (
  values: CaptionMessages[K],
  byAutoscaler?: boolean,
) => Output;

export interface StoryMessages {
  readonly tellings: { readonly [K in CaptionKey]: CaptionFormatter<K, CaptionLines> };
  /** Who has no name in the values, and stands at the beginning. */
  readonly who: RegExp;
  /** Shown when a command's target has a different name in this run. */
  readonly standIn: (old: string, now: string) => string;
}

/** One by its name, several by their number. */
const these = (pods: readonly string[]): string =>
  pods.length === 1 ? (pods[0] ?? "") : `${pods.length} pods`;
const are = (things: readonly string[]): string => (things.length === 1 ? "is" : "are");
const it = (things: readonly string[], one: string, many: string): string =>
  things.length === 1 ? one : many;

const listed = nameList("and");

function settled({ names, wants: [want = 0], gaps = [] }: CaptionMessages["deployments-done"]): CaptionLines {
  const [name, gap] = [listed(names, "workloads"), gaps[0]];
  const after = gap ? `, after ${exactSpanText(Math.max(1e5, ...gaps.map(({ took }) => took)))}.` : ".";
  if (names.length > 1) return `${name} are as desired${gap ? after : ": all their pods are ready."}`;
  const ready = `${name} is as desired: ${want} of ${want} ready`;
  if (!gap?.isAgain) return ready + after;
  return [
    `${want === 1 ? `${name} runs` : `${want === 2 ? "Both" : `All ${want}`} replicas of ${name} run`} again${after}`,
    gap.unnoticed < 1e6
      ? `${ready}.`
      : `For ${exactSpanText(gap.unnoticed)} of that, the cluster reported more replicas than answered.`,
  ];
}

/** Whose fault it was that a program ended, if it was not the cluster's. */
const blamed = (sentence: string, isFault = false): CaptionLines =>
  isFault
    ? [
        sentence,
        "This is a bug in Kubarium, not in your cluster. The browser's console says how to report it.",
      ]
    : sentence;

/** 300: "5 minutes"; 45: "45 s". */
const formatWait = (seconds: number): string =>
  seconds > 0 && seconds % 60 === 0 ? `${seconds / 60} minute${seconds === 60 ? "" : "s"}` : `${seconds} s`;

const deleter = (by: string): string => (by === "" ? "cluster" : `${controllerName(by)} controller`);

const imagesText = (images: readonly string[]): string =>
  listed(
    images.map((image) => `the image ${image}`),
    "images",
  );

const DNS = 53;
const policy = (names: readonly string[], one: string, many: string): string =>
  names.length === 1
    ? `policy ${names[0]} ${one}`
    : `${listed(
        names.map((name) => `policy ${name}`),
        "policies",
      )} ${many}`;

const REFUSALS: Readonly<Record<RefusalReason, string>> = {
  policy: "refuses: a rule of the cluster forbids that",
  quota: "refuses: the quota does not allow that",
  unknown: "refuses: it does not know who you are",
  forbidden: "refuses: you have no permission for that",
  missing: "cannot find what you named",
  exists: "refuses: that name is taken",
  conflict: "refuses: that conflicts with another change",
  invalid: "refuses: what you sent is not valid",
  budget: "refuses: too few pods would be left",
  etcd: "got no answer from etcd",
  space: "cannot save that: etcd is full",
  failed: "could not carry out your request",
  other: "refuses your request",
};
const NO_MAJORITY = "Your request failed: etcd has no majority.";
const waiting = (said: string, noMajority = false): string | [string, string] =>
  noMajority ? [said, "etcd has no majority. Requests wait for it, and then fail."] : said;

const ofFault = ({ fault, target }: CaptionMessages["fault-began"], phase: "began" | "ended"): string =>
  faultCaptions[fault][phase].replace("%", target.replace(/(.*?)\/(.*)/, "$2 on $1"));

const captionMessages: StoryMessages["tellings"] = {
  ...startStopCaptions,
  ...masterCaptions,
  "you-cut-power": ({ host }) => `You pulled the plug of ${host}.`,
  "you-gave-power": ({ host }) => `You gave ${host} its power back.`,
  "you-killed-process": ({ host, process }) => `You killed ${process} on ${host}.`,
  "you-killed-container": ({ pod, hangs }) =>
    hangs ? `You made the program in ${pod} hang.` : `You killed the container of ${pod}.`,
  "you-added-worker": () => ["You added a machine.", "It boots and will join as a worker."],
  "you-removed-worker": ({ host }) => `You removed ${host} for good.`,
  "you-slowed-disk": ({ host, factor }) =>
    factor === 1
      ? `The disk of ${host} is fast again.`
      : `The disk of ${host} is now ${factor} times as slow.`,
  "you-set-traffic": ({ rate }) => `Users now send ${rate} requests a second.`,
  "you-typed": ({ line, byLesson = false, byMouse = false, noMajority }) =>
    waiting(`${byLesson ? "The lesson" : "You"} ${byMouse ? "ran" : "typed"}: ${line}`, noMajority),
  "you-sent": ({ client, method, path, deed, noMajority }) =>
    waiting(
      deed ? `You chose: ${formatUserAction(deed, views)}` : `${client || "You"} sent ${method} ${path}`,
      noMajority,
    ),
  "you-did": () => "You repeated an earlier action.",
  "no-answer": ({ error, noMajority }) => [
    noMajority
      ? NO_MAJORITY
      : error.includes("x509")
        ? "The API server’s certificate is not valid."
        : "No API server answered you.",
    error,
  ],
  refused: ({ status, message, noMajority }) => [
    noMajority ? NO_MAJORITY : `The API server ${REFUSALS[refusalReason(status, message)]}.`,
    `${status}${message && `: ${message}`}`,
  ],

  "power-lost": ({ host, known = false, shutDown }) => [
    shutDown ? `${host} is off now.` : `${host} lost its power.`,
    known
      ? "The cluster counts it as not ready already."
      : "The cluster does not know it yet. It still believes that everything there runs.",
  ],
  "power-back": ({ host }) => `${host} boots.`,
  "container-died": ({ pod, host, reason, code, isFault }) => {
    const sentence = `A container of ${pod} on ${host} ended with exit code ${code}.`;
    return reason === "OOMKilled"
      ? [sentence, "OOMKilled: it took more memory than it could have."]
      : blamed(sentence, isFault);
  },
  "processes-died": ({ processes, host, code, isFault }) =>
    code === 0
      ? `${listed(processes, "processes")} on ${host} ${it(processes, "was", "were")} stopped.`
      : blamed(`${listed(processes, "processes")} on ${host} died, exit code ${code}.`, isFault),
  "processes-run": ({ processes, host }) =>
    `${listed(processes, "processes")} ${are(processes)} running on ${host}.`,
  "link-cut": ({ from, to }) => `${from} cannot reach ${to} any more.`,
  "link-bad": ({ from, to }) => `The link from ${from} to ${to} is bad.`,
  "link-back": ({ from, to }) => `${from} reaches ${to} again.`,
  "network-set": ({ host, ms, percent }) =>
    `The network of ${host} ` +
    (percent > 0
      ? `loses ${percent} % of its packets.`
      : ms > 0
        ? `takes ${ms} ms longer.`
        : "is fast again."),
  "fault-began": (values) => [ofFault(values, "began"), faultCaptions[values.fault].detail],
  "fault-ended": (values) => ofFault(values, "ended"),
  "cut-off": ({ host }) => [
    `${host} is cut off.`,
    "Its programs keep running, but it cannot talk to the rest of the cluster.",
  ],
  "in-touch": ({ host }) => `${host} can be reached again.`,
  "cloud-silent": () => "The cloud stops answering.",
  "cloud-back": () => "The cloud answers again.",

  "leases-lost": ({ host, processes }) =>
    `${host} could not renew its lease: ` +
    `its ${listed(processes, "processes")} ${it(processes, "stops", "stop")} leading.`,
  "woke-late": ({ host, processes }) => [
    `${listed(processes, "processes")} on ${host} woke up too late.`,
    "The lease, the right to lead, was not renewed in time.",
  ],
  "leases-taken": ({ hosts, processes, wasFree }) => [
    `${listed(hosts, "nodes")} ${it([...new Set(hosts)], "leads", "lead")} now: ${listed(processes, "processes")}.`,
    wasFree
      ? "The lease, the right to lead, was free. The first to take it leads."
      : "The lease, the right to lead, was not renewed in time. The first to take it leads.",
  ],
  "etcd-leads": ({ host, votes, members, isFirst }) =>
    isFirst
      ? [
          `${host} is etcd’s first leader${members > 1 ? `, with ${votes} of ${members} votes` : ""}.`,
          "Now etcd can save data.",
        ]
      : [
          votes > 0
            ? `${host} asks for votes and gets ${votes} of ${members}. It leads etcd now.`
            : `${host} is etcd’s new leader.`,
          "Without a leader nobody could write anything. Running programs kept running.",
        ],
  "settings-unsimulated": ({ host, process, settings }) =>
    `Kubarium does not simulate this change to ${process} on ${host}: ` +
    `${settings.slice(0, 3).join(", ")}${settings.length > 3 ? " …" : "."}`,
  "etcd-restored": ({ host, revision }) =>
    `etcd’s data on ${host} was restored from a snapshot of revision ${revision}.`,
  "quorum-lost": ({ alive, members }) => [
    `${alive} of ${members} etcd members ${alive === 1 ? "is" : "are"} left. That is no majority: nobody can write.`,
    "Running programs keep running. But nothing new can start, and nobody replaces what dies.",
  ],
  "quorum-back": ({ alive, members }) => [
    `${alive} of ${members} etcd members are a majority again.`,
    "They elect a leader, and the cluster can write again.",
  ],
  "backend-back": ({ host }) => `The load balancer sends requests to ${host} again.`,
  "backend-out": ({ host }) => `The load balancer’s checks of ${host} failed: it gets no more requests.`,
  "backends-out": ({ host }) =>
    `${host} is not ready either. None is left, so the load balancer tries them all.`,
  "api-gone": () => [
    "No API server can be reached.",
    "Neither people nor components can ask for anything. Running programs keep running.",
  ],
  "api-back": () => "The API can be reached again.",

  "node-registered": ({ host }) => `${host} registers itself with the API server.`,
  "node-deleted": ({ host }) => `The Node object of ${host} is gone.`,
  "node-ready": ({ host, taint }) => [
    `${host} reports Ready.`,
    taint ? TAINTS[taint] : "New pods may go there.",
  ],
  "node-silent": ({ host }) => [
    `${host} has been silent for too long: it is NotReady.`,
    "The node controller marks it, and its pods get no more requests.",
  ],
  "node-unready": ({ host, message }) => [
    message.includes("PLEG")
      ? `The kubelet of ${host} cannot see its containers any more.`
      : `${host} says that it is not ready` +
        (message.includes("runtime is down") ? ": containerd does not answer." : "."),
    message || "It gets no new pods.",
  ],
  "disk-pressure": ({ host, on }) =>
    on
      ? [`${host} reports DiskPressure.`, "It is tainted: no new pods go there."]
      : `${host} no longer reports DiskPressure.`,
  "node-cordoned": ({ host }) => `${host} is cordoned: no new pods go there.`,
  "node-uncordoned": ({ host }) => `${host} takes new pods again.`,
  "node-tainted": ({ host, seconds }) => [
    `${host} is tainted: NoExecute.`,
    `Its pods are evicted when their toleration ` +
      `ends${seconds === undefined ? "" : `, the first after ${formatWait(seconds)}`}.`,
  ],
  "node-untainted": ({ host }) => `${host} lost its NoExecute taint: its pods may stay.`,

  "pods-created": ({ pods, owner, placed = 0, all: wanted = 0, byController }) => {
    if (owner !== "" && wanted > 0)
      return [
        `The ${owner} controller wants ${wanted} more pods.`,
        "It creates one after the other. First a pod is only a record in etcd; then it gets a machine.",
      ];
    return [
      [
        byController
          ? "Your controller creates"
          : owner === ""
            ? "You created"
            : `The ${owner} controller creates`,
        `${it(pods, these(pods), `${pods.length} new pods`)}.`,
      ].join(" "),
      placed > 0
        ? `First a pod is only a record in etcd. ${placed} of ${pods.length} already ` +
          `${placed === 1 ? "has" : "have"} a machine.`
        : it(
            pods,
            "So far it is only a record in etcd. No machine has it yet.",
            "So far they are only records in etcd. No machine has them yet.",
          ),
    ];
  },
  "pods-placed": ({ pods, nodes }) => [
    `The scheduler chose ${listed(nodes, "nodes")} for ${these(pods)}.`,
    "It writes that down, and tells no machine.",
  ],
  "pods-bound": ({ pods, host, byController }) => [
    `${byController ? "Your controller" : "You"} chose ${host} for ${these(pods)}.`,
    `No ${byController ? "other " : ""}scheduler has checked that.`,
  ],
  "pods-rejected": ({ pods, host, reason }) => [
    `The kubelet of ${host} refuses ${these(pods)}.`,
    `Its reason: ${reason}. A pod never moves to another node.`,
  ],
  "pods-found": ({ pods, nodes }) => [
    new Set(nodes).size === 1
      ? `The kubelet of ${listed(nodes, "nodes")} finds ${pods.length === 1 ? "its pod" : "its pods"}.`
      : `The kubelets of ${listed(nodes, "nodes")} find their pods.`,
    new Set(nodes).size === 1
      ? "Nobody told it: it watches the API server. Now it starts the containers."
      : "Nobody told them: they watch the API server. Now they start the containers.",
  ],
  "pods-unplaced": ({ pods, message }) => [
    `${these(pods)} ${it(pods, "fits", "fit")} nowhere.`,
    schedulerReasons(message) || "No node is suitable.",
  ],
  "pods-ready": ({ pods, nodes }) => `${these(pods)} ${are(pods)} ready on ${listed(nodes, "nodes")}.`,
  "pods-unready": ({ pods }) =>
    `${these(pods)} no longer ${it(pods, "counts", "count")} as ready: no traffic for ${it(pods, "it", "them")}.`,
  "pods-restarted": ({ pods, times }) => [
    `The kubelet restarted the container of ${these(pods)}.`,
    pods.length === 1 ? `Restart ${times}, same pod, same machine.` : "Same pods, same machines.",
  ],
  "pods-waiting": ({ pods, reason, isCrashLoop, image = "", message = "" }) => [
    /^(?:ErrImagePull|ImagePullBackOff)$/.test(reason) && image !== ""
      ? `The image ${image} cannot be pulled: ${these(pods)} cannot start.`
      : isCrashLoop
        ? `${these(pods)} ${it(pods, "keeps", "keep")} ${reason === "Completed" ? "exiting" : "crashing"}.`
        : `${these(pods)} cannot start.`,
    isCrashLoop
      ? "The kubelet waits longer each time. That pause is CrashLoopBackOff."
      : `${reason}: ${message || "the kubelet keeps trying, and waits longer each time"}.`,
  ],
  "pods-done": ({ pods }) => `${these(pods)} ${it(pods, "has done its", "have done their")} work.`,
  "pods-evicted": ({ pods, host, seconds }) => [
    `${host} has been NotReady for ${formatWait(seconds)}: ${it(pods, "", "its ")}${these(pods)} ${are(pods)} evicted.`,
    "The taint eviction controller deletes " +
      it(
        pods,
        "it through the API. It stays “Terminating” until the kubelet has ended it.",
        "them through the API. They stay “Terminating” until the kubelet has ended them.",
      ),
  ],
  "pods-ended": ({ pods, host, because }) =>
    `The kubelet of ${host} ` +
    (because === "disk"
      ? `evicts ${these(pods)} to free disk space.`
      : `ends ${these(pods)} for the shutdown.`),
  "pods-preempted": ({ pods }) =>
    `${these(pods)} must make room for ${it(pods, "a pod", "pods")} of higher priority.`,
  "pods-deleted": ({ pods, seconds, byYou, by = "", all: wanted = 0, byController }) => [
    (byYou ? "You deleted" : byController ? "Your controller deletes" : `The ${deleter(by)} deletes`) +
      ` ${wanted > 0 ? `${wanted} pods` : these(pods)}.`,
    `${wanted > 0 ? "They have" : it(pods, "It has", "They have")} at most ${seconds} s to end.`,
  ],
  "pods-moved-on": ({ pods, host }) => [
    `${these(pods)} must leave ${host}.`,
    "The eviction respects their disruption budget. Their controller creates others elsewhere.",
  ],
  "pods-gone": ({ pods }) => `${these(pods)} ${are(pods)} deleted from etcd.`,

  "pods-back": ({ pods, from }) => [
    `${these(pods)} came back on another machine, and ` +
      it(pods, "its disk came with it.", "their disks came with them."),
    `The data that the pod wrote on ${from} is there again.`,
  ],

  "claims-made": ({ claims, size }) =>
    `${claims.length === 1 ? claims[0] : `${claims.length} claims`} ` +
    `${it(claims, "asks", "ask")} for ${size} of storage.`,
  "claims-bound": ({ claims }) =>
    `${listed(claims, "claims")} ${it(claims, "has its volume", "have their volumes")}.`,
  "claims-lost": ({ claims }) => [
    `${listed(claims, "claims")} ${it(claims, "has lost its volume", "have lost their volumes")}.`,
    "Somebody deleted the volume while a claim used it. Its data is lost.",
  ],
  "claims-gone": ({ claims }) =>
    `${it(claims, `The claim ${claims[0]} is`, `${claims.length} claims are`)} gone.`,
  "volumes-attached": ({ claims, host }) =>
    `The ${it(claims, "disk", "disks")} of ${listed(claims, "claims")} ${are(claims)} attached to ${host}.`,
  "volumes-detached": ({ claims, host }) =>
    `The ${it(claims, "disk", "disks")} of ${listed(claims, "claims")} ${it(claims, "has", "have")} left ${host}.`,

  "deployment-made": ({ name, want }) => `You asked for ${plural(want, "replica")} of ${name}.`,
  "deployment-scaled": ({ name, want, before }, byAutoscaler) =>
    `${byAutoscaler ? "The autoscaler now wants" : "You now want"} ` +
    `${plural(want, "pod", "pods")} of ${name} instead of ${before}.`,
  "deployment-image": ({ name, images }) => [
    `${name} gets ${imagesText(images.split(", "))}.`,
    "A rolling update begins: new pods replace the old ones, a few at a time.",
  ],
  "deployments-done": settled,
  "workloads-settled": settled,
  "deployment-gone": ({ name }) => `The Deployment ${name} is gone.`,
  "replicaset-made": ({ name, want }) =>
    `The Deployment controller created the ReplicaSet ${name} for ${plural(want, "pod", "pods")}.`,
  "replicaset-scaled": ({ name, want, before }) =>
    `The Deployment controller scales ${name} from ${before} to ${want}.`,
  "service-empty": ({ name }) => [
    `The Service ${name} has no pod for its requests.`,
    "No ready pod has the labels that it selects, so every request gets an error.",
  ],
  "service-served": ({ name }) => `The Service ${name} has a ready pod for its requests.`,
  "service-address": ({ name, address }) => `The cloud gave ${name} the address ${address}.`,
  "namespace-ending": ({ name }) => [
    `The namespace ${name} is deleted, and so is all that is in it.`,
    "The namespace controller deletes one thing after the other. When nothing is left, the namespace goes, too.",
  ],
  "namespace-gone": ({ name }) => `The namespace ${name} is gone, with all that was in it.`,

  "objects-written": ({ kind, names, change, byController }) => [
    `${byController ? "Your controller" : "You"} ${change} ` +
      it(names, `the ${kind} ${names[0]}.`, `${names.length} ${kind} objects.`),
    byController || change === "deleted"
      ? ""
      : "That is only a record in etcd. It takes a controller to act on it.",
  ],

  "policy-made": ({ name }) => [
    `There is a NetworkPolicy ${name}.`,
    "Each node applies it to its own pods as soon as it hears of it.",
  ],
  "policy-gone": ({ name }) => `The NetworkPolicy ${name} is gone.`,
  "users-shut-out": ({ name, policies, nobody }) => [
    `${name} is closed to users: ${
      nobody
        ? `${policy(policies, "lets", "let")} nothing in`
        : `${policy(policies, "does", "do")} not let them in`
    }.`,
    "The nodes of the pods drop their packets. Nobody tells the users: they wait until they give up.",
  ],
  "users-let-in": ({ name }) => `${name} is open to users again.`,
  "users-fail": ({ error }) => ["Users get errors.", `The last error: ${error}.`],
  "not-let-in": ({ from, to, policies }) => [
    `${from} does not reach ${to}: ${policy(policies, "does", "do")} not let it in.`,
    "The receiver’s node drops the packet. Nobody tells the sender: it waits until it gives up.",
  ],
  "not-let-out": ({ from, to, port, policies }) => [
    port === DNS
      ? `${from} cannot look up names: ${policy(policies, "does", "do")} not let it ask the DNS.`
      : `${from} does not reach ${to || `port ${port}`}: ${policy(policies, "does", "do")} not let it out.`,
    "The sender’s own node drops the packet. Nobody tells the sender: it waits until it gives up.",
  ],
};

export const story: StoryMessages = {
  tellings: captionMessages,
  who: /^(?:Your controller|You|Users|The lesson|The cloud)\b/,
  standIn: (old, now) => `${old} is not in this cluster; ${now} stands in for it.`,
};
