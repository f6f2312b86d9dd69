/** English messages for the health summary and story bar. */

export const status = {
  health: {
    building: (started: number, total: number): string =>
      started === 0 ? "Empty" : `${started} of ${total} started`,
    healthy: "Healthy",
    componentDown: (component: string, host: string) => `${component} is down on ${host}`,
    componentsDown: (count: number) => `${count} components are down`,
    users: "users get errors",
    shutOut: (policies: string) => `a policy blocks users: ${policies}`,
    label: "Health of the cluster",
    etcd: (up: number, total: number) => `etcd ${up} of ${total}`,
    writes: {
      ok: "accepts changes",
      electing: "etcd elects a leader",
      "no-quorum": "no majority: nothing is saved",
      "no-space": "etcd is full: nothing is saved",
      "no-api": "no API server answers",
    },
    faults: { "registry-outage": "the registry is down", "certificate-expired": "a certificate has expired" },
    slowWrites: (seconds: string) => `a write takes ${seconds} s`,
    nodes: (ready: number, total: number) => `${ready} of ${total} nodes ready`,
    reallyDown: (ready: number, off: number) => `nodes: ${ready} reported ready, ${off} actually down`,
    pods: (ready: number, wanted: number) => `${ready} of ${wanted} pods ready`,
  },

  story: {
    title: "Timeline",
    empty: "Nothing has happened yet.",
    emptyMachines: "These machines are not a cluster yet.",
    startHint: "Start the components in any order, and see what each one adds.",
    built: "The cluster was built.",
    welcome: (want: number, name: string) =>
      want === 1
        ? `You asked for one replica of ${name}. Here it is.`
        : `You asked for ${want} replicas of ${name}. Here they are.`,
    hint: "Each replica is a pod: a green box. Click any part to see what it does.",
    restored: (when: string) =>
      `Your cluster, as it was${when && ` on ${when}`}. Every pod is where it stood.`,
    how: "How?",
    course: "Start the course",
    courseHint: "The parts of a cluster: nine short lessons",
    offers: "What you could do now",
    addPod: "Add a pod",
    invite: (host: string) => `Power off ${host}`,
    differs: (time: string) =>
      `This session comes from another version of Kubarium. From ${time} on it runs differently here.`,
  },
};
