import type { ExportMessages } from "../en/exporting";

export const exporting: ExportMessages = {
  savePicture: "Bild speichern",
  copyPicture: "Bild kopieren",
  saveMermaid: "Als Mermaid-Text speichern",
  copyMermaid: "Als Mermaid-Text kopieren",
  copied: "Kopiert.",
  handout: "Geschichte als Handout speichern",
  actFirst: "tu zuerst etwas",
  noStory: "Seit der letzten Aktion ist nichts geschehen. Lass erst die Zeit laufen.",
  progress: (done, all) => `Handout: Bild ${done} von ${all}`,
  interrupted: "Die Bühne wurde benutzt, während die Bilder entstanden.",
  withLink: "Soll der Link auf das Handout?",
  leftOut: (count) => `Ausgelassene Schritte vor dem letzten: ${count}.`,
  simulated: "Simuliert mit Kubarium. Die Zeiten zählen ab der Aktion.",
  noLink: "Zu diesem Lauf gibt es keinen Link. Er lässt sich als Datei speichern.",
  open: "Diesen Lauf öffnen",
  saved: "Das Handout ist gespeichert. Öffne die Datei, um es zu drucken.",
};
