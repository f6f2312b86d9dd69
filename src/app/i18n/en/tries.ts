/** Suggested experiments and tips, loaded with Help. Backticks mark code. */
interface Try {
  readonly title: string;
  readonly explanation: string;
}

export const tries = {
  tab: "Things to try",
  intro: "Each button performs its action on the cluster. Press Z to undo it.",
  items: {
    worker: {
      title: "Power off a worker",
      explanation:
        "Its pods stop immediately, but are still reported as ready. By default, the node becomes NotReady and is" +
        " tainted 50 s after its last heartbeat. Five minutes later, its pods are evicted and replaced. Then " +
        "power the worker on again. For an explanation of an object's state, select it and press `W`.",
    },
    masters: {
      title: "Power off the etcd leader, then another master",
      explanation:
        "After the first failure, the other members elect a new leader. After the second, etcd loses its quorum: " +
        "writes fail, but existing pods keep running.",
    },
    pod: {
      title: "Delete a pod, then crash a container",
      explanation:
        "A deleted pod is replaced by one with a new name. A crashed container restarts in the same pod, with a " +
        "longer delay after each crash.",
    },
    update: {
      title: "Run many replicas, then change their image",
      explanation:
        "A rolling update scales one ReplicaSet up and another down, within the limits of `maxUnavailable` and " +
        "`maxSurge`.",
    },
    past: {
      title: "Rewind and try a different action",
      explanation:
        "Disconnect a healthy worker: its pods keep running, but it cannot report their status. Then drag the " +
        "slider back, or click a line in the Timeline, and take a different action. This starts a new branch. The" +
        " old one stays under “Branches”, beside the clock, where you can resume it or compare the two.",
    },
    terminal: {
      title: "Run kubectl in the browser",
      explanation:
        "The terminal has `kubectl` (also as `k`), `etcdctl` (after `source etcd.env`), `vi`, pipes and files. " +
        "Use `ssh` and `scp` to reach the machines. Try `kubectl apply -f web.yaml`, then `kubectl get pods -w`, " +
        "and point at a line to highlight its object. To apply your own manifest, drop it on the page. Examples " +
        "from the Kubernetes documentation work by URL: `kubectl apply -f " +
        "https://k8s.io/examples/application/deployment.yaml`.",
    },
    client: {
      title: "Run kubectl in your own shell",
      explanation:
        "Paste the line that `npm start` prints, and keep this page visible. Run `kubectl scale deployment/web " +
        "--replicas=6`. Then power off the masters, and run it again.",
    },
    controller: {
      title: "Write your own controller",
      explanation:
        "Write about 20 lines of JavaScript that run as a pod. Then test them against a slow watch, a crash and " +
        "other faults.",
    },
  } satisfies Readonly<Record<TryId, Try>>,
  off: (host: string) => `Power off ${host}`,
  delete: (pod: string) => `Delete ${pod}`,
  crash: (pod: string) => `Crash ${pod}`,
  scale: (name: string, count: number) => `Scale ${name} to ${count}`,
  image: (name: string) => `Change the image of ${name}…`,
  cut: (host: string) => `Cut off ${host}`,
  terminal: "Open the terminal",
  connect: "Connect kubectl",
  more: "Good to know",
  facts: [
    "Your session is saved in this browser, and you can resume it after a reload.",
    "The Share menu exports the current moment as a link, a file, an image or text. Add `?embed` to a link to" +
      " show it in a frame on another page.",
    "“Build a cluster” in the Cluster menu gives you empty machines. Start the components in any order: a " +
      "checklist shows which are missing. While presenting, PageDown starts the next one.",
    "The Cluster menu can set up a problem for you, such as a version that crashes.",
    "On a phone, tap a machine, a pod or a workload to see its actions in the bottom bar.",
    "Press `P` to present: the text is larger, and the menus move to the bottom bar. The light theme then " +
      "uses black on white, for dim projectors.",
  ],
};

export type TryId = "worker" | "masters" | "pod" | "update" | "past" | "terminal" | "client" | "controller";
