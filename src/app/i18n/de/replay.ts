import type { ReplayMessages } from "../en/replay";

export const replay: ReplayMessages = {
  editor: "Die Manifeste und Befehle der Folie",
  blocks: {
    cluster: "Der Cluster",
    setup: "Bevor die Folie beginnt",
    do: "Auf der Folie",
  },
  hint: "Ändere einen Wert. Die Präsentation bleibt, wie sie ist.",
  play: "Abspielen",
  cancel: "Abbrechen",
  running: "Die geänderte Folie wird ausgeführt…",
  starting: "Ihr Cluster startet",
  simulated: (span) => `${span} simuliert`,
  recording: "Ihre Schritte werden aufgezeichnet",
  notPlayed: (reason) => `Die Folie lässt sich nicht abspielen. ${reason}`,
  outside: "Diese Zeile steht außerhalb der Aktionen der Folie. Schreibe sie unter eine der Überschriften.",
  rejected: (reason) => (reason ? `Das schlägt fehl: ${reason}` : "Das schlägt ohne Meldung fehl."),
  noValue: (name) => `Die Folie braucht {${name}}, aber nach deiner Änderung gibt es dafür keinen Wert.`,
  reordered: "andere Reihenfolge",
  starts: (changes) => `Die Folie läuft noch einmal, mit ${changes}.`,
  startsMore: "Ihre Bildunterschriften stammen jetzt aus der Simulation.",
  ran: (span) => `Vor ${span} hast du diesen Befehl ausgeführt:`,
  quiet: (span) => `${span} nach dem Start wurde nichts Neues gemeldet.`,
  timing: (span, written) => `Nach ${span}; vor der Änderung nach ${written}.`,
  missing: (span) => `Nach der Änderung geschieht dies nicht innerhalb von ${span}:`,
  failed: "Nach der Änderung schlägt eine Aktion der Folie fehl:",
  notes:
    "Diese Folie wurde geändert, ihre Notizen können also falsch sein. „Zurücksetzen“ zeigt das Original.",
};
