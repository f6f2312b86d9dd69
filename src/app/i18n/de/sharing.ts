/** German messages for "Save and share" and the starting situations. */
import type {
  compare as englishCompare,
  sharing as english,
  situations as englishSituations,
} from "../en/sharing";

export const sharing: typeof english = {
  title: "Speichern und teilen",
  sendFile: "Schicke anderen die Datei.",
  onlyHere: "Er öffnet sich nur auf diesem Computer.",
  mayDiffer:
    "Diese Sitzung stammt aus einer anderen Version von Kubarium. Pods können hier auf anderen Nodes " +
    "laufen, und sie kann anders verlaufen.",
  stay: "Beim Bisherigen bleiben",
};

export const situations: typeof englishSituations = {
  title: "Was geht schief?",
  worker: { label: "Ein Worker fällt aus", about: "Wer merkt es, und wer ersetzt seine Pods?" },
  leader: { label: "Der Leader fällt aus", about: "Die anderen müssen sich auf einen neuen einigen." },
  quorum: { label: "Zwei von drei Mastern fallen aus", about: "Was geht noch, und was nicht mehr?" },
  image: {
    label: "Ein Image, das es nicht gibt",
    about: "Das Update bleibt stecken. Merken es die Nutzer?",
  },
  crash: { label: "Eine Version, die abstürzt", about: "Sie startet, endet und startet wieder." },
  selector: {
    label: "Ein Service, der keine Pods findet",
    about: "Alle Pods sind bereit, die Nutzer sehen Fehler.",
  },
  room: { label: "Pods, die nirgends passen", about: "Sie verlangen mehr, als ein Node hat." },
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
