/** English messages for the selection and inspector. */

export const selected = {
  selection: {
    label: "Available actions",
    hint: "Select a machine, a pod or a workload to act on it.",
    more: "More",
    commands: "Commands",
    keys: {
      arrows: "Arrow keys: move",
      shiftArrows: "Shift+arrow keys: move",
      actions: "Shift+F10: actions",
      open: "Enter: open",
    },
    deselect: "Deselect",
    crash: "Crash",
    delete: "Delete",
    image: "Image…",
    heal: "Heal",
    start: "Start",
    stop: "Stop",
    stopAll: "Stop on all nodes",
    restart: "Restart",
    apiDown: "API down",
    apiUp: "API up",
    workerLimit: (max: number) => `A cluster can have at most ${max} workers.`,
    rate: (perSecond: number) => `${perSecond}/s`,
  },

  inspector: {
    close: "Close the inspector",
    tabs: {
      summary: "Summary",
      edit: "Edit",
      yaml: "YAML",
      logs: "Logs",
      events: "Events",
      conditions: "Conditions",
      why: "Why",
      network: "Network",
    },
    gone: "This no longer exists.",
    everyone: "every other machine",
  },
};
