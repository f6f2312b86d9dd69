import type { SlideMessages } from "../en/slide";

export const slide: SlideMessages = {
  picture: "Der Cluster in diesem Schritt",
  overview: "Alle Folien zeigen",
  chosen: (letter) => `Deine Antwort: ${letter}`,
  correct: (letter) => `Deine Antwort ${letter} ist richtig.`,
  wrong: (letter, right) => `Du hast ${letter} gewählt. Richtig ist ${right}.`,
};
