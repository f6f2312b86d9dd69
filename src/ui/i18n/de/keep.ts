/** What can be kept and sent, and situations to begin with, in German. */
import type { compare as englishCompare, keep as english, situations as englishSituations } from "../en/keep";
import { plural } from "./plural";

export const keep: typeof english = {
  title: "Speichern und teilen",
  nameOf: (name) => `Name der Sitzung ${name}`,
  unnamed: "noch ohne Namen",
  link: "Ein Link zu diesem Moment",
  sendFile: "Schicke anderen die Datei.",
  onlyHere: "Er öffnet sich nur auf diesem Computer.",
  copy: "Kopieren",
  copied: "Kopiert",
  tooLong: "Diese Sitzung ist zu lang für einen Link. Schicke die Datei.",
  nothingYet: "Noch gibt es nichts zu speichern. Tu zuerst etwas im Cluster.",
  inside: {
    both: "Secrets und Dateien sind enthalten: Wer es bekommt, kann sie lesen.",
    secrets: "Secrets sind enthalten: Wer es bekommt, kann sie lesen.",
    files: "Dateien, die du geschrieben hast, sind enthalten: Wer es bekommt, kann sie lesen.",
  },
  file: "Als Datei speichern",
  picture: "Bild",
  transcript: "Verlauf als Text",
  sessions: "In diesem Browser gespeichert",
  none: "Noch ist nichts gespeichert.",
  here: "diese",
  open: "Öffnen",
  delete: "Löschen",
  deleteOf: (name) => `Sitzung ${name} löschen`,
  openFile: "Dateien öffnen…",
  openFolder: "Ordner öffnen…",
  drop: "Oder ziehe Dateien auf die Seite: Sitzungen, Manifeste, den Ordner eines Kurses oder andere Texte.",
  line: (actions, span) => `${plural(actions, "Handlung", "Handlungen")} · ${span}`,
  last: (deed) => `zuletzt: ${deed}`,
  offer: "Dort weitermachen, wo du warst?",
  stay: "Beim Bisherigen bleiben",
  goOn: "Weitermachen",
  notNow: "Nicht jetzt",
  gone: "Diese Sitzung ist nicht mehr gespeichert.",
  cannot: "Dieser Browser kann keine Sitzungen speichern. Speichere eine Datei, bevor du gehst",
  notText: "Das ist kein Text in UTF-8 oder UTF-16.",
  tooLarge: (megabytes) => `Die Datei ist größer als ${megabytes} MB.`,
  tooLongForWorkstation: (millions) =>
    `Eine Datei auf der Workstation darf höchstens ${millions} Millionen Zeichen haben. Diese hat mehr.`,
  isPicture: "Das ist ein Bild. Kubarium öffnet gespeicherte Sitzungen, Manifeste und andere Texte.",
  isArchive: "Das ist ein Archiv: Entpacke es und öffne die Dateien darin.",
  waits: "Das Terminal ist beschäftigt",
  waitsWhy:
    "Die Dateien liegen auf der Workstation. Sie werden angewandt, sobald der laufende Befehl endet " +
    "(Strg+C beendet ihn).",
  folderThere: "Der Ordner liegt auf der Workstation",
  notApplied: (folder) =>
    `Nichts wurde angewandt. So wendest du alle seine Manifeste an: kubectl apply -R -f ${folder}`,
  folderWaits: "Der Ordner wird entpackt, sobald der laufende Befehl endet (Strg+C beendet ihn).",
  leftOut: (count) => `${count} ${count === 1 ? "Datei" : "Dateien"} ausgelassen`,
  leftOutWhy: (millions) =>
    `Die Workstation nimmt Texte, die kleinsten zuerst, bis zu ${millions} Millionen Zeichen auf einmal.`,
  notOpened: (name) => `${name} wurde nicht geöffnet`,
  badLink: "Der Link wurde nicht geöffnet",
  noPicture: "Der Browser konnte kein Bild zeichnen.",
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
    label: "Ein Service, der niemanden findet",
    about: "Alle Pods sind gesund, die Nutzer sehen Fehler.",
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
  copies: (believed, really, want) =>
    believed === really
      ? `${believed} von ${want} bereit`
      : `geglaubt ${believed} · wirklich ${really} von ${want}`,
};
