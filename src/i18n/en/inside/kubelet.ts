/** English messages for the inside views of the kubelet and containerd. */
import { formatShortDuration } from "../../span";
import { markedCaption } from "../../marked-caption";

export const kubelet = {
  stations: {
    should: { title: "Should run here", term: "pods bound to it" },
    runs: { title: "Runs here", term: "containerd" },
    report: { title: "Report", term: "status, lease" },
  },
  gap: { title: "Close the gap", term: "one loop for each pod" },
  steps: {
    admit: "check that it fits",
    runtime: "reach containerd",
    network: "wait for the network",
    volumes: "mount its volumes",
    sandbox: "make a sandbox",
    backoff: "wait before a restart",
    image: "fetch the image",
    container: "start the container",
    probes: "ask if it is ready",
    hook: "run its hook",
    signal: "stop the container",
    teardown: "stop the sandbox",
  },
  reasons: {
    bound: "start",
    static: "start",
    found: "found",
    refuse: "refused",
    exit: "ended",
    kill: "restart",
    deleted: "stop",
    ended: "stop",
    status: "report",
  },
  watch: (node: string) => `watch: pods with nodeName ${node}`,
  none: "none",
  noGap: "nothing to start or stop",
  running: "runs",
  empty: "empty",
  sandbox: "sandbox",
  noSandbox: "no sandbox",
  down: "containerd does not run",
  ready: "ready",
  unready: "not ready",
  unsent: "does not get through",
  alive: "“I am alive”",
  ago: (seconds: number) => `${seconds} s ago`,
  idle: markedCaption(
    "The kubelet *waits* for work.",
    "It acts when a pod of its machine comes, goes or fails.",
  ),
  runtimeDown: markedCaption(
    "*containerd* does not answer. Its containers go on.",
    "The kubelet can start and stop nothing until it is back.",
  ),
  leaseLate: (seconds: number) =>
    markedCaption(
      `Its heartbeat has not got through for *${seconds} s*.`,
      "The pods here go on. The control plane cannot know that.",
    ),
  should: {
    bound: (pod: string) =>
      markedCaption(
        `It is notified: *${pod}* should run here.`,
        "Nobody orders the start. The kubelet sees its machine's name in the pod.",
      ),
    static: (pod: string) =>
      markedCaption(
        `A file says: *${pod}* should run here.`,
        "A static pod needs no API server and no scheduler.",
      ),
    found: (pod: string) =>
      markedCaption(
        `*${pod}* should run here, and runs already.`,
        "Containers go on while the kubelet is away.",
      ),
    refuse: (pod: string) =>
      markedCaption(
        `*${pod}* was bound to this machine.`,
        "The kubelet checks each new pod, whoever bound it.",
      ),
    exit: (pod: string, cause: string) =>
      markedCaption(
        `A container of *${pod}* has ended.`,
        `containerd says: ${cause}. The pod's restartPolicy decides what follows.`,
      ),
    kill: (pod: string, cause: string) => markedCaption(`A container of *${pod}* has to stop.`, cause),
    deleted: (pod: string) =>
      markedCaption(
        `*${pod}* should not run here any more.`,
        "It was deleted. It is Terminating until the kubelet has stopped it.",
      ),
    ended: (pod: string, cause: string) =>
      markedCaption(
        `*${pod}* should not run here any more.`,
        cause || "It has run to its end, or was taken away.",
      ),
    status: (pod: string) =>
      markedCaption(`The status of *${pod}* has changed.`, "The kubelet keeps checking each pod that runs."),
  },
  said: {
    refused: (reason: string, message: string) =>
      markedCaption(`The kubelet refuses the pod: *${reason}*.`, message),
    failed: (reason: string, left: number | undefined, message: string) =>
      markedCaption(
        `That fails: *${reason}*. It tries again${left === undefined ? "" : ` in ${formatShortDuration(left)}`}.`,
        message,
      ),
    network: markedCaption(
      "This machine has *no network for pods* yet.",
      "Without it a sandbox gets no address.",
    ),
    volumes: (has: boolean) =>
      markedCaption(
        has ? "It gets the pod's *volumes* ready." : "This pod has *no volumes*.",
        "Files and disks must be there before a container starts.",
      ),
    volumeWaits: (message: string) =>
      markedCaption("It waits for a *volume*.", message || "No container starts until all are mounted."),
    sandbox: markedCaption(
      "It asks containerd for a *sandbox*.",
      "A small pause container holds one address for all containers of the pod.",
    ),
    backoff: (left: number | undefined) =>
      markedCaption(
        `The container keeps ending. ` +
          `It has to *wait${left === undefined ? "" : ` ${formatShortDuration(left)} more`}*.`,
        "That is CrashLoopBackOff, even if STATUS says Error. The wait doubles, up to 5 minutes.",
      ),
    noBackoff: markedCaption(
      "It may start again *at once*.",
      "Only a container that keeps ending has to wait.",
    ),
    pull: (image: string) =>
      markedCaption(
        `It asks containerd to fetch the image *${image}*.`,
        "The image comes from a registry, and then stays on this machine.",
      ),
    present: (image: string) =>
      markedCaption(`The image *${image}* is on this machine already.`, "containerd has nothing to fetch."),
    container: (name: string) =>
      markedCaption(
        `It asks containerd to start the container *${name}*.`,
        "The kubelet starts nothing itself. It tells the runtime what is missing.",
      ),
    init: (name: string) =>
      markedCaption(`It waits for the init container *${name}*.`, "The other containers start after it."),
    probing: (complaint: string) =>
      markedCaption(
        "It keeps asking the container: *are you ready?*",
        complaint || "Until it is, a Service sends it no requests.",
      ),
    probed: markedCaption(
      "It asks the container, and the answer is: *ready*.",
      "That is a probe. A container can run and not be ready.",
    ),
    noProbe: markedCaption(
      "This pod has *no readiness probe*.",
      "It counts as ready as soon as the kubelet sees it run.",
    ),
    hook: markedCaption(
      "First it runs the container's *preStop hook*.",
      "That time is part of the grace period.",
    ),
    signal: (name: string, left: number | undefined) =>
      markedCaption(
        `It asks containerd to stop the container *${name}*.`,
        `First comes SIGTERM. If it does not end, SIGKILL follows ` +
          `${left === undefined ? "after the grace period" : `in ${formatShortDuration(left)}`}.`,
      ),
    teardown: markedCaption("It asks containerd to *stop the sandbox*.", "That frees the pod's address."),
    runs: (pod: string, ip: string) =>
      markedCaption(
        `*${pod}* runs, at ${ip}.`,
        "A pod is a sandbox with containers in it. containerd holds them.",
      ),
    runsNot: (pod: string) =>
      markedCaption(
        `*No container* of ${pod} runs here.`,
        "The kubelet learns what runs by asking containerd.",
      ),
    reports: (pod: string, status: string) =>
      markedCaption(
        `It reports ${pod}: *${status}*.`,
        "Only by this report does the cluster learn what runs here.",
      ),
    unsent: markedCaption(
      "Its report *does not get through*.",
      "The API server keeps the old status. The pods here do not depend on it.",
    ),
    deleted: (pod: string) =>
      markedCaption(
        `It reports the end, and *deletes ${pod}* for good.`,
        "Until now, the pod was still listed.",
      ),
  },
};
