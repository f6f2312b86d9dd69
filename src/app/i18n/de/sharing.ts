/** German messages for "Save and share" and the comparison of branches. */
import type { compare as englishCompare, sharing as english } from "../en/sharing";

export const sharing: typeof english = {
  title: "Speichern und teilen",
  sendFile: "Schicke anderen die Datei.",
  onlyHere: "Er öffnet sich nur auf diesem Computer.",
  mayDiffer:
    "Diese Sitzung stammt aus einer anderen Version von Kubarium. Pods können hier auf anderen Nodes " +
    "laufen, und sie kann anders verlaufen.",
  stay: "Beim Bisherigen bleiben",
};

export const compare: typeof englishCompare = {
  title: "Was sich in diesem Moment unterscheidet",
  same: "Beide sind in diesem Moment gleich.",
  ended: (time) => `geht nur bis ${time}`,
  take: "Damit weitermachen",
  close: "Zurück zu einer Bühne",
  writes: "Schreiben",
  nodes: "Nodes bereit",
  etcd: "führt etcd",
  scheduler: "führt den Scheduler",
  controllers: "führt die Controller",
  users: "beantwortete Anfragen",
  nobody: "niemand",
  none: "keine",
  term: (host, term) => `${host}, Amtszeit ${term}`,
  replicas: (believed, really, want) =>
    believed === really
      ? `${believed} von ${want} bereit`
      : `gemeldet ${believed} · laufend ${really} von ${want}`,
};
