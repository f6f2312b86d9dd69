import type { TestResultMessages } from "../en/test-results";

export const testResults: TestResultMessages = {
  title: "Tests mit Störungen",
  progress: (done, total) => `Tests laufen: ${done} von ${total} fertig`,
  score: (passed, total) => `${passed} von ${total} Tests bestanden`,
  stopped: (done, total) => `Nach ${done} von ${total} Tests abgebrochen`,
  doesNotStart: "Der Controller startet nicht",
  states: { passed: "bestanden", failed: "nicht bestanden", waiting: "wartet…", skipped: "nicht gelaufen" },
  stop: "Abbrechen",
  outdated: "Diese Ergebnisse sind älter als deine letzte Änderung.",
  again: "Neu testen",
  timedOut: (test, seconds) =>
    `„${test}“ wurde abgebrochen, weil dein Code ${seconds} s lang nicht fertig wurde. ` +
    "Suche eine Schleife um langsame Arbeit, etwa reguläre Ausdrücke oder riesige Texte und Arrays.",
  broken: (error) => `Kubarium konnte die Tests nicht ausführen: ${error}`,
  show: "Zeig es mir",
  hint: "Tipp",
  wanted: "gewünscht",
  chart: (highest, last, wanted) =>
    `Anzahl über die Zeit. Höchster Wert: ${highest}. Am Ende: ${last}. Gewünscht: ${wanted}.`,
  allPassed: "Dieser Controller übersteht jede getestete Störung.",
  next: "Nächste Übung",
  own: "Eigenen Controller schreiben",
  ofTeacher: "Tests des Controllers deiner Lehrkraft",
  testRun: (test) => `Testlauf: ${test}`,
  toResults: "Zu den Ergebnissen",
  toCluster: "Zu meinem Cluster",
};
