/** German messages for a machine, and for the map on a phone. */
import type { Translations } from "../text";

export const phoneMap: Pick<Translations["text"], "machine" | "phone"> = {
  machine: { drained: "geleert", uncordon: "Freigeben" },
  phone: {
    pullPlug: "Ausschalten",
  },
};
