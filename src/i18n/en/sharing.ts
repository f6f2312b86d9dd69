/** English messages for "Keep and share" and the starting situations. */

export const sharing = {
  title: "Keep and share",
  sendFile: "Send others the file.",
  onlyHere: "It opens on this computer only.",
  mayDiffer:
    "This session comes from another version of Kubarium. Pods may run on other nodes here, " +
    "so it may go differently.",
  stay: "Stay with the cluster that was there",
};

export const situations = {
  title: "What goes wrong?",
  worker: { label: "A worker dies", about: "Who notices, and who replaces its pods?" },
  leader: { label: "The leader dies", about: "The others must agree on a new one." },
  quorum: { label: "Two of three masters die", about: "What still works, and what does not?" },
  image: { label: "An image that does not exist", about: "The update stops half way. Do users notice?" },
  crash: { label: "A version that crashes", about: "It starts, ends, and starts again." },
  selector: { label: "A Service that finds no pods", about: "All pods are ready, but users get errors." },
  room: { label: "Pods that fit nowhere", about: "They ask for more than any node has." },
};

export const compare = {
  title: "What differs at this moment",
  same: "Both are the same at this moment.",
  ended: (time: string) => `goes no further than ${time}`,
  take: "Go on with this",
  close: "Back to one stage",
  writes: "writes",
  nodes: "nodes ready",
  etcd: "leads etcd",
  scheduler: "leads the scheduler",
  controllers: "leads the controllers",
  users: "requests answered",
  nobody: "nobody",
  none: "none",
  term: (host: string, term: number) => `${host}, term ${term}`,
  copies: (believed: number, really: number, want: number) =>
    believed === really
      ? `${believed} of ${want} ready`
      : `reported ${believed} · running ${really} of ${want}`,
};
