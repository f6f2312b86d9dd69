/** English messages for "Save and share" and the starting situations. */

export const sharing = {
  title: "Save and share",
  sendFile: "To share it, send the file.",
  onlyHere: "It opens on this computer only.",
  mayDiffer:
    "This session comes from another version of Kubarium. Pods may run on other nodes here, " +
    "so the results may differ.",
  stay: "Keep the previous cluster",
};

export const situations = {
  title: "Common failures",
  worker: { label: "A worker fails", about: "How is it detected, and what replaces its pods?" },
  leader: { label: "The leader fails", about: "The other members must elect a new one." },
  quorum: { label: "Two of three masters fail", about: "What still works, and what does not?" },
  image: { label: "An image that does not exist", about: "The rollout stalls. Do users notice?" },
  crash: { label: "A version that crashes", about: "The container keeps exiting and restarting." },
  selector: { label: "A Service that selects no pods", about: "All pods are ready, but users get errors." },
  room: { label: "Unschedulable pods", about: "They request more than any node has." },
};

export const compare = {
  title: "Differences at this time",
  same: "The branches are identical at this time.",
  ended: (time: string) => `ends at ${time}`,
  take: "Use this branch",
  close: "Close comparison",
  writes: "writes",
  nodes: "nodes ready",
  etcd: "etcd leader",
  scheduler: "scheduler leader",
  controllers: "controllers' leader",
  users: "requests served",
  nobody: "no leader",
  none: "none",
  term: (host: string, term: number) => `${host}, term ${term}`,
  replicas: (believed: number, really: number, want: number) =>
    believed === really
      ? `${believed} of ${want} ready`
      : `reported ${believed} · running ${really} of ${want}`,
};
