import type { ChecklistMessages } from "../en/checklist";

export const checklist: ChecklistMessages = {
  title: "Einen Cluster bauen",
  intro: "Starte die Komponenten in beliebiger Reihenfolge.",
  allStarted: "Alle Komponenten sind gestartet.",
  complete: "Er läuft. Stoppe nun eine Komponente: Was bleibt wahr?",
  goals: {
    leader: "etcd hat einen Leader",
    api: "Ein API-Server ist bereit",
    pods: "web hat Pods",
    node: "Ein Worker ist Ready",
    scheduled: "Ein Pod hat einen Node",
    container: "Sein Container läuft",
    rules: "Der Service führt zum Pod",
    users: "Nutzer kommen herein",
  },
  met: "erfüllt",
  open: "noch nicht",
  progress: (met, all) => `${met} von ${all}`,
  startRest: "Den Rest starten",
  pause: "Aufbau anhalten",
  clear: "Leeren",
  clearHint: "Zurück zu den leeren Maschinen",
  next: (component, host) => `Es folgt: ${component}${host && ` auf ${host}`}`,
  waiting: (component, reason) => `${component} kann noch nicht starten: ${reason}`,
};
