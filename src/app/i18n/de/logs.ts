import type { logs as english } from "../en/logs";

export const logs: typeof english = {
  container: "Container",
  roles: { init: "Init", sidecar: "Sidecar", ephemeral: "ephemer" },
  previous: "Voriger Lauf",
  follow: "Neuen Zeilen folgen",
  label: (container) => `Log des Containers ${container}`,
  empty: "Der Container hat in diesem Lauf nichts ausgegeben.",
  noRecord: "Zu diesem Zeitpunkt ist der Pod nicht verzeichnet, daher gibt es keine Logs.",
  waiting: (reason) => `Grund: ${reason}.`,
  tail: (count) =>
    `Nur die ${count === 1 ? "letzte Zeile wird" : `letzten ${count} Zeilen werden`} angezeigt.`,
  omitted: (count) => `… ${count} Zeichen mehr`,
  past: "Das Log endet beim angezeigten Zeitpunkt.",
  failures: {
    "pod-gone": "Der Pod wurde gelöscht. Kubernetes bewahrt die Logs gelöschter Pods nicht auf.",
    unscheduled: "Der Pod hat noch keinen Node, daher ist noch kein Container gestartet.",
    "not-started": "Der Container ist noch nicht gestartet.",
    "no-previous":
      "Der Status des Pods nennt keinen vorigen Lauf dieses Containers. Es gibt ihn nach einem Neustart.",
    removed: "Der Node hat das Log dieses Laufs nicht mehr.",
    "removed-since": "Der Node hat diese Zeilen inzwischen gelöscht, und Kubarium bewahrt keine Kopie auf.",
    "api-unavailable": "Logs werden über den API-Server gelesen, und der ist nicht verfügbar.",
    "node-unavailable":
      "Logs liegen auf dem Node des Pods, und der API-Server kann sie nicht von dessen Kubelet abrufen.",
  },
};
