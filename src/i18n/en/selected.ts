/** English messages for the selection and inspector. */

export const selected = {
  selection: {
    label: "What can be done",
    hint: "Select a machine, a pod or a workload to act on it.",
    more: "More",
    crash: "Crash",
    delete: "Delete",
    image: "Image…",
    heal: "Heal",
    start: "Start",
    stop: "Stop",
    apiDown: "API down",
    apiUp: "API up",
    rate: (perSecond: number) => `${perSecond}/s`,
  },

  inspector: {
    title: "Inspector",
    close: "Close the inspector",
    actions: "Actions",
    tabs: {
      summary: "Summary",
      edit: "Edit",
      yaml: "YAML",
      events: "Events",
      conditions: "Conditions",
      why: "Why",
      network: "Network",
    },
    loading: "Reading…",
    gone: "This is gone.",
    noYaml: "etcd has no object for this.",
    noEvents: "No events.",
    noConditions: "No conditions.",
    loops: "Controllers and their last decisions",
    queue: (length: number) => `${length} to do`,
    networkOf: (host: string) => `What ${host} can reach`,
    directions: { both: "both ways", out: "only outgoing", in: "only incoming" },
    direction: "Direction of a cut",
    everyone: "every other machine",
  },
};
