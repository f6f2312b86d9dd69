/** The words above and below the stage. */

export const status = {
  health: {
    users: "users get errors",
    shutOut: (policies: string) => `a policy blocks users: ${policies}`,
    label: "Health of the cluster",
    etcd: (up: number, total: number) => `${up}/${total} etcd`,
    writes: {
      ok: "writes OK",
      electing: "no leader: electing",
      "no-quorum": "no quorum: writes fail",
      "no-api": "API unreachable",
    },
    slowWrites: (seconds: string) => `a write takes ${seconds} s`,
    nodes: (ready: number, total: number) => `${ready}/${total} nodes ready`,
    reallyDown: (count: number) => `(${count === 1 ? "one is" : `${count} are`} dead)`,
    pods: (ready: number, wanted: number) => `${ready}/${wanted} pods ready`,
  },

  story: {
    title: "Story",
    empty: "Nothing has happened yet.",
    built: "The cluster was built.",
    welcome: (want: number, name: string) =>
      want === 1
        ? `You asked for a copy of ${name}. Here it is.`
        : `You asked for ${want} copies of ${name}. Here they are.`,
    restored: (when: string) =>
      `Your cluster, as it was${when && ` on ${when}`}. Every pod is where it stood.`,
    offers: "What you could do now",
    back: "Go back to before that",
    invite: (host: string) => `Pull the plug of ${host}`,
    differs: (time: string) =>
      `This session comes from another version of Kubarium. From ${time} on it runs differently here.`,
  },
};
