/** English messages for panels and notices. */
export const panels = {
  connect: {
    title: "Connect kubectl",
    shutOut: "Connect kubectl: this page is not connected",
    none: "The server of this page cannot connect kubectl. Start the page with npm start to use kubectl and Helm.",
    locked:
      "kubectl and a class cannot reach this page. " +
      "Open the last address that npm start printed, with everything after the #.",
    connecting: "Not connected. Is npm start still running?",
    connected: "Connected. kubectl talks to the cluster in this tab.",
    elsewhere: "kubectl talks to another tab at the moment: the one that you looked at last.",
    sh: "bash, zsh",
    powershell: "PowerShell",
    copy: (shell: string) => `Copy the line for ${shell}`,
    copied: "Copied",
    hint: "Paste it where you use kubectl or Helm. In a paused cluster, time passes only until the answer is there.",
  },

  drain: {
    title: (node: string) => `Draining ${node}`,
    retried: (why: string, after: string) => `${why} It is tried again every ${after}.`,
  },

  images: {
    before: "as it was before",
    next: "the next version",
    slow: "takes 30 s to start",
    crash: "crashes again and again",
    missing: "does not exist",
  },

  crash: {
    title: "The simulation itself broke",
    text: "This is a bug in Kubarium, not in your cluster. You can restore your session up to here.",
    before: "Go back to before what was done last",
    again: "Try again from its history",
    fresh: "Start afresh",
    details: "What happened",
  },

  silence: {
    title: "The simulation does not answer",
    text: "It may come back by itself. You can also stop it: the page has saved what you did so far.",
    before: "Stop it and go back to before what was done last",
    again: "Stop it and try again from its history",
    fresh: "Stop it and start afresh",
  },

  /** Markdown. */
  meant: {
    short: (wanted: string) => `The stage shows short names. Type the whole name: \`${wanted}\`.`,
    keeper: (name: string, wanted: string) =>
      `The pods of **${name}** have names of their own. Type one of them: \`${wanted}\`.`,
    /** It is in `is`, and was looked for elsewhere; or it should be in `wanted`. */
    namespace: (name: string, is: string, wanted: string) =>
      `**${name}** is in the namespace **${is}**${wanted && `, not in **${wanted}**`}. ` +
      `Type your line again, with \`-n ${wanted || is}\`.`,
  },
};
