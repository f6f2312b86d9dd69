import type { IncidentMessages } from "../en/incidents";
import { incidentCause } from "./incident-cause";
import { incidentDebrief } from "./incident-debrief";
import { plural } from "./plural";

export const incidents: IncidentMessages = {
  title: "Störfälle",
  named: (number) => `Störfall ${number}`,
  levels: { easy: "leicht", medium: "mittel", hard: "schwer", expert: "sehr schwer" },
  topics: {
    containers: "Container",
    architecture: "Architektur",
    workloads: "Workloads",
    networking: "Netzwerk",
    storage: "Konfiguration, Speicher und Zugriff",
    security: "Sicherheit",
    helm: "Helm",
  },
  close: "Störfall schließen",
  back: "Alle Störfälle",
  preparing: "Der Störfall wird vorbereitet…",
  locked:
    "Dieser Störfall ist in einem anderen Tab geöffnet. " +
    "Mach dort weiter, oder schließ ihn dort, dann öffnet er sich hier.",
  notResumed: "Deine früheren Befehle ließen sich nicht wiederholen, daher beginnt der Störfall von vorn.",
  tooLarge:
    "Deine Befehle sind zu groß zum Speichern und Prüfen. Setze den Cluster zurück und wiederhole die Reparatur.",
  list: {
    intro:
      "Etwas ist kaputt, und du hast nur ein Symptom und ein Terminal. Finde die Ursache und behebe sie.",
    level: "Stufe",
    topic: "Thema",
    anyLevel: "jede Stufe",
    anyTopic: "jedes Thema",
    levelHints: {
      easy: "kubectl get und ein weiterer Befehl, etwa describe oder logs, zeigen die Ursache.",
      medium: "Du musst zwei Objekte vergleichen oder den Hinweisen über mehrere Befehle folgen.",
      hard: "Du brauchst Dateien oder Logs einer Komponente, oder die Ursache liegt weit vom Symptom entfernt.",
      expert: "Zwei Dinge sind falsch, und eines kann das andere verdecken.",
    },
    draw: "Neuer Störfall",
    noMatch: "Dieser Katalog hat keinen Fehler dieser Stufe und dieses Themas.",
    number: "Oder gib eine Nummer ein",
    open: "Öffnen",
    badNumber: (text, max) =>
      `„${text}“ ist keine Nummer eines Störfalls. Nimm eine ganze Zahl von 1 bis ${max}.`,
    unknownCatalog:
      "Diesen Katalog hat der Browser nicht. Öffne die Datei oder den Link deiner Lehrkraft erneut.",
    lacksFault: (number) =>
      `Dem Katalog in diesem Browser fehlt der Fehler, mit dem Störfall ${number} gestellt wurde. ` +
      "Öffne die Datei oder den Link deiner Lehrkraft erneut.",
    resume: (number) => `Störfall ${number} fortsetzen`,
    solved: "Gelöste Störfälle",
    written: "Ausgearbeitete Störfälle",
    writtenHint: "Jeder hat eine feste Ursache, und sie sind schwerer.",
    builtIn: "Eingebaute Störfälle",
  },
  toTerminal: "Zum Terminal",
  users: {
    title: "Nutzer",
    ok: "OK",
    summary: (ok, all) => `Erfolgreich: ${ok} von zuletzt ${plural(all, "Anfrage", "Anfragen")}`,
  },
  cause: incidentCause,
  repair: {
    title: "Behebe sie",
    check: "Reparatur prüfen",
    running: "Eine Kopie deines Clusters wird getestet…",
    passed: "Deine Reparatur hat bestanden.",
    failed: "Noch nicht behoben.",
    expected: (label) => `Erwartet: ${label}`,
    nameCause: (count) => `Nenne zum Abschluss ${count > 1 ? "jede" : "die"} Ursache.`,
    requirements: "Was eine Reparatur erhalten muss",
  },
  clock: "Zeit seit dem Alarm",
  idle: "Die Uhr wartet auf deinen nächsten Befehl.",
  paused: "Die Uhr ist angehalten.",
  resume: "Fortsetzen",
  terminalOnly: "Während eines Störfalls ändert nur das Terminal den Cluster.",
  unavailable: "Während eines Störfalls nicht verfügbar",
  tools: "Untersuche den Cluster mit kubectl, und erreiche eine Maschine mit ssh.",
  hint: (at, all) => `Tipp ${at} von ${all}`,
  showStage: "Cluster zeigen",
  countsAsHint: "Zählt als Tipp",
  hideStage: "Cluster ausblenden",
  giveUp: "Aufgeben",
  showSolution: "Lösung zeigen",
  showDebrief: "Auswertung zeigen",
  written: "Störfall",
  confirm: {
    giveUp:
      "Das zeigt die Lösung. Eine spätere Reparatur zählt im Kurs nicht mehr als gelöst " +
      "und in Hausaufgaben nicht mehr als bestanden.",
    showDebrief:
      "Deine Reparatur zählt. Die Auswertung zeigt die Ursache, daher zählt es nicht mehr, wenn du sie später nennst.",
    showSolution: "Das repariert den Cluster für dich und zeigt die Ursache.",
    again: "Der Störfall beginnt von vorn, und die Befehle dieses Versuchs werden gelöscht.",
  },
  debrief: incidentDebrief,
  failures: {
    unlabelled: "Der Test ist fehlgeschlagen",
    upgradeFails:
      "Die Anwendung läuft jetzt, aber das nächste helm upgrade schlägt fehl. " +
      "Repariere das Release selbst: Eine Änderung mit kubectl erreicht nur seine Objekte.",
    upgradeUndoes: (label) =>
      "Die Anwendung läuft jetzt, aber das nächste helm upgrade macht die Reparatur rückgängig. " +
      `Repariere das Release selbst: Eine Änderung mit kubectl erreicht nur seine Objekte. Erwartet: ${label}`,
    afterUpgrade: (failure) => `Nach dem nächsten helm upgrade: ${failure}`,
    setup: (reason) => `Die Vorbereitung des Katalogs ist fehlgeschlagen. ${reason}`,
    "too-much-work":
      "Der Cluster braucht mehr Arbeit, als ein Test erlaubt. Beende Endlosschleifen und entferne überzählige Pods.",
    "controller-code": "Ein Pod führt Controller-Code aus. Das erlaubt ein Test nicht.",
    "too-long": (minutes) =>
      `Der Lauf dauert länger als ${minutes} Minuten. Setze den Cluster zurück und wiederhole die Reparatur.`,
    "too-large": (commands) =>
      `Der Lauf hat mehr als ${commands} Befehle oder sehr lange. ` +
      "Setze den Cluster zurück und wiederhole die Reparatur.",
    timeout: "Der Test hat zu lange gedauert und wurde beendet.",
    damaged: (reason) => `Der Lauf ist beschädigt: ${reason}`,
    internal: (reason) => `Der Test konnte nicht laufen: ${reason}`,
    forbidden: (command) => `Der Lauf enthält einen Befehl, den Lernende nicht geben können: ${command}.`,
    diverged: "Der Lauf verläuft in dieser Version von Kubarium anders und lässt sich deshalb nicht prüfen.",
  },
};
