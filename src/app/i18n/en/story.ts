/** English story captions: a sentence for the stage, and an optional detail, which **How?** shows. */
import { X509_ERROR } from "../../../shared/kubernetes/messages";
import type { CaptionKey, CaptionMessages } from "../../../scene/narration/caption-messages";
import type { Problem } from "../../../scene/model/problems";
import { isPullError } from "../../../shared/kubernetes/image-errors";
import type { CauseMessages } from "../caption-cause";
import { joinSentences, withDetail } from "../caption-lines";
import { closingCaption, linkCaption, type ClosingMessages } from "../closing-caption";
import { formatUserAction } from "../action-messages";
import { nameList } from "../name-list";
import { schedulerReasons } from "../refusal";
import { faultCaptions, leakCaption } from "./fault-captions";
import { deletionWait, drainWait, lossesText, recoveredSentence } from "./endings";
import { obstacleText } from "./obstacles";
import { plural } from "./plural";
import { theContainer, these, are, it, evictionText, formatWait, graceText } from "./pod-phrases";
import { links } from "./links";
import { firstWords, problems } from "./problems";
import { refusedSentence, unsentSentences } from "./refusals";
import { storageCaptions } from "./storage-captions";
import { trafficCaptions } from "./traffic-captions";
import { startStopCaptions, TAINTS } from "./start-stop";
import { views } from "./views";
import { actor, failureText, remainingText, workloadCaptions } from "./workload-captions";
import { kubeletCallCaptions } from "./kubelet-calls";
import { autoscalerCaptions } from "./autoscaler-captions";
import { mechanismCaptions } from "./mechanism-captions";
import { masterCaptions } from "./masters";
import { blamed, causes } from "./caption-causes";
import { captionAdvice } from "./caption-advice";

export type CaptionLines = string | readonly [sentence: string, more: string];

export type CaptionFormatter<K extends CaptionKey, Output> = (
  values: CaptionMessages[K],
  byAutoscaler?: boolean,
) => Output;

export interface StoryMessages {
  /** "Why" shows the caption of a broken link too. */
  readonly linkLines: (problem: Problem) => readonly [sentence: string, more: string];
  readonly captions: { readonly [K in CaptionKey]: CaptionFormatter<K, CaptionLines> };
  /** Matches a subject at the start of a sentence, for captions whose values name none. */
  readonly who: RegExp;
  readonly causes: CauseMessages;
  readonly obstacleText: typeof obstacleText;
  readonly autoscalerReason: (reason: string) => string;
  /** Shown when a command's target has a different name in this run. */
  readonly standIn: (old: string, now: string) => string;
}

const listed = nameList("and");

const LOST_MASTER = {
  provider: "It is one of the cloud provider’s machines, and runs none of your pods.",
  "only-master": "It ran both the control plane and pods, so both have stopped.",
};
const STOPPED_PODS = {
  some: "The pods on the failed machines have stopped too, and nothing can replace them.",
  all: "The application is down too: no machine is left to run its pods.",
};

const STOPS = {
  killed: "It did not stop within its grace period, and was killed with SIGKILL.",
  deleted: "It was told to stop, because its pod is being deleted.",
};

const NO_MAJORITY = "Your request failed: etcd has no quorum.";
const waiting = (sentence: string, noMajority = false): string | [string, string] =>
  noMajority ? [sentence, "etcd has no quorum. Requests wait until they time out."] : sentence;

const ofFault = ({ fault, target }: CaptionMessages["fault-began"], phase: "began" | "ended"): string =>
  faultCaptions[fault][phase].replace("%", target.replace(/(.*?)\/(.*)/, "$2 on $1"));

const closing: ClosingMessages = {
  problems,
  links,
  firstWords,
  down: (hosts) => `${listed(hosts, "nodes")} are down.`,
  unreplaced: (pod) => `The StatefulSet does not replace ${pod} while the old pod might still be running.`,
  failure: failureText,
  deletionWait,
  drainWait,
  also: (problem) => `Also a problem: ${problem}.`,
  lastError: (error) => `The last error: ${error}.`,
};

