import type { DeckMessages } from "../en/deck";
import { moment } from "../moment-text";

const moments: DeckMessages["example"]["moments"] = {
  cluster: moment(
    "Ein Cluster besteht aus der Control Plane und Worker-Nodes",
    "Auf den drei Mastern läuft die Control Plane: API-Server, etcd, Scheduler und Controller-Manager.",
    "Auf den Workern laufen die Pods der Anwendung, dazu je ein kubelet, eine Container-Runtime und kube-proxy.",
    "\n\nFrage: Welche dieser Maschinen braucht die Anfrage eines Nutzers? Der letzte Moment gibt die Antwort.",
  ),
  objects: moment(
    "Objekte beschreiben den gewünschten Zustand",
    "Dem Deployment web gehört ein ReplicaSet, und diesem gehören drei Pods. Der Service",
    "findet sie über ihre Labels.",
    "Alle diese Objekte sind Datensätze, die der API-Server in etcd speichert.",
    "\n\nZum Vorführen: das Deployment auswählen und im Inspektor Spec und Status zeigen.",
  ),
  loops: moment(
    "Controller gleichen den Ist-Zustand an den gewünschten an",
    "Jeder Controller wiederholt eine Schleife: beobachten, vergleichen, handeln.",
    "Drei Pods sind gewünscht und drei existieren, also ist nichts zu tun.",
    "\n\nZum Vorführen: ein Replikat hinzufügen und zusehen, wie die Schleifen nacheinander handeln.",
    "„Zurücksetzen“ führt zu diesem Moment zurück.",
  ),
  scale: moment(
    "Von einer geänderten Zahl zum laufenden Pod",
    "Wir haben web von 3 auf 4 Replikate skaliert. Jeder Klick zeigt die nächste beteiligte Komponente.",
    "Der API-Server speichert die Änderung, die Controller erzeugen einen Pod, der Scheduler weist ihm einen Node zu,",
    "und dessen kubelet startet den Container.\n\nFrage vor jedem Klick: Welche Komponente handelt als nächste?",
  ),
  watch: moment(
    "Die Komponenten stimmen sich über den API-Server ab",
    "Das ist dieselbe Änderung als Sequenzdiagramm. Jeder Klick zeigt eine Zeile.",
    "Controller, Scheduler und kubelet rufen einander nie auf: Alle beobachten den API-Server",
    "und schreiben ihr Ergebnis dorthin zurück. Nur der API-Server spricht mit etcd.",
  ),
  scheduler: moment(
    "Der Scheduler wählt für jeden neuen Pod einen Node",
    "Der Scheduler filtert die Nodes aus, auf denen der Pod nicht laufen kann, bewertet die übrigen",
    "und bindet den Pod an den besten. Er startet selbst nichts: Ein Binding setzt nur den nodeName des Pods.",
    "\n\nFrage: Warum wurden die Master ausgefiltert?",
  ),
  request: moment(
    "Ein Service leitet jede Anfrage zu einem bereiten Pod",
    "Jeder Klick zeigt eine Station der Anfrage. Der Load Balancer wählt einen Node,",
    "und dessen Regeln wählen einen Pod.",
    "kube-proxy hat diese Regeln geschrieben,",
    "aber die Anfrage läuft weder durch kube-proxy noch durch die Control Plane.",
  ),
  failure: moment(
    "Ein Node fällt aus, und die Control Plane bemerkt es",
    "worker-2 ist seit 70 Sekunden ohne Strom. Sein kubelet erneuert die Lease nicht mehr. Deshalb gilt der Node als",
    "nicht bereit, und seine Pods wurden aus den Endpunkten des Service entfernt.",
    "\n\nFrage: Warum sind sie noch nicht ersetzt? Der Node könnte nur vom Netz getrennt sein,",
    "daher tolerieren Pods das 5 Minuten lang.",
  ),
  recovery: moment(
    "Fünf Minuten später sind die Pods ersetzt",
    "Die Toleration ist abgelaufen, und die Pods von worker-2 wurden gelöscht. Das ReplicaSet hat neue erzeugt,",
    "die auf anderen Nodes laufen. Pods ziehen nie um. Die alten bleiben Terminating,",
    "weil ihr kubelet ihr Ende nicht bestätigen kann.\n\nZum Vorführen: worker-2",
    "einschalten. Kehren die Pods zurück?",
  ),
  quorum: moment(
    "Ohne Control Plane antworten laufende Pods weiter",
    "Zwei von drei Mastern sind aus. etcd hat sein Quorum verloren, und nichts lässt sich mehr ändern. Die Nutzer",
    "erhalten trotzdem Antworten, denn die Pods und die Regeln der Nodes hängen nicht von der Control Plane ab.",
    "\n\nZum Vorführen: web skalieren, was fehlschlägt. Dann einen Master einschalten und es erneut versuchen.",
  ),
};

