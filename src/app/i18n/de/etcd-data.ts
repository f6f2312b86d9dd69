/** German messages for the problems of etcd's data: the status of each, and its cause with advice. */
import type { EtcdDiagnoses, EtcdProblems } from "../en/etcd-data";
import { restartCommand, restoreFlags } from "../etcd-commands";

export const etcdProblems: EtcdProblems = {
  "etcd-empty": ({ host }) => `etcd auf ${host} ist ohne seine Daten gestartet`,
  "etcd-peer-url": ({ host, address }) =>
    `etcd auf ${host} ist unter ${address} für neue Master unerreichbar`,
  "stale-cache": ({ host, name, processes: { length } }) =>
    length > 1
      ? `${length} Prozesse haben veraltete Caches, darunter ${name} auf ${host}`
      : `${name} auf ${host} hat einen veralteten Cache`,
};

export const etcdDiagnoses: EtcdDiagnoses = {
  "etcd-empty": ({ dataDir }) =>
    `${dataDir} war leer, daher fehlen alle Objekte. Stoppe etcd, lege seine Daten zurück oder stelle dort einen ` +
    "Snapshot wieder her, und starte es.",
  "etcd-peer-url": ({ host, ip }) =>
    `Diese Loopback-Adresse stammt aus der Wiederherstellung. Wiederhole sie mit ${restoreFlags(host, ip)}`,
  "etcd-split": ({ host }) =>
    `${host ? `Die Daten auf ${host} wurden ersetzt. ` : ""}Jeder Cluster hat eigene Objekte und Leader-Leases. ` +
    "Stoppe etcd auf allen Mastern, und stelle überall einen Snapshot mit demselben --initial-cluster wieder her.",
  "stale-cache": ({ host, name }) =>
    "Die Daten von etcd wurden ersetzt, und dieser Cache passt nicht dazu. " +
    (name === "kube-apiserver"
      ? "Starte zuerst den API-Server neu, dann die anderen Komponenten und die kubelets: "
      : "Starte jeden betroffenen Prozess neu, zuerst: ") +
    restartCommand(host, name),
};
