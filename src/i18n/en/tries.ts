/** Suggested experiments and tips, loaded with Help. Backticks mark code. */
interface Try {
  readonly title: string;
  readonly says: string;
}

export const tries = {
  tab: "Things to try",
  intro: "A button does it on the stage. Z takes it back.",
  items: {
    worker: {
      title: "Power off a worker",
      says:
        "Its pods stop at once. By default the cluster believes in them until 50 s after " +
        "the last heartbeat. Then the " +
        "node is NotReady and gets a taint. Five minutes later its pods are evicted, and others start elsewhere. " +
        "Power the worker on again. To ask why something is as it is, select it and press `W`.",
    },
    masters: {
      title: "Power off the master that leads etcd, then another one",
      says:
        "After the first, the others elect a new leader. After the second there is no majority: nobody can write " +
        "anything, but what runs keeps running.",
    },
    pod: {
      title: "Delete a pod, then crash a container",
      says:
        "A new pod with a new name replaces the deleted one. A crashed container restarts in the same pod, and " +
        "waits longer after each crash.",
    },
    update: {
      title: "Run many replicas, then change their image",
      says:
        "A rolling update uses two ReplicaSets. Watch how it keeps to its limits: enough pods are ready, and there " +
        "are never too many.",
    },
    past: {
      title: "Go back and do something else",
      says:
        "Cut off a healthy worker: its pods run, and the cluster does not know it. Then drag the slider back, or " +
        "click a line of the Timeline, and do something else there. A new future begins. The old one stays under " +
        "“Futures”, beside the clock: you can go on with it, or put both side by side.",
    },
    terminal: {
      title: "Type kubectl in the page",
      says:
        "The terminal has `kubectl` (also as `k`), `etcdctl` (after `source etcd.env`), `vi`, pipes and files. With " +
        "`ssh` and `scp` you reach the machines of the cluster. Try `kubectl apply -f web.yaml`, then " +
        "`kubectl get pods -w`, and point at a line: the stage shows what it is about. To apply a manifest of your " +
        "own, drop it on the page. Those of the documentation work at their addresses: " +
        "`kubectl apply -f https://k8s.io/examples/application/deployment.yaml`.",
    },
    client: {
      title: "Type kubectl in your own shell",
      says:
        "Paste the line that `npm start` prints, and keep this page in view. Type " +
        "`kubectl scale deployment/web --replicas=6`. Then power off the masters, and ask again.",
    },
    controller: {
      title: "Write your own controller",
      says: "About 20 lines of JavaScript run as a pod. Then test them against a slow watch, a crash and other faults.",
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
    "The page keeps what you did in this browser, and offers it again after a reload.",
    "The Share menu makes a link that opens at this moment, a file, a picture, or the story as text. With " +
      "`?embed` in its address, the link fits into a frame of another page.",
    "“Build a cluster” in the Cluster menu gives you empty machines. Start the components in any order: a " +
      "checklist says what is missing, and why. While presenting, PageDown starts the next one.",
    "The Cluster menu can begin a situation, for example a version that crashes.",
    "On a phone, tap a machine, a pod or a workload: the bar below shows what you can do to it.",
    "For an audience, press `P`: the words grow, and only the bar with the time stays. The light theme is then " +
      "black on white, for weak projectors.",
  ],
};

export type TryId = "worker" | "masters" | "pod" | "update" | "past" | "terminal" | "client" | "controller";
