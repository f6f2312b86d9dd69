/** English messages for the problems of etcd's data: the status of each, and its cause with advice. */
import { restartCommand, restoreFlags } from "../etcd-commands";
import type { DiagnosisMessages } from "./diagnosis";
import type { ProblemMessages } from "./problems";

export type EtcdProblems = Pick<ProblemMessages, "etcd-empty" | "etcd-peer-url" | "stale-cache">;
export type EtcdDiagnoses = Pick<DiagnosisMessages, keyof EtcdProblems | "etcd-split">;

export const etcdProblems: EtcdProblems = {
  "etcd-empty": ({ host }) => `etcd on ${host} started without its data`,
  "etcd-peer-url": ({ host, address }) => `no master can join etcd on ${host} at ${address}`,
  "stale-cache": ({ host, name, processes: { length } }) =>
    length > 1
      ? `${length} processes have stale caches, including ${name} on ${host}`
      : `${name} on ${host} has a stale cache`,
};

export const etcdDiagnoses: EtcdDiagnoses = {
  "etcd-empty": ({ dataDir }) =>
    `${dataDir} was empty, so all objects are missing. Stop etcd, put its data back or restore a snapshot there, ` +
    "and start it.",
  "etcd-peer-url": ({ host, ip }) =>
    `The restore gave the member this loopback address. Restore again with ${restoreFlags(host, ip)}`,
  "etcd-split": ({ host }) =>
    `${host ? `The data on ${host} was replaced. ` : ""}Each cluster has its own objects and leader leases. ` +
    "Stop etcd on all masters, and restore one snapshot on each with the same --initial-cluster.",
  "stale-cache": ({ host, name }) =>
    "etcd’s data was replaced, and this cache does not match it. " +
    (name === "kube-apiserver"
      ? "Restart the API server first, then the other components and the kubelets: "
      : "Restart each stale process, beginning with: ") +
    restartCommand(host, name),
};
