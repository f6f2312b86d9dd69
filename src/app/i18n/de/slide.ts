import type { SlideMessages } from "../en/slide";

export const slide: SlideMessages = {
  picture: "Der Cluster in diesem Schritt",
  overview: "Alle Folien zeigen",
  text: "Der Text der Folie",
  yaml: "Felder der Objekte in diesem Schritt",
  command: "Ein Befehl und seine Ausgabe",
  changed: "Geändert:",
  excerpt: "Auszug",
  notFound: (object) => `${object} existiert nicht`,
  notSet: (fields) => `nicht gesetzt: ${fields}`,
  noOutput: "(keine Ausgabe)",
  moreLines: (count) => (count === 1 ? "… 1 weitere Zeile" : `… ${count} weitere Zeilen`),
  moreProblems: (count) => (count === 1 ? "… und 1 weiteres Problem" : `… und ${count} weitere Probleme`),
  chosen: (letter) => `Deine Antwort: ${letter}`,
  correct: (letter) => `Deine Antwort ${letter} ist richtig.`,
  openHomework: "Hausaufgabe öffnen auf",
  wrong: (letter, right) => `Du hast ${letter} gewählt. Richtig ist ${right}.`,
};