const captionMessages: StoryMessages["captions"] = {
  ...startStopCaptions,
  ...masterCaptions,
  ...kubeletCallCaptions,
  ...autoscalerCaptions,
  ...mechanismCaptions,
  ...trafficCaptions,
  ...workloadCaptions,
  "you-cut-power": ({ host }) => `You powered off ${host}.`,
  "you-gave-power": ({ host }) => `You powered on ${host}.`,
  "you-killed-process": ({ host, process }) => `You killed ${process} on ${host}.`,
  "you-killed-container": ({ pod, hangs, container }) =>
    hangs
      ? `You made the program in ${container ? `${theContainer(container)} of ` : ""}${pod} hang.`
      : `You killed ${theContainer(container)} of ${pod}.`,
  "you-leaked-memory": leakCaption,
  "you-added-worker": ({ count }) =>
    count
      ? [`You added ${count} machines.`, "They boot and will join as workers."]
      : ["You added a machine.", "It boots and will join as a worker."],
  "you-removed-worker": ({ host }) => `You removed ${host} permanently.`,
  "you-slowed-disk": ({ host, factor }) =>
    factor === 1
      ? `The disk of ${host} is fast again.`
      : `The disk of ${host} is now ${factor} times slower.`,
  "you-sent-users": ({ kind, name, rate }) =>
    `Users now send ${rate === undefined ? "their requests" : `${rate} requests per second`} to the ${kind} ${name}.`,
  "you-typed": ({ line, byLesson = false, byMouse = false, noMajority }) =>
    waiting(`${byLesson ? "The lesson" : "You"} ${byMouse ? "ran" : "typed"}: ${line}`, noMajority),
  "you-sent": ({ client, method, path, deed: action, noMajority, hasDeadBackend }) => {
    const sent = action
      ? `You chose: ${formatUserAction(action, views)}`
      : `${client || "You"} sent ${method} ${path}`;
    return noMajority
      ? [
          "Your change cannot be stored: etcd has no quorum.",
          joinSentences(
            `${sent}. The request waits for a quorum, or times out.`,
            hasDeadBackend && causes.deadBackend,
          ),
        ]
      : sent;
  },
  "you-did": () => "You repeated an earlier action.",
  "no-answer": ({ error, noMajority }) => [
    noMajority
      ? NO_MAJORITY
      : error.includes(X509_ERROR)
        ? "The API server’s certificate is not valid."
        : "No API server responded.",
    error,
  ],
  "manifest-unsent": ({ manifest }) => unsentSentences(manifest),
  refused: ({ status, message, noMajority, refusal, isEarly }) => [
    noMajority ? NO_MAJORITY : refusedSentence({ status, message, refusal, ...(isEarly && { isEarly }) }),
    isEarly ? captionAdvice.applyAgain() : `${status}${message && `: ${message}`}`,
  ],

  "power-lost": ({ host, known = false, hasNoNode, shutDown, isMaster, role }) => [
    shutDown ? `${host} has shut down.` : `${host} lost power.`,
    role
      ? LOST_MASTER[role]
      : hasNoNode
        ? ""
        : known
          ? "The node is already marked NotReady."
          : `The control plane has not detected this yet, and still reports ` +
            (isMaster ? "the node as Ready." : "its pods as running."),
  ],
  "power-back": ({ host }) => (host === "users" ? "User traffic has started." : `${host} boots.`),
  "container-died": ({ pod, host, reason, code, isFault, probe, container, stop }) => {
    if (probe)
      return [
        `The ${probe} probe of ${pod} failed, so the kubelet killed ${theContainer(container)}.`,
        `It exited with code ${code}.`,
      ];
    const subject = container ? `The container ${container}` : "A container";
    const sentence = `${subject} of ${pod} on ${host} exited with code ${code}.`;
    return reason === "OOMKilled"
      ? [sentence, "OOMKilled: it ran out of memory."]
      : stop
        ? [sentence, STOPS[stop]]
        : blamed(sentence, isFault);
  },
  "processes-died": ({ processes, host, code, isFault, isReplaced }) =>
    isReplaced
      ? `The kubelet on ${host} ends ${listed(processes, "processes")}, because the manifest changed.`
      : code === 0
        ? `${listed(processes, "processes")} on ${host} ${it(processes, "was", "were")} stopped.`
        : blamed(`${listed(processes, "processes")} on ${host} exited with code ${code}.`, isFault),
  "processes-run": ({ processes, host, isAgain }) =>
    `${listed(processes, "processes")} ${are(processes)} running ${isAgain ? "again " : ""}on ${host}.`,
  "link-cut": ({ from, to }) => `${from} can no longer reach ${to}.`,
  "link-bad": ({ from, to }) => `The link from ${from} to ${to} is degraded.`,
  "link-back": ({ from, to }) => `${from} can reach ${to} again.`,
  "network-set": ({ host, ms, percent }) =>
    `The network of ${host} ` +
    (percent > 0
      ? `loses ${percent} % of its packets.`
      : ms > 0
        ? `adds ${ms} ms of latency.`
        : "is fast again."),
  "fault-began": (values) => [ofFault(values, "began"), faultCaptions[values.fault].detail],
  "fault-ended": (values) => ofFault(values, "ended"),
  "cut-off": ({ host }) => [
    `${host} is cut off.`,
    "Its processes keep running, but it cannot reach the rest of the cluster.",
  ],
  "in-touch": ({ host }) => `${host} is reachable again.`,
  "cloud-silent": () => "The cloud API is unavailable.",
  "cloud-back": () => "The cloud API is available again.",

  "leases-lost": ({ host, processes }) =>
    `${host} could not renew its lease: ` +
    `${listed(processes, "processes")} ${it(processes, "stops", "stop")} leading.`,
  "woke-late": ({ host, processes }) => [
    `${listed(processes, "processes")} on ${host} resumed too late.`,
    "The leader lease was not renewed in time.",
  ],
  "leases-taken": ({ hosts, processes, wasFree, controlPlane }) => [
    controlPlane === "managed"
      ? `Leader election has finished for ${listed(processes, "processes")}.`
      : `${hosts[0]} leads now: ${listed(processes, "processes")}.`,
    wasFree
      ? "The leader lease was free. The first instance to acquire it becomes the leader."
      : "The leader lease expired. The first instance to acquire it becomes the leader.",
  ],
  "etcd-leads": ({ host, votes, members, isFirst, controlPlane }) =>
    isFirst
      ? [
          `${host} is etcd’s first leader${members > 1 ? `, with ${votes} of ${members} votes` : ""}.`,
          "etcd can now accept writes.",
        ]
      : [
          controlPlane === "managed"
            ? "The provider’s etcd has elected a new leader."
            : votes > 0
              ? `${host} is elected etcd leader with ${votes} of ${members} votes.`
              : `${host} is etcd’s new leader.`,
          controlPlane === "shared"
            ? "etcd can accept writes again."
            : "Writes were blocked during the election. Running containers were not affected.",
        ],
  "settings-unsimulated": ({ host, process, settings }) =>
    `Kubarium does not simulate this change to ${process} on ${host}: ` +
    `${settings.slice(0, 3).join(", ")}${settings.length > 3 ? " …" : "."}`,
  "etcd-restored": ({ host, revision }) => [
    `A snapshot of revision ${revision} was written to a folder on ${host}.`,
    "etcd uses it only after it starts with that folder as its data directory.",
  ],
  "quorum-lost": ({ alive, members, isPartitioned, stoppedPods }) => [
    isPartitioned
      ? `etcd has lost its quorum: no majority of ${members} members is connected.`
      : `etcd has lost its quorum: ${alive} of ${members} members ${alive === 1 ? "is" : "are"} up.`,
    stoppedPods
      ? STOPPED_PODS[stoppedPods]
      : "Writes fail. Existing pods keep running, but no pod can be created or replaced.",
  ],
  "quorum-back": ({ alive, members }) => [
    `etcd has a quorum again: ${alive} of ${members} members ${alive === 1 ? "is" : "are"} up.`,
    "Writes resume once a leader is elected.",
  ],
  "backend-back": ({ host }) => `The load balancer sends requests to ${host} again.`,
  "backend-out": ({ host }) => `${host} fails the load balancer’s health check and gets no new connections.`,
  "backends-out": ({ host }) => `${host} is unhealthy too, so the load balancer tries all API servers.`,
  "api-gone": ({ stoppedPods }) => [
    "No API server can be reached.",
    stoppedPods
      ? STOPPED_PODS[stoppedPods]
      : "All API requests fail, including those of components. Existing pods keep running.",
  ],
  "api-back": () => "The API is available again.",

  "node-registered": ({ host }) => `${host} registers itself with the API server.`,
  "node-deleted": ({ host }) => [
    `The Node object of ${host} was deleted.`,
    "A kubelet registers its Node only when it starts.",
  ],
  "node-ready": ({ host, taint }) => [
    `${host} reports Ready.`,
    taint ? TAINTS[taint] : "Pods can be scheduled on it.",
  ],
  "node-silent": ({ host, isMaster }) => [
    `No heartbeats arrive from ${host}: it is NotReady.`,
    `The node controller updates its status${isMaster ? "" : ", and then marks its pods as not ready"}.`,
  ],
  "node-unready": ({ host, message, runtime }) => [
    runtime === "stalled"
      ? `The kubelet on ${host} can no longer list its containers.`
      : `${host} reports that it is not ready` +
        (runtime === "down" ? ": containerd does not respond." : "."),
    message || "No new pods are scheduled on it.",
  ],
  "disk-pressure": ({ host, on }) =>
    on
      ? [`${host} reports DiskPressure.`, "It is tainted, so no new pods are scheduled on it."]
      : `${host} no longer reports DiskPressure.`,
  "node-cordoned": ({ host }) => `${host} is cordoned: it accepts no new pods.`,
  "node-uncordoned": ({ host }) => `${host} is schedulable again.`,
  "node-tainted": ({ host, seconds }) => [
    `${host} is tainted: NoExecute.`,
    seconds === undefined
      ? "Only pods that tolerate the taint may stay."
      : seconds === 0
        ? "Pods that do not tolerate the taint are evicted at once."
        : `Its pods are evicted when their toleration expires, the first after ${formatWait(seconds)}.`,
  ],
  "drain-blocked": ({ host, name, ready, want }) => [
    `The disruption budget ${name} blocks the drain of ${host}.`,
    `It needs ${plural(want, "healthy pod")} and has ${ready}, so evictions are rejected and retried.`,
  ],
  "node-untainted": ({ host }) => `The NoExecute taint is removed from ${host}: evictions stop.`,

  "pods-created": ({
    pods,
    owner,
    placed = 0,
    all: wanted = 0,
    byController,
    byYou,
    by: creator,
    hasNodeName,
  }) => {
    if (owner !== "" && wanted > 0 && !hasNodeName)
      return [
        `The ${owner} controller is creating ${wanted} more pods.`,
        "Each pod starts as an object in etcd, and is then assigned to a node.",
      ];
    return [
      [
        byController
          ? "Your controller creates"
          : byYou || (owner === "" && !creator)
            ? "You created"
            : `${creator ? actor(creator) : `The ${owner} controller`} creates`,
        `${it(pods, these(pods), `${pods.length} new pods`)}.`,
      ].join(" "),
      hasNodeName
        ? "With nodeName set, a pod bypasses the scheduler, so NoSchedule taints do not apply."
        : placed > 0
          ? `A pod starts as an object in etcd. ${placed} of ${pods.length} already ` +
            `${placed === 1 ? "has" : "have"} a node.`
          : it(
              pods,
              "So far it is only an object in etcd. It has no node yet.",
              "So far they are only objects in etcd. They have no node yet.",
            ),
    ];
  },
  "pods-placed": ({ pods, nodes, isSystem }) => [
    `The scheduler chose ${listed(nodes, "nodes")} for ${these(pods, isSystem)}.`,
    "It writes the binding to the API server, and contacts no node.",
  ],
  "pods-bound": ({ pods, host, byController }) => [
    `${byController ? "Your controller" : "You"} chose ${host} for ${these(pods)}.`,
    `No ${byController ? "other " : ""}scheduler has checked this placement.`,
  ],
  "pods-rejected": ({ pods, host, reason }) => [
    `The kubelet on ${host} rejects ${these(pods)}.`,
    `Reason: ${reason}. A pod never moves to another node.`,
  ],
  "pods-found": ({ pods, nodes, isUnreported }) => [
    new Set(nodes).size === 1
      ? `The kubelet on ${listed(nodes, "nodes")} finds ${pods.length === 1 ? "its pod" : "its pods"}.`
      : `The kubelets on ${listed(nodes, "nodes")} find their pods.`,
    isUnreported
      ? "The containers start, but their status cannot be reported yet."
      : new Set(nodes).size === 1
        ? "It watches the API server for its pods, and now starts the containers."
        : "They watch the API server for their pods, and now start the containers.",
  ],
  "pods-unplaced": ({ pods, message }) => [
    `${these(pods)} cannot be scheduled.`,
    schedulerReasons(message) || "No node is suitable.",
  ],
  "pods-ready": ({ pods, nodes, isSystem }) =>
    `${these(pods, isSystem)} ${are(pods)} ready on ${listed(nodes, "nodes")}.`,
  "pods-unready": ({ pods }) => [
    `${these(pods)} ${are(pods)} no longer ready.`,
    `${it(pods, "It", "They")} will get no new connections.`,
  ],
  "pods-restarted": ({ pods, times, isUnreported, container }) => [
    `The kubelet restarted ${theContainer(container)} of ${these(pods)}.`,
    isUnreported
      ? "It needs no control plane for this, but cannot report it yet."
      : pods.length === 1
        ? `This is restart ${times}, in the same pod on the same node.`
        : "The pods stay on the same nodes.",
  ],
  "pods-reported": ({ pods, seconds }) => [
    `The kubelet now reports the status of ${these(pods)}.`,
    `It started the container ${formatWait(seconds)} ago.`,
  ],
  "pods-waiting": ({ pods, reason, isCrashLoop, image = "", message = "" }) => [
    isPullError(reason) && image !== ""
      ? `The image ${image} cannot be pulled: ${these(pods)} cannot start.`
      : isCrashLoop
        ? `${these(pods)} ${it(pods, "keeps", "keep")} ${reason === "Completed" ? "exiting" : "crashing"}.`
        : `${these(pods)} cannot start.`,
    isCrashLoop
      ? "The kubelet waits longer before each restart. This is CrashLoopBackOff."
      : `${reason}: ${message || "the kubelet retries with an increasing delay"}.`,
  ],
  "pods-done": ({ pods }) => `${these(pods)} ${it(pods, "has", "have")} completed.`,
  "pods-evicted": (values) => [
    evictionText(values),
    "The taint eviction controller deletes " +
      it(
        values.pods,
        "it through the API. It stays “Terminating” until the kubelet has stopped it.",
        "them through the API. They stay “Terminating” until the kubelet has stopped them.",
      ),
  ],
  "pods-ended": ({ pods, host, because }) =>
    `The kubelet on ${host} ` +
    (because === "shutdown"
      ? `terminates ${these(pods)} for the shutdown.`
      : `evicts ${these(pods)} to free ${because === "disk" ? "disk space" : "memory"}.`),
  "pods-preempted": ({ pods }) =>
    `${these(pods)} ${are(pods)} preempted by ${it(pods, "a pod", "pods")} of higher priority.`,
  "pods-deleted": (values) => {
    const { pods, byYou, by, all: wanted = 0, byController } = values;
    const deleter = byController ? "Your controller" : by ? actor(by) : "The cluster";
    return [
      `${byYou ? "You deleted" : `${deleter} deletes`} ${wanted > 0 ? `${wanted} pods` : these(pods)}.`,
      graceText(values),
    ];
  },
  "pods-moved-on": ({ pods, host, isBare }) => [
    `${these(pods)} ${are(pods)} evicted from ${host}.`,
    isBare
      ? "A pod without a controller is not replaced."
      : "Evictions respect disruption budgets. The controller creates replacements.",
  ],
  "pods-gone": ({ pods }) => `${these(pods)} ${are(pods)} deleted from etcd.`,

  ...storageCaptions,

  "namespace-ending": ({ name }) => [
    `The namespace ${name} and all its objects are being deleted.`,
    "The namespace controller deletes the objects first. The namespace is removed once it is empty.",
  ],
  "namespace-gone": ({ name }) => `The namespace ${name} and all its objects were deleted.`,

  "objects-written": ({ kind, names, change, byController }) => [
    `${byController ? "Your controller" : "You"} ${change} ` +
      it(names, `the ${kind} ${names[0]}.`, `${names.length} ${kind} objects.`),
    byController || change === "deleted"
      ? ""
      : "This only changes data in etcd. It has no effect until a controller acts on it.",
  ],

  recovered: (values) =>
    withDetail(
      recoveredSentence(values),
      joinSentences(lossesText(values), values.remaining && remainingText(values.remaining)),
    ),
  "problem-remains": (values) => closingCaption(values, closing),
};

export const story: StoryMessages = {
  captions: captionMessages,
  linkLines: (problem) => linkCaption(problem, closing),
  who: /^(?:Your controller|You|Users|The lesson|The cloud|The \S+ (?:provisioner|attacher|resizer|binder))\b/,
  causes,
  obstacleText,
  autoscalerReason: (reason) => `Reason: ${reason}.`,
  standIn: (old, now) => `${old} is not in this cluster; ${now} is used instead.`,
};
