import type { SlideMessages } from "../en/slide";

export const slide: SlideMessages = {
  picture: "Der Cluster in diesem Schritt",
  overview: "Alle Folien zeigen",
  text: "Der Text der Folie",
  yaml: "Felder der Objekte in diesem Schritt",
  command: "Ein Befehl und seine Ausgabe",
  code: "Code",
  showPicture: "Bild zeigen",
  enlargeCode: "Code vergrößern",
  nextLines: "Die nächsten Zeilen zeigen",
  changed: "Geändert:",
  excerpt: "Auszug",
  changedSlide: "Geändert",
  notFound: (object) => `${object} existiert nicht`,
  notSet: (fields) => `nicht gesetzt: ${fields}`,
  noOutput: "(keine Ausgabe)",
  moreLines: (count) => (count === 1 ? "… 1 weitere Zeile" : `… ${count} weitere Zeilen`),
  moreProblems: (count) => (count === 1 ? "… und 1 weiteres Problem" : `… und ${count} weitere Probleme`),
  chosen: (letter) => `Deine Antwort: ${letter}`,
  correct: (letter) => `Deine Antwort ${letter} ist richtig.`,
  homework: {
    hosted: "Hausaufgabe öffnen auf",
    class:
      "Öffne im Unterricht diese Adresse. Hänge später den Teil ab „?“ an die Adresse deines Kubariums an.",
    own: "Hol dir Kubarium von deiner Lehrkraft, starte es mit npm start und hänge dies an seine Adresse an:",
    needsHost: "Für einen QR-Code starte mit npm run class, oder bestätige eine Adresse mit Enter.",
  },
  lab: { reachable: "Lab öffnen auf", own: "Für das Lab hänge dies an die Adresse deines Kubariums an:" },
  wrong: (letter, right) => `Du hast ${letter} gewählt. Richtig ist ${right}.`,
};
