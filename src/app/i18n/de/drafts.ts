/** German messages about editors' drafts. */
import type { DraftMessages } from "../en/drafts";

export const drafts: DraftMessages = {
  offer: (time) => `Du hast ungespeicherte Änderungen vom ${time}.`,
  restore: "Meine Änderungen wiederherstellen",
  unstored: {
    sessionStorage:
      "Der Speicher des Browsers ist voll oder gesperrt. Speichere deine Änderungen, bevor du diesen Tab schließt.",
    memory:
      "Der Browser kann diesen Entwurf nicht ablegen. Speichere, bevor du diesen Tab neu lädst oder schließt.",
  },
};
