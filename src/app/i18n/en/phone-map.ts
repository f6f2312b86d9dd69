/** English messages for the map on a phone. */

export const phoneMap = {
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
