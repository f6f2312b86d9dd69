/** English messages for the Traffic view. */

export const traffic = {
  graph: (namespace: string) => `Calls in the namespace ${namespace}`,
  users: "users",
  noService: "not a Service",
  noPods: "no pods",
  idle: "no calls",
  rate: (perSecond: number) => `${perSecond} /s`,
  allFail: "all fail",
  someFail: (percent: number) => `${percent}% fail`,
  failures: {
    refused: "refused",
    reset: "reset",
    timeout: "timeout",
    unreachable: "timeout",
    "unknown-host": "not in DNS",
    "no-dns": "no DNS",
  },
  follow: (from: string, to: string) => `Follow a request from ${from} to ${to}`,
  noSender: "The caller has no running pod that could send a request.",
  hint: "Rates cover the last 10 seconds. Select an arrow to follow a request.",
  scope: "Probes, DNS, the control plane and calls to the internet are not shown.",
  healthy: "All calls succeed.",
  recovered: "The latest calls succeed again.",
  noCalls: "There were no calls in the last 10 seconds.",
  usersFail: (cause: string) => `Users get errors because ${cause}.`,
  callerFails: (caller: string, cause: string) => `Calls from ${caller} fail because ${cause}.`,
  causes: {
    unreachable: (to: string) => `${to} cannot be reached`,
    cannotReach: (from: string, to: string) => `${from} cannot reach ${to}`,
    status: (to: string, status: number) => `${to} returns HTTP ${status}`,
    slow: (to: string) => `${to} does not respond in time`,
    noDns: (from: string) => `${from} gets no response from DNS`,
    loop: (from: string, to: string) => `${from} calls ${to} in a loop`,
  },
  nodeOff: (pod: string, node: string) => `${pod} is on ${node}, which is off.`,
  hasNoPods: (name: string) => `${name} has no pods.`,
  readyPods: (name: string, ready: number, total: number) => `Ready pods of ${name}: ${ready} of ${total}.`,
};

export type TrafficMessages = typeof traffic;