export const deck: DeckMessages = {
  title: "Präsentation",
  own: "Deine Präsentation",
  edit: "Präsentation bearbeiten",
  present: "Präsentation starten",
  close: "Liste der Momente schließen",
  empty:
    "Eine Präsentation ist eine Folge von Momenten, die du mit einem Presenter durchgehst. Stelle eine Situation " +
    "und eine Ansicht her, und wähle dann „Moment festhalten“.",
  kept: (position) => `Als Moment ${position} deiner Präsentation festgehalten`,
  keptHint: "Umbenennen und starten kannst du unter Teilen → Präsentation bearbeiten.",
  show: (position, title) => `Moment ${position} zeigen: ${title}`,
  titleOf: (position) => `Titel von Moment ${position}`,
  notes: "Sprechernotizen",
  notesHint: "Die Konsole der Lehrkraft zeigt diese Notizen.",
  up: "Nach oben",
  down: "Nach unten",
  replace: "Durch den angezeigten Moment ersetzen",
  delete: "Löschen",
  deleted: (title) => `Gelöscht: „${title}“`,
  replaced: (title) => `Ersetzt: „${title}“`,
  undo: "Rückgängig",
  export: "Exportieren…",
  download: "Als Datei herunterladen",
  tooLarge: "Die Datei ist zu groß, um sie wieder zu öffnen",
  tooLargeHint: (max) =>
    `Kubarium öffnet Dateien bis ${max} MiB. Jeder Moment enthält seine ganze Sitzung, lösche also einige Momente.`,
  opening: "Der Moment wird geöffnet",
  open: "Datei öffnen…",
  add: "In deine kopieren",
  backToOwn: "Deine Präsentation zeigen",
  fromScript: "Geöffnete Präsentation",
  beforeSharing: "Prüfe diese Präsentation, bevor du sie teilst.",
  position: (position, count) => `${position} von ${count}`,
  upNext: (title) => `Danach: ${title}`,
  previous: "Vorheriger Moment",
  next: "Nächster Moment",
  slide: {
    previous: "Vorheriger Schritt",
    next: "Nächster Schritt",
    caption: "Bildunterschrift",
    later: (span) => `${span} später`,
    served: "Nutzer werden bedient",
    right: "Richtige Antwort:",
    votes: (count) => (count === 1 ? "1 Stimme" : `${count} Stimmen`),
  },
  reset: "Zurücksetzen",
  resetHint: "Zu diesem Moment zurückkehren, wie er festgehalten wurde",
  leave: "Beenden",
  leaveHint: "Präsentation beenden und zu deiner Sitzung zurückkehren",
  end: "Das ist der letzte Moment der Präsentation",
  notShown: (title) => `„${title}“ konnte nicht gezeigt werden`,
  differs: (title) => `„${title}“ sieht jetzt anders aus`,
  differsHint:
    "Eine andere Version von Kubarium hat diesen Moment festgehalten. " +
    "Hier haben seine Pods andere Nodes oder Zustände.",
  notStored: "Die Präsentation konnte in diesem Browser nicht gespeichert werden",
  notStoredHint: "Deine letzten Änderungen gibt es nur in diesem Tab. Lade die Präsentation herunter.",
  preparing: "Das Beispiel wird simuliert…",
  errors: {
    storageFull: "Sein Speicher ist voll.",
    damaged: "Diese Präsentationsdatei ist unvollständig oder beschädigt. Lade oder kopiere sie erneut.",
    foreign: "Diese Datei ist keine Kubarium-Präsentation.",
    newer: (found, known) =>
      `Diese Präsentation hat Format ${found}, dieses Kubarium liest Format ${known}. Versuche eine neuere Version.`,
    tooMany: (max) => `Eine Präsentation kann höchstens ${max} Momente haben.`,
    badMoment: (position, field) =>
      `Das Feld „${field}“ von Moment ${position} fehlt, ist zu lang oder ungültig.`,
    noSuchMoment: (index, count) =>
      `Es gibt keinen Moment mit dem Index ${index}. Der erste Index ist 0, die Länge der Präsentation ${count}.`,
  },
  example: {
    title: "Die Kubernetes-Architektur in zehn Momenten",
    hint: "Eine Beispielpräsentation mit Sprechernotizen",
    moments,
  },
};
