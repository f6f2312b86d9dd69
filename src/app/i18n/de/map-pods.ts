/** German messages for pods on the map and in other pictures. */
import type { Translations } from "../text";
import { plural } from "./plural";

export const mapPods: Pick<Translations["text"], "pod"> = {
  pod: {
    words: {
      ready: "Ready",
      "not-ready": "Nicht Ready",
      creating: "Entsteht",
      pending: "Wartet",
      crash: "Absturz",
      terminating: "Terminating",
      succeeded: "Fertig",
      unknown: "Unbekannt",
      believed: "läuft nicht",
      orphan: "verwaist",
      "no-image": "Kein Image",
      "cannot-start": "Startet nicht",
      exited: "Beendet",
      failed: "Fehler",
    },
    deleted: "Gelöscht",
    stillRuns: "läuft noch",
    reportedAs: (status) => `gemeldet als ${status}`,
    unresponsive: "hängt",
    restarts: (count) => plural(count, "Neustart", "Neustarts"),
    restartCount: "Neustarts:",
    readyContainers: (ready, total) => `${ready} von ${total} Containern bereit`,
    backoff: "Im Back-off bis zum nächsten Versuch",
    restartIn: "Neustart in",
    pullIn: "neuer Pull in",
    notSimulated: "Nicht simuliert:",
    standsIn: "Das Programm ist nicht simuliert. An seiner Stelle läuft eine Vertretung.",
    standInNote: "Die Programme in den Pods sind nur vertreten.",
    orphaned: "Das Objekt ist gelöscht, doch auf der Maschine läuft der Pod noch.",
  },
};
