/** English messages for "Save and share" and the comparison of branches. */

export const sharing = {
  title: "Save and share",
  sendFile: "To share it, send the file.",
  onlyHere: "It opens on this computer only.",
  mayDiffer:
    "This session comes from another version of Kubarium. Pods may run on other nodes here, " +
    "so the results may differ.",
  stay: "Keep the previous cluster",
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
