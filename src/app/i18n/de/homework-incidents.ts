import type { HomeworkIncidentMessages } from "../en/homework-incidents";
import { plural } from "./plural";

export const homeworkIncidents: HomeworkIncidentMessages = {
  count: (count) => plural(count, "Störfall", "Störfälle"),
  done: (count, all) => `${count} von ${plural(all, "Störfall", "Störfällen")} behoben`,
  ownCatalog: "eigener Katalog",
  notLoaded: "Die Störfälle konnten nicht geladen werden. Prüfe die Verbindung und lade die Seite neu.",
  student: {
    states: {
      open: "nicht begonnen",
      begun: "begonnen",
      gaveUp: "Lösung angesehen, nicht behoben",
      passed: "behoben",
      passedAfterSolution: "nach Ansehen der Lösung behoben",
    },
    noMatch:
      "Der Katalog hat keinen Fehler dieser Stufe und dieses Themas. Bitte deine Lehrkraft um eine neue Hausaufgabe.",
    contents:
      "Zu jedem Störfall enthält die Datei deine erste Antwort, die Zahl der Tipps und alle deine Befehle. " +
      "Die Seite deiner Lehrkraft wiederholt sie.",
    tooLarge: (number) =>
      `Die Befehle deiner Störfälle sind zu groß für eine Ergebnisdatei. Störfall ${number} hat die meisten. ` +
      "Setze seinen Cluster zurück und wiederhole nur die Reparatur. Ist sie schon bestanden, sag es deiner Lehrkraft.",
    earlierTest: (label) =>
      "Deine Reparatur hat einen früheren Test bestanden und zählt in deinem Fortschritt weiter als gelöst. Der " +
      `heutige Test ist strenger und lehnt sie ab. Behebe den Störfall für eine Hausaufgabe erneut. Erwartet: ${label}`,
    solved: "Gelöste Störfälle",
    begun: "Begonnene Störfälle",
  },
  form: {
    catalog: "Katalog",
    count: "Anzahl",
    addDrawn: "Zufällige Störfälle hinzufügen",
    drawnHint: "Jede Person zieht ihre eigenen Nummern.",
    unitHint: "Jede Person zieht ihre eigenen Nummern, mit Ursachen, die die Einheit behandelt hat.",
    numbers: "Oder dieselben Nummern für alle",
    addNumbers: "Diese Nummern hinzufügen",
    noNumbers: "Gib eine oder mehrere Nummern ein, etwa 4711, 815.",
    ownHint: "Für einen eigenen Katalog ziehe seine Datei hierher.",
    leftOut: (titles) =>
      `Nicht enthalten: ${titles}. Um einen eigenen Katalog aufzunehmen, ziehe seine Datei hierher. ` +
      "Er muss die gestellten Fehler noch enthalten.",
    readable: "Wer die Datei oder den Link hat, kann die Ursachen und Lösungen des Katalogs lesen.",
    ownLink: (title) => `Link zu deinem Katalog „${title}“`,
  },
  invalidCatalog: (problem) => `Nicht verwendet: Dieser Katalog hat einen Fehler. ${problem}`,
  needsFile:
    "Diese Störfälle sind nicht eingebaut. Um sie zu prüfen, ziehe deine eigene Datei ihres Katalogs einzeln " +
    "hierher. Sie muss denselben Titel haben.",
  badLink: "Dieser Link enthält diesen Katalog nicht. Vielleicht wurde er abgeschnitten.",
  trust:
    "Diese Seite baut jeden Störfall auf, wiederholt die abgegebenen Befehle und testet das Ergebnis. Das belegt " +
    "die Reparatur, aber nicht die gegebenen Antworten, die Zahl der Tipps oder dass ohne Hilfe gearbeitet wurde.",
  states: {
    passed: "bestanden",
    passedEarlier: "früheren Test bestanden",
    failed: "nicht bestanden",
    unfinished: "nicht beendet",
    unverifiable: "nicht prüfbar",
    running: "Test läuft…",
    untested: "nicht getestet",
    open: "nicht begonnen",
    excluded: "zählt nicht",
  },
  showCauses: "Fehler anzeigen",
  causesHidden: "Das kann dein eigenes Ergebnis sein, daher sind die Ursachen offener Störfälle verborgen.",
  right: "richtig",
  wrong: "nicht richtig",
  columns: {
    passed: "Bestandene Reparaturen",
    afterGivingUp: "Nach dem Aufgeben behoben",
    set: "Gestellte Störfälle",
    incident: "Störfall",
    fault: "Fehler",
    repair: "Reparatur",
    reason: "Grund",
    object: "Erste Antwort: Objekt",
    field: "Erste Antwort: Feld",
    cause: "Erste Antwort",
    named: "Genannte Ursachen",
    causes: "Ursachen",
    hints: "Tipps",
  },
  reasons: {
    missing: "Die Ergebnisdatei hat keine Nummer für diesen Teil der Hausaufgabe.",
    mismatch: "Diese Nummer ist nicht die gestellte oder passt nicht zu Stufe, Thema oder Einheit.",
    otherFault: "Die Datei enthält einen anderen Fehler als den, mit dem diese Nummer gestellt wurde.",
    repeated: "Diese Nummer kommt mehrfach vor.",
    surplus: "Die Datei enthält mehr Störfälle, als gestellt waren.",
    damaged: "Der Eintrag zu diesem Störfall ist beschädigt.",
    noRun: "Die Datei enthält keine Befehle zu diesem Störfall.",
    otherVersion: "Bearbeitet wurde eine andere Version dieses Störfalls.",
    removedFault:
      "Dein Katalog hat diesen Fehler nicht mehr. Ziehe die Fassung hierher, die du verteilt hast.",
    otherTest: "Der Test wurde seither geändert, und dieser Teil davon scheitert:",
    otherBuild: "Laut Datei in einer anderen Version von Kubarium bestanden, in dieser aber nicht.",
  },
  remarks: {
    gaveUp: "Hat die Lösung angesehen.",
    passedAfterSolution: "Nach Ansehen der Lösung behoben.",
    claimsPassed: "Laut Datei war die Reparatur bestanden.",
    claimsFailed: "Laut Datei war die Reparatur nicht bestanden.",
    claimsRight:
      "Laut Datei wurde die erste Antwort angenommen, aber der heutige Katalog nimmt sie nicht an.",
    renumbered: "Mit dem Fehler aus der Datei geprüft. Dein Katalog gibt dieser Nummer jetzt einen anderen.",
    sameRun: (number) => `Diese Befehle zählen schon für Störfall ${number}.`,
    sameIncident: (number) => `Gleicher Fehler wie Störfall ${number}.`,
    sameCommands: (names) => `Gleicher Fehler und gleiche Befehle wie: ${names}.`,
  },
};
