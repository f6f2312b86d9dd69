/** English messages for a machine, and for the map on a phone. */

export const phoneMap = {
  machine: { drained: "drained", uncordon: "Uncordon" },
  phone: {
    etcd: {
      leader: "etcd leader",
      follower: "etcd follower",
      candidate: "candidate",
      "pre-candidate": "candidate",
      learner: "etcd learner",
    },
    noEtcd: "etcd stopped",
    leads: (parts: string) => `leads: ${parts}`,
    outside: "Outside",
    pullPlug: "Power off",
  },
};
