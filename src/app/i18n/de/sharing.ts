/** German messages for "Save and share". */
import type { sharing as english } from "../en/sharing";

export const sharing: typeof english = {
  title: "Speichern und teilen",
  sendFile: "Schicke anderen die Datei.",
  needsHost: "Ein Link zu dieser Sitzung braucht eine gehostete Kopie.",
  ownLink: "Ein Link für dich selbst",
  onlyHere: "Er öffnet sich nur auf diesem Computer.",
  mayDiffer:
    "Diese Sitzung stammt aus einer anderen Version von Kubarium. Pods können hier auf anderen Nodes " +
    "laufen, und sie kann anders verlaufen.",
  stay: "Beim Bisherigen bleiben",
};
