/** English words for the properties that have no sentence in `workload-readings.ts`. */

/** Each begins a sentence about the property's value. */
export const propertyNames = {
  ready: (name: string) => `The number of ready pods of ${name}`,
  believed: (name: string) => `The number of pods of ${name} that Kubernetes reports as ready`,
  pods: (name: string) => `The number of pods of ${name}`,
  new: (name: string) => `The number of new pods of ${name}`,
  newReady: (name: string) => `The number of new, ready pods of ${name}`,
  gone: (name: string) => `The number of removed pods of ${name}`,
  waiting: (name: string) => `The number of pods of ${name} that wait for a node`,
  failing: (name: string) => `The number of failing pods of ${name}`,
  nodes: (name: string) => `The number of nodes that run ${name}`,
  image: (name: string) => `The image of ${name}`,
  pod: (name: string) => `The pod of ${name}`,
  address: (name: string) => `The address of ${name}`,
  kind: (name: string) => `The kind of ${name}`,
  status: (name: string) => `The status of ${name}`,
  node: (name: string) => `The node of ${name}`,
  taints: (name: string) => `The list of taints of ${name}`,
  ip: (name: string) => `The IP address of ${name}`,
  version: (name: string) => `The kubelet version of ${name}`,
  role: (name: string) => `The role of ${name}`,
  clusterIP: (name: string) => `The cluster IP of the Service ${name}`,
  nodePort: (name: string) => `The node port of the Service ${name}`,
  state: (name: string) => `The state of the claim ${name}`,
  rights: (name: string) => `The list of rights of ${name}`,
  copiedTo: (name: string) => `The place of a copy of ${name}`,
  rate: () => "The number of requests per second",
  members: () => "The number of etcd members",
  alive: () => "The number of running etcd members",
  leaders: () => "The number of etcd leaders",
  leader: (name: string) => `The leader of ${name === "etcd" ? name : `the ${name}`}`,
  error: () => "The error of the last change of masters",
  workers: () => "The number of workers that accept any pod",
};

const not = (isSo: boolean): string => (isSo ? "" : "not ");

/** Sentences for the properties that are yes or no. */
export const propertyStates = {
  there: (name: string, isSo: boolean) => `${name} ${isSo ? "exists" : "does not exist"}.`,
  ready: (name: string, isSo: boolean) => `${name} is ${not(isSo)}ready.`,
  believed: (name: string, isSo: boolean) => `The pod ${name} is ${not(isSo)}reported as ready.`,
  recorded: (name: string, isSo: boolean) => `The pod ${name} is ${not(isSo)}stored in the API server.`,
  hung: (name: string, isSo: boolean) =>
    `${isSo ? "A" : "No"} container of the pod ${name} has stopped responding.`,
  rolling: (name: string, isSo: boolean) => `${isSo ? "A" : "No"} rollout of ${name} is in progress.`,
  powered: (name: string, isSo: boolean) => `${name} is powered ${isSo ? "on" : "off"}.`,
  registered: (name: string, isSo: boolean) => `${name} has ${isSo ? "a" : "no"} Node object.`,
  schedulable: (name: string, isSo: boolean) => `${name} is ${not(isSo)}schedulable.`,
  running: (name: string, isSo: boolean) => `${name} is ${not(isSo)}running.`,
  settled: (_: string, isSo: boolean) => `The cluster is ${isSo ? "no longer" : "still"} changing.`,
  writes: (_: string, isSo: boolean) => `etcd ${isSo ? "accepts" : "does not accept"} writes.`,
  slow: (_: string, isSo: boolean) => `${isSo ? "An" : "No"} etcd member has a slow disk.`,
  changing: (_: string, isSo: boolean) => `${isSo ? "A" : "No"} master is being added or removed.`,
};

export type PropertyNames = typeof propertyNames;
export type PropertyStates = typeof propertyStates;
